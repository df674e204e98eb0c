"""A tree of headers and the include relation between them."""

import re

INCLUDE = re.compile(r'^#\s*include ["<](.+)[">]', re.MULTILINE)


class Headers:
    def __init__(self, folders):
        self.folders = folders
        self.files = {str(file.relative_to(folder)): file for folder in folders
                      for file in folder.glob("inbox/**/*.hpp")}
        self.includes = {name: INCLUDE.findall(file.read_text())
                         for name, file in self.files.items()}

    def reachable_from(self, *names):
        """Returns the headers and all that they include, also of libraries."""
        found = set()
        pending = list(names)
        while pending:
            name = pending.pop()
            if name not in found:
                found.add(name)
                pending += self.includes.get(name, [])
        return found

    def name_of(self, path):
        for folder in self.folders:
            if path.startswith(f"{folder}/"):
                return path.removeprefix(f"{folder}/")
        return None

    def macros_of(self, name):
        return re.findall(r"^#define (\w+)", self.files[name].read_text(),
                          re.MULTILINE)


def installed_by(source):
    """Returns the headers that the CMake files of a source tree install."""
    lists = "".join(file.read_text() for file in [
        *source.glob("*/CMakeLists.txt"),
        *source.glob("libinbox/compat/CMakeLists.txt")])
    sections = re.findall(
        r"(?:\bHEADERS(?: FILES)?|inbox_compat_headers\(\w+)"
        r"((?:\s+inbox/\S+\.hpp)+)", lists)
    return set(" ".join(sections).split())


def including(names):
    return "".join(f"#include <{name}>\n" for name in sorted(names))
