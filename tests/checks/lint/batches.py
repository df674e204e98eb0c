"""Joins sources into batches that clang-tidy checks in one run.

Most of a run goes into the headers of CAF and the standard library, and a batch
reads them once. Its sources are concatenated: including them would disable the
checks that only look at the main file.
"""

import functools
import itertools
import re
from collections import defaultdict
from dataclasses import dataclass
from pathlib import Path

from .compile_flags import INCLUDE
from .translation_units import HEADER_SUFFIXES, Unit

BATCH_SIZE = 64
PROGRAM = re.compile(r"^int main\(|^#define CAF_SUITE ", re.MULTILINE)
# A name that starts with an underscore is reserved only in the global scope.
NEEDS_GLOBAL_SCOPE = re.compile(
    r"^(namespace \w|template <>|extern |CAF_(BEGIN|ALLOW))|[ *&]_[a-z]",
    re.MULTILINE)
INCLUDES = re.compile(r"(?s).*^#include [^\n]*\n(#endif\n)?(?=\n)",
                      re.MULTILINE)
QUOTED_INCLUDE = re.compile(r'^#include "(.+?)"', re.MULTILINE)
UNNAMED_NAMESPACE = re.compile(r"(?ms)^namespace \{$(.*?)^\} // namespace$")
NAMESPACE = re.compile(r"^namespace ([\w:]+) \{", re.MULTILINE)
# Not a specialization, of which there may be many.
TYPE = re.compile(r"^(?:struct|class|enum class) (\w+)(?![\w<])[^;\n]*\{",
                  re.MULTILINE)
# Two such blocks give the same numbers to different types.
FIRST_TYPE_IDS = re.compile(
    r"^CAF_BEGIN_TYPE_ID_BLOCK\(\w+, (caf::)?first_custom_type_id\)",
    re.MULTILINE)
# In formatted code, only declarations at namespace scope are not indented.
DECLARED_NAME = re.compile(
    r"^(?:(?:struct|class|enum class|enum) (\w+)"
    r"|(?=[a-z\[])(?!template).*?\b(\w+)(?:\(|\{| =|$))", re.MULTILINE)


@functools.cache
def read(file):
    return file.read_text(errors="replace")


@functools.cache
def included_by(file):
    return frozenset(INCLUDE.findall(read(file)))


@functools.cache
def contains(folder, name):
    return Path(folder, name).is_file()


@functools.cache
def affects(flag, file):
    """Whether adding the flag could change what the file means."""
    if flag.startswith(("-D", "-U")):
        return flag[2:].partition("=")[0] in read(file)
    if flag.startswith("-std="):
        return True
    folder = flag.removeprefix("-I").removeprefix("-isystem")
    return any(contains(folder, name) for name in included_by(file))


def rivals_among(headers):
    """Maps each header to those that redefine or hide one of its types.

    Each rival comes with the words that a source must contain to be affected.
    """
    owners = defaultdict(list)
    for header in headers:
        scope = NAMESPACE.search(read(header))
        for name in TYPE.findall(read(header)):
            owners[name].append((scope[1] if scope else "", header))
    rivals = defaultdict(list)
    for name, found in owners.items():
        for (outer, one), (inner, other) in itertools.permutations(found, 2):
            if inner == outer:
                rivals[one].append((other, []))
            elif inner.startswith(outer):
                rivals[one].append((other, [name, f"namespace {inner}"]))
    return rivals


@dataclass
class Member:
    """A unit, and what decides which other units may share its batch."""

    unit: Unit
    kind: object  # equal within a batch
    private_names: set
    harmful: set  # flags and headers that could change the unit's meaning

    def tolerates(self, other):
        return (self.harmful.isdisjoint(other.unit.flags)
                and self.harmful.isdisjoint(other.unit.inputs))

    def accepts(self, other):
        return (self.kind == other.kind
                and self.private_names.isdisjoint(other.private_names)
                and self.tolerates(other) and other.tolerates(self))


def is_wrappable(text):
    """Whether this is a program or test suite that works in a namespace."""
    return (PROGRAM.search(text) and INCLUDES.match(text)
            and not NEEDS_GLOBAL_SCOPE.search(text))


def private_names(text):
    return {type_name or name for block in UNNAMED_NAMESPACE.findall(text)
            for type_name, name in DECLARED_NAME.findall(block)}


def member_of(unit, all_flags, rivals):
    text = read(unit.file)
    harmful = {flag for flag in all_flags.difference(unit.flags)
               if any(affects(flag, file) for file in unit.inputs)}
    harmful |= {rival for file in unit.inputs for rival, words in rivals[file]
                if all(word in text for word in words)} - unit.inputs
    if unit.inputs and is_wrappable(text):
        return Member(unit, "program", set(), harmful)
    if not unit.inputs or PROGRAM.search(text):
        return Member(unit, unit.file, set(), harmful)
    return Member(unit, "library", private_names(text), harmful)


def batches_of(project, units):
    """Returns lists of units that are unlikely to collide, largest first."""
    all_flags = {flag for unit in units for flag in unit.flags}
    files = [file for file in set().union(*(unit.inputs for unit in units))
             if file.is_relative_to(project.root)]
    rivals = rivals_among(
        file for file in files if file.suffix in HEADER_SUFFIXES)
    numbering = [file for file in files if FIRST_TYPE_IDS.search(read(file))]
    for one, other in itertools.permutations(numbering, 2):
        rivals[one].append((other, []))
    batches = []
    for unit in units:
        member = member_of(unit, all_flags, rivals)
        for batch in batches:
            if len(batch) < BATCH_SIZE and all(map(member.accepts, batch)):
                batch.append(member)
                break
        else:
            batches.append([member])
    return [[member.unit for member in batch]
            for batch in sorted(batches, key=len, reverse=True)]


def flags_of(batch):
    return list(dict.fromkeys(flag for unit in batch for flag in unit.flags))


def with_absolute_includes(file):
    """Returns the text of a source, fit to be compiled in another folder."""
    return QUOTED_INCLUDE.sub(
        lambda line: f'#include "{file.parent / line[1]}"'
        if contains(file.parent, line[1]) else line[0], read(file))


def texts_of(batch):
    """Returns each unit's part of the batch. Lines keep their numbers."""
    texts = []
    for number, unit in enumerate(batch):
        text = with_absolute_includes(unit.file)
        if unit.file.suffix in HEADER_SUFFIXES:
            text = f'#include "{unit.file}"'
        elif len(batch) > 1 and is_wrappable(read(unit.file)):
            # Programs define the same names, so each gets a namespace.
            head = INCLUDES.match(text)[0]
            text = f"{head}namespace unit_{number} {{{text[len(head):]}\n}}"
        texts.append(text + "\n")
    return texts
