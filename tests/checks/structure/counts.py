"""What limits.txt counts. Each function returns the places that it found."""

import re
from collections import defaultdict

MUTEX = re.compile(r"(?<!lock<)(?<!guard<)\bstd::\w*mutex(>*\s+\w+|>\()")
DATABASE_NAME = re.compile(
    r'"(postgres(ql)?|mysql|mariadb|sqlite)"'
    r'|\b(postgres|mysql|sqlite)\w*::name\b')
# In formatted code, only declarations at namespace scope are not indented.
GLOBAL_VARIABLE = re.compile(
    r"^(?!.*\b(using|class|struct|enum|namespace|concept|template|requires"
    r"|operator|consteval)\b)(\s+static |(?=[a-z:]))"
    r"(?P<type>[^(=;{]*[ *&])\w+\s*(=(?P<value>.*)|\{.*|;|$)")
NO_REGISTRY = re.compile(
    r"\b(const|constexpr|extern|thread_local)\b|mutex|once_flag|atomic")


def lines_matching(library, matches):
    return [f"{file}:{number}: {line.strip()}"
            for file, number, line in library.code_lines()
            if matches(file, line)]


def mutexes(library):
    return lines_matching(library, lambda _, line: MUTEX.search(line))


def is_registry(_, line):
    """Whether the line declares mutable state that all threads share."""
    variable = GLOBAL_VARIABLE.match(line)
    if not variable:
        return False
    return (re.match(r"\s*new\b", variable["value"] or "")
            or not NO_REGISTRY.search(variable["type"]))


def global_registries(library):
    return lines_matching(library, is_registry)


def name_comparisons(library):
    """Also finds a constant for the name, which would hide its comparisons."""
    return lines_matching(library, lambda file, line: (
        file.parts[0] != "dialects" and file.name != "database_tag.hpp"
        and DATABASE_NAME.search(line)))


def upward_includes(library):
    """Returns the includes of a higher floor that the layer test allows."""
    core = [f"libinbox/inbox/{name}" for name in library.floors("core_floors")]
    # Every floor of the engine uses its top folder and runtime/, so those two
    # are its lowest floor.
    engine = "actors/inbox/actors"
    folders = [*library.floors("engine_floors"),
               *library.floors("engine_parts"), "client"]
    floors = [*core, engine, *(f"{engine}/{folder}" for folder in folders
                               if folder != "runtime")]

    def floor_of(file):
        folder = next((str(folder) for folder in file.parents
                       if str(folder) in floors), None)
        return floors.index(folder) if folder else None

    def knows_every_part(file):
        return str(file) in (f"{engine}/service.cpp", f"{engine}/body.cpp",
                             f"{engine}/body.hpp")

    return [f"{file} includes {header}" for file, header in library.includes()
            if None not in (floor_of(file), floor_of(header))
            and floor_of(file) < floor_of(header)
            and not knows_every_part(file)]


def private_headers_by_folder(library):
    """Only folders that have installed headers too."""
    installed = library.installed_headers()
    folders = {header.parent for header in installed}
    found = defaultdict(list)
    for file in library.texts:
        if (file.suffix == ".hpp" and file not in installed
                and file.parent in folders):
            found[file.parent].append(str(file))
    return found


def count(library):
    """Returns the places for each name in limits.txt."""
    return {
        "comparisons with a database's name": name_comparisons(library),
        "global registries": global_registries(library),
        "mutexes": mutexes(library),
        "upward includes": upward_includes(library),
        **{f"private headers in {folder}": headers for folder, headers
           in private_headers_by_folder(library).items()}}
