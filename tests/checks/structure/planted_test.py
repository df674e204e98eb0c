#!/usr/bin/env python3
"""The check of the structure notices each kind of change in a copy."""

import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
LIMITS = "tests/checks/structure/limits.txt"
CIRCLES = "tests/checks/structure/circles.txt"


class PlantedChanges(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for folder in ("libinbox", "actors", "dialects", "tests/checks"):
            shutil.copytree(HERE.parents[2] / folder, self.root / folder)

    def append(self, name, text):
        with open(self.root / name, "a") as file:
            file.write(text + "\n")

    def recorded(self):
        return [(self.root / name).read_text() for name in (LIMITS, CIRCLES)]

    def check(self, *arguments):
        return subprocess.run([HERE / "run", "--root", self.root, *arguments],
                              capture_output=True, text=True, check=False)

    def test_each_rise_fails_and_is_not_recorded(self):
        planted = "libinbox/inbox/store/jobs/planted.cpp"
        self.append(planted, "\n".join([
            '#include "inbox/admin/results.hpp"',
            "  mutable std::shared_mutex planted_mutex_;",
            "  static std::map<int, int> planted_registry;",
            '  return sql.name() == "mysql";']))
        self.append("libinbox/inbox/steps/planted.hpp", "")
        self.append("libinbox/inbox/values/planted.hpp", "")
        for one, other in (("a", "b"), ("b", "c"), ("c", "a")):
            self.append(f"libinbox/inbox/commit/{one}.hpp",
                        f'#include "inbox/commit/{other}.hpp"')
        recorded = self.recorded()
        result = self.check("--lower")
        self.assertEqual(result.returncode, 1)
        for finding in (f"{planted} includes", f"{planted}:2:", f"{planted}:3:",
                        f"{planted}:4:", "steps/planted.hpp",
                        "values/planted.hpp",
                        "commit/a -> commit/b -> commit/c -> commit/a"):
            self.assertIn(finding, result.stdout)
        self.assertEqual(self.recorded(), recorded)

    def test_a_fall_must_be_recorded(self):
        recorded = self.recorded()
        self.append(LIMITS, "private headers in libinbox/inbox/steps: 1")
        self.append(CIRCLES, "commit/a -> commit/b")
        result = self.check()
        self.assertEqual(result.returncode, 1)
        self.assertEqual(result.stdout.count("--lower"), 2)
        self.assertEqual(self.check("--lower").returncode, 0)
        self.assertEqual(self.recorded(), recorded)


if __name__ == "__main__":
    unittest.main()
