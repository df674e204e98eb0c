#!/usr/bin/env python3
"""The parts of `tests/run --long`.

parts.py               lists the parts
parts.py preset PART   prints its CMake preset
"""

import re
import sys
from collections import namedtuple

Part = namedtuple("Part", "preset minutes pattern")

# A test belongs to the first part of its preset whose pattern matches the start
# of FOLDER/NAME. The last part of each preset but release and newest takes the
# rest, so no test is left out.
# The minutes are estimates for 2 cores and an empty build folder.
PARTS = {
    "fault-run-postgres": Part("debug", 35, "faults/fault_run_long_postgres"),
    "fault-run-mariadb": Part("debug", 35, "faults/fault_run_long_mariadb"),
    "fault-run-sqlite": Part("debug", 35, "faults/fault_run_long_sqlite"),
    "upgrade": Part("debug", 30, "faults/fault_run_(upgrade|release)"),
    # tests/run gives it 100,000 seeds, which need an optimized build.
    "seeds": Part("release", 35, "simulation/"),
    # conda-forge's newest compiler, CMake and libraries.
    "newest": Part("newest", 40,
                   "newest/|conformance/(monitor|ui)$|demos/(bank|first_job)$"
                   "|faults/postgres_"
                   "|features/(ask$|typed_actors|durable_handle"
                   "|actor_(failures|settings|versions))"
                   "|apps/(completion|manual_page|inboxctl_results)"),
    "headers": Part("debug", 30, "package/headers_alone"),
    "package": Part("debug", 20, "package/"),
    "compat": Part("debug", 15, "compat/"),
    "conformance": Part("debug", 20, "conformance/"),
    "features": Part("debug", 20, "features/"),
    # Together 10,000 seeds, which need an optimized build.
    "model-2": Part("release", 40, "model/model_long_sqlite_[2-5]"),
    "model-3": Part("release", 40, "model/model_long_sqlite_[6-9]"),
    "model": Part("release", 40, "model/"),
    "faults": Part("debug", 20, "faults/"),
    "servers": Part("debug", 25, "(servers|transports)/"),
    "tables": Part("debug", 25, "(writes|costs)/"),
    "apps": Part("debug", 20, "(apps|demos)/"),
    "rest": Part("debug", 15, ""),
    "lint": Part("debug", 20, None),
    "gcc-faults": Part("gcc", 35, "(faults|features)/"),
    "gcc-apps": Part("gcc", 35, "(apps|demos|compat|package|manual)/"),
    "gcc-rest": Part("gcc", 40, ""),
    "asan-conformance": Part("asan", 35, "conformance/"),
    "asan-kills": Part("asan", 30, "faults/(kill|fault_run|server|pooler)"),
    "asan-faults": Part("asan", 30, "faults/"),
    "asan-features": Part("asan", 35, "features/"),
    "asan-servers": Part("asan", 30, "(servers|writes|costs)/"),
    "asan-apps": Part("asan", 30, "apps/"),
    "asan-demos": Part("asan", 30, "(demos|transports|package)/"),
    "asan-unit": Part("asan", 30, "unit/"),
    "asan-rest": Part("asan", 30, ""),
    "tsan": Part("tsan", 15, ""),
}


def part_of(preset, path):
    return next((part for part in PARTS.values()
                 if part.preset == preset and part.pattern is not None
                 and re.match(part.pattern, path)), None)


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
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main(sys.argv[1:])
