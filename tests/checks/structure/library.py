"""The library's sources and their includes, read without a build."""

import re
from pathlib import PurePosixPath

LAYERS = ("libinbox", "actors", "dialects")
INCLUDE = re.compile(r'^\s*#\s*include\s*["<](inbox/[^">]+)', re.MULTILINE)


class Library:
    """Files are named by their paths from the root of the project."""

    def __init__(self, root):
        self.root = root
        self.texts = {
            PurePosixPath(file.relative_to(root)): file.read_text()
            for layer in LAYERS
            for file in sorted((root / layer / "inbox").rglob("*.[ch]pp"))}
        self._by_include = {"/".join(file.parts[1:]): file
                            for file in self.texts}

    def includes(self):
        """Yields each file with each header of the library that it includes."""
        for file, text in self.texts.items():
            for name in INCLUDE.findall(text):
                if name in self._by_include:
                    yield file, self._by_include[name]

    def code_lines(self):
        """Yields the file, number and text of each line, without comments."""
        for file, text in self.texts.items():
            for number, line in enumerate(text.splitlines(), 1):
                yield file, number, re.sub(r"(^|\s)//.*", "", line)

    def installed_headers(self):
        """A layer's CMakeLists.txt names a header only to install it."""
        return {PurePosixPath(layer, name) for layer in LAYERS
                for name in re.findall(
                    r"(?<![<\w/])inbox/[\w/]+\.hpp",
                    (self.root / layer / "CMakeLists.txt").read_text())}

    def floors(self, name):
        """Returns a list of folders in layers.cmake, lowest first."""
        text = (self.root / "tests/checks/layers.cmake").read_text()
        return re.search(rf"set\({name}\s([^)]+)\)", text)[1].split()
