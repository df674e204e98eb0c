#!/usr/bin/env python3
"""The parts of `tests/run --long`, and what a selection of tests needs.

parts.py                           lists the parts
parts.py preset PART               prints its CMake preset
parts.py select PRESET PART REGEX  prints three lines: the matching tests of
                                   the configured build, the targets that they
                                   need, and whether they need database
                                   servers. PART and REGEX may be empty.
"""

import json
import re
import subprocess
import sys
from collections import namedtuple
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

Part = namedtuple("Part", "preset minutes pattern")

# A test belongs to the first part of its preset whose pattern matches the start
# of FOLDER/NAME. The last part of each preset but release and newest takes the
# rest, so no test is left out.
# The minutes are estimates for 2 cores and an empty build folder.
PARTS = {
    "fault-run-postgres": Part("debug", 35, "faults/fault_run_long_postgres"),
    "fault-run-mariadb": Part("debug", 35, "faults/fault_run_long_mariadb"),
    "fault-run-sqlite": Part("debug", 35, "faults/fault_run_long_sqlite"),
    "upgrade-newest": Part("debug", 30,
                           "faults/fault_run_(upgrade|release)_0ae25de7"),
    "upgrade": Part("debug", 30, "faults/fault_run_(upgrade|release)"),
    # tests/run gives it 100,000 seeds, which need an optimized build.
    "seeds": Part("release", 35, "simulation/"),
    # conda-forge's newest compiler, CMake and libraries.
    "newest": Part("newest", 40,
                   "newest/|conformance/(monitor|ui)$|demos/(bank|first_job)$"
                   "|faults/(postgres_|ask$|typed_actors|durable_handle"
                   "|actor_(failures|settings|versions))"
                   "|apps/(completion|manual_page|inboxctl_results)"),
    "headers": Part("debug", 30, "package/headers_alone"),
    "package": Part("debug", 20, "package/"),
    "compat": Part("debug", 30, "compat/"),
    "conformance": Part("debug", 20, "conformance/"),
    "faults": Part("debug", 20, "faults/"),
    "servers": Part("debug", 25, "(servers|transports)/"),
    "tables": Part("debug", 25, "(migrate|writes|costs)/"),
    "apps": Part("debug", 20, "(apps|demos)/"),
    "rest": Part("debug", 15, ""),
    "lint": Part("debug", 20, None),
    "gcc-faults": Part("gcc", 30, "faults/"),
    "gcc-apps": Part("gcc", 35, "(apps|demos|compat|package|manual)/"),
    "gcc-rest": Part("gcc", 40, ""),
    "asan-conformance": Part("asan", 35, "conformance/"),
    "asan-kills": Part("asan", 30, "faults/(kill|fault_run|server|pooler)"),
    "asan-faults": Part("asan", 35, "faults/"),
    "asan-servers": Part("asan", 30, "(servers|migrate|writes|costs)/"),
    "asan-apps": Part("asan", 30, "apps/"),
    "asan-demos": Part("asan", 30, "(demos|transports|package)/"),
    "asan-unit": Part("asan", 30, "unit/"),
    "asan-rest": Part("asan", 30, ""),
    "tsan": Part("tsan", 15, ""),
}

INSTALLED = ["libinbox/all", "dialects/all", "actors/all", "inboxctl"]
# What tests need besides the programs that they name, by the start of their
# names.
MORE_TARGETS = {
    "install": INSTALLED,
    "debian_packages": INSTALLED,
    "demos": ["apps/demos/all"],
    "manual_page": ["inboxctl"],
    "order_pipeline_": ["order_consumer", "inboxctl"],
}
WITHOUT_DATABASES = {"checks", "compile_fail", "fuzz", "simulation", "unit"}
# The tests of those folders that do need a server.
WITH_DATABASES = {"postgres_prepares"}


def output_of(*command):
    return subprocess.check_output(command, cwd=ROOT, text=True)


def listed_tests(preset, regex):
    """Returns the names of the matching tests, and those of their fixtures."""
    listing = json.loads(output_of(
        "ctest", "--preset", "long" if preset == "debug" else preset,
        "--show-only=json-v1", "-R", regex or "."))
    return {test["name"] for test in listing["tests"]}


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


def part_of(preset, path):
    return next((part for part in PARTS.values()
                 if part.preset == preset and part.pattern is not None
                 and re.match(part.pattern, path)), None)


def targets_of(build, tests):
    """`tests` has the definition of each test, by its name."""
    text = "".join(tests.values())
    programs = re.findall(r"(?m)^(.*): CXX_\w+_LINKER", output_of(
        "ninja", "-C", build, "-t", "targets", "all"))
    named = {program for program in programs
             if re.search(rf'/{re.escape(program)}[";]', text)}
    if re.search(r'FIXTURES_REQUIRED "installed"', text):
        named.update(INSTALLED)
    return sorted(named.union(*(
        targets for start, targets in MORE_TARGETS.items()
        if any(test.startswith(start) for test in tests))))


def print_selection(preset, part, regex):
    build = ROOT / "build" / preset
    listed = listed_tests(preset, regex)
    tests, folders = {}, set()
    for file, name, definition in definitions(build / "tests"):
        folder = file.relative_to(build / "tests").parts[0]
        if name in listed and (
                not part or part_of(preset, f"{folder}/{name}") == PARTS[part]):
            tests[name] = definition
            folders.add(folder)
    if not tests:
        sys.exit(f'No test matches "{regex}". To list them, run: '
                 f"ctest --preset {preset} --show-only")
    print(*tests)
    print(*targets_of(build, tests))
    needs_databases = folders - WITHOUT_DATABASES or WITH_DATABASES & set(tests)
    print("yes" if needs_databases else "no")


def print_parts():
    print(f"{'part':20} {'minutes':>7}  tests, as FOLDER/NAME")
    for name, part in PARTS.items():
        tests = ("tests/lint" if part.pattern is None else part.pattern
                 or f"the rest of the {part.preset} build")
        print(f"{name:20} {part.minutes:7}  {tests}")
    print("The minutes are estimates for 2 cores and an empty build folder.")


def main(arguments):
    match arguments:
        case []:
            print_parts()
        case ["preset", name] if name not in PARTS:
            sys.exit(f'There is no part "{name}". See tests/run --parts.')
        case ["preset", name]:
            print(PARTS[name].preset)
        case ["select", preset, part, regex]:
            print_selection(preset, part, regex)
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main(sys.argv[1:])
