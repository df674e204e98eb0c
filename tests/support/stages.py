#!/usr/bin/env python3
"""Selects the tests of a configured build, and sorts them into stages.

Prints a line for each stage that has tests: its name, whether it needs database
servers, its tests, and the targets that they need, with "|" between these.
"""

import argparse
import json
import re
import subprocess
import sys
from collections import namedtuple
from pathlib import Path

from parts import PARTS, part_of

ROOT = Path(__file__).resolve().parents[2]

Test = namedtuple("Test", "name folder labels definition")

# A test belongs to the first stage whose label it has, or else to the last.
STAGES = {
    "sources": {"source_check"},
    "library": {"library_check"},
    "compilers": {"compiles", "simulation"},
    "services": set(),
}

INSTALLED = ["libinbox/all", "dialects/all", "actors/all", "inboxctl"]
# What tests need besides the programs that they name, by the start of their
# names.
MORE_TARGETS = {
    "install": INSTALLED,
    "debian_packages": INSTALLED,
    "demos": ["apps/demos/all"],
    "compat_build": ["apps/demos/all"],
    "manual_page": ["inboxctl"],
    "order_pipeline_": ["order_consumer", "inboxctl"],
}
QUICK_LABELS = {"source_check", "library_check", "unit", "simulation",
                "conformance", "features", "writes"}
WITHOUT_DATABASES = {"checks", "compile_fail", "fuzz", "simulation", "unit"}
# The tests of those folders, and of the earlier stages, that do need a server.
WITH_DATABASES = {"inboxctl_adopt", "postgres_prepares", "tutorial_build"}


def output_of(*command):
    return subprocess.check_output(command, cwd=ROOT, text=True)


def listed_tests(preset, regex):
    """Returns the labels of each matching test, and of their fixtures."""
    listing = json.loads(output_of(
        "ctest", "--preset", preset, "--show-only=json-v1", "-R", regex or "."))
    return {test["name"]: {label for one in test["properties"]
                           if one["name"] == "LABELS" for label in one["value"]}
            for test in listing["tests"]}


def definitions(build):
    """Yields the file, name and text of each test's command and properties.

    ctest does not list a command whose program has not been built.
    """
    file = build / "CTestTestfile.cmake"
    text = file.read_text()
    for definition in re.split(r"(?m)^\s*add_test\(", text)[1:]:
        yield file, re.search(r"[\w.+-]+", definition)[0], definition
    for folder in re.findall(r'(?m)^subdirs\("(.*)"\)', text):
        yield from definitions(build / folder)


def targets_of(build, tests):
    text = "".join(test.definition for test in tests)
    programs = re.findall(r"(?m)^(.*): CXX_\w+_LINKER", output_of(
        "ninja", "-C", build, "-t", "targets", "all"))
    named = {program for program in programs
             if re.search(rf'/{re.escape(program)}[";]', text)}
    return sorted(named.union(*(
        targets for start, targets in MORE_TARGETS.items()
        if any(re.match(start, test.name) for test in tests))))


def stage_of(test):
    return next((stage for stage, labels in STAGES.items()
                 if labels & test.labels), "services")


def is_quick(test):
    return bool(test.labels & QUICK_LABELS)


def needs_databases(test):
    return test.name in WITH_DATABASES or (
        stage_of(test) == "services" and test.folder not in WITHOUT_DATABASES)


def selected_tests(build, options):
    listed = listed_tests(options.test_preset, options.regex)
    tests = [Test(name, file.relative_to(build / "tests").parts[0],
                  listed[name], definition)
             for file, name, definition in definitions(build / "tests")
             if name in listed]
    if options.quick:
        tests = list(filter(is_quick, tests))
    if options.part:
        tests = [test for test in tests if PARTS[options.part] is part_of(
            options.preset, f"{test.folder}/{test.name}")]
    return tests


def with_fixtures(build, options, tests):
    """Adds the tests that set up what these require."""
    names = "|".join(re.escape(test.name) for test in tests)
    return selected_tests(build, argparse.Namespace(
        test_preset=options.test_preset, regex=f"^({names})$", quick=False,
        part=None))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("preset")
    parser.add_argument("test_preset")
    parser.add_argument("--part")
    parser.add_argument("--regex")
    parser.add_argument("--quick", action="store_true")
    options = parser.parse_args()
    build = ROOT / "build" / options.preset
    tests = selected_tests(build, options)
    if not tests:
        sys.exit(f'No test matches "{options.regex}". To list them, run: '
                 f"ctest --preset {options.test_preset} --show-only")
    tests = with_fixtures(build, options, tests)
    for stage in STAGES:
        if members := [test for test in tests if stage_of(test) == stage]:
            print(stage, "yes" if any(map(needs_databases, members)) else "no",
                  " ".join(test.name for test in members),
                  " ".join(targets_of(build, members)), sep="|")


if __name__ == "__main__":
    main()
