"""Compares the library with limits.txt and circles.txt."""

import argparse
from pathlib import Path

from circles import circular_includes
from counts import count
from library import Library

# By the first word of a limit's name.
ADVICE = {
    "comparisons": "Ask the dialect.",
    "global": "Give the state an owner, and pass it to its users.",
    "mutexes": "Let an actor own the state.",
    "private": "This folder has installed headers. Use a private subfolder.",
    "upward": "Move what both files need to a lower floor.",
}


class ListFile:
    """A file of comments, and then one entry on each line."""

    def __init__(self, path):
        self.path = path
        lines = path.read_text().splitlines()
        self.comments = [line for line in lines if line.startswith("#")]
        self.entries = [line for line in lines if line and line[0] != "#"]

    def write(self, entries):
        self.path.write_text("\n".join([*self.comments, *entries, ""]))


def rises(found, limits):
    for name, places in found.items():
        limit = limits.get(name, 0)
        if len(places) > limit:
            yield "\n    ".join([
                f"{name}: {len(places)}, but the limit is {limit}. "
                + ADVICE[name.split()[0]], *places])


def new_circles(circles, known):
    for include in sorted(circles.keys() - known):
        yield f"new circle of includes: {circles[include]}"


def check(root, should_lower):
    """Returns the problems."""
    library = Library(root)
    found, circles = count(library), circular_includes(library)
    limits_file = ListFile(root / "tests/checks/structure/limits.txt")
    circles_file = ListFile(root / "tests/checks/structure/circles.txt")
    limits = {name: int(number) for name, number
              in (entry.split(": ") for entry in limits_file.entries)}
    problems = [*rises(found, limits),
                *new_circles(circles, circles_file.entries)]
    if problems:
        return problems
    if should_lower:
        limits_file.write(f"{name}: {len(found[name])}"
                          for name in limits if name in found)
        circles_file.write(sorted(circles))
        return []
    falls = [name for name, limit in limits.items()
             if len(found.get(name, [])) < limit]
    if len(circles) < len(circles_file.entries):
        falls.append("includes on circles")
    return [f"there are fewer {name} now. To keep it so, run: "
            "tests/checks/structure/run --lower" for name in falls]


def main(description):
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("--lower", action="store_true",
                        help="record what has fallen; never raises a limit")
    parser.add_argument("--root", type=Path, help="another source tree",
                        default=Path(__file__).resolve().parents[3])
    arguments = parser.parse_args()
    problems = check(arguments.root, arguments.lower)
    for problem in problems:
        print(problem)
    return 1 if problems else 0
