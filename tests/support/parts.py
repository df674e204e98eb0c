#!/usr/bin/env python3
"""The parts of `tests/run --long`.

parts.py                        lists the parts
parts.py preset PART            prints its CMake preset
parts.py tests PART [REGEX]     prints its tests, from the configured build
parts.py targets PART [REGEX]   prints what those tests need built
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
# of FOLDER/NAME. The last part of a debug or sanitized build takes the rest, so
# no test is left out.
# The minutes are estimates for 2 cores and an empty build folder.
PARTS = {
    "fault-run-postgres": Part("debug", 35, "faults/fault_run_long_postgres"),
    "fault-run-mariadb": Part("debug", 35, "faults/fault_run_long_mariadb"),
    "fault-run-sqlite": Part("debug", 35, "faults/fault_run_long_sqlite"),
    "upgrade": Part("debug", 30, "faults/fault_run_(upgrade|release)"),
    # tests/run gives it 100,000 seeds, which need an optimized build.
    "seeds": Part("release", 35, "simulation/"),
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

# What the tests of a folder need, besides the programs that they name.
INSTALLED = ["libinbox/all", "dialects/all", "actors/all", "inboxctl"]
FOLDER_TARGETS = {
    "apps": ["inboxctl"],
    "compat": INSTALLED,
    "demos": ["apps/demos/all", "inboxctl"],
    "package": INSTALLED,
}


def output_of(*command):
    return subprocess.check_output(command, cwd=ROOT, text=True)


def all_tests(preset):
    """Returns the folder of each test, by its name."""
    listing = json.loads(output_of(
        "ctest", "--preset", "long" if preset == "debug" else preset,
        "--show-only=json-v1"))
    build = ROOT / "build" / preset / "tests"
    folders = {name: file.relative_to(build).parts[0]
               for file, name, _ in definitions(build)}
    return {test["name"]: folders[test["name"]] for test in listing["tests"]}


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


def tests_of(name, regex=""):
    preset = PARTS[name].preset
    return {test: folder for test, folder in all_tests(preset).items()
            if part_of(preset, f"{folder}/{test}") == PARTS[name]
            and re.search(regex, test)}


def targets_of(name, regex=""):
    build = ROOT / "build" / PARTS[name].preset
    tests = tests_of(name, regex)
    text = "".join(definition for _, test, definition
                   in definitions(build / "tests") if test in tests)
    programs = re.findall(r"(?m)^(.*): CXX_\w+_LINKER", output_of(
        "ninja", "-C", build, "-t", "targets", "all"))
    named = {program for program in programs
             if re.search(rf'/{re.escape(program)}[";]', text)}
    return sorted(named.union(*(FOLDER_TARGETS.get(folder, [])
                                for folder in tests.values())))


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
        case [_, name, *_] if name not in PARTS:
            sys.exit(f'There is no part "{name}". See tests/run --parts.')
        case ["preset", name]:
            print(PARTS[name].preset)
        case ["tests", *selection]:
            print(*tests_of(*selection))
        case ["targets", *selection]:
            print(*targets_of(*selection))
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main(sys.argv[1:])
