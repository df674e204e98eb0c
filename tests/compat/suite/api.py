"""Every public header of a release is installed and provides its names."""

import fnmatch
import os
import shlex
from collections import defaultdict

from . import declarations, probes
from .headers import Headers, including, installed_by
from .process import Failure, run

LAYERS = ("libinbox", "libinbox/compat", "dialects", "actors")
# Programs rely on getting these through our headers.
LIBRARY_HEADERS = {"nlohmann/json.hpp", "tl/expected.hpp", "caf/all.hpp"}


def dependency_flags(prefix):
    folder = next(prefix.glob("**/pkgconfig"))
    modules = [file.stem for file in folder.glob("*.pc")]
    return shlex.split(run(["pkg-config", "--cflags", *modules], env={
        **os.environ, "PKG_CONFIG_PATH": str(folder)}).stdout)


def public_headers(release, source, released):
    entries = release.manifest.get("entry_headers") or installed_by(source)
    return {name for name in released.reachable_from(*entries)
            if name in released.files and "/detail/" not in name}


def is_kept(release, declaration):
    return not any(fnmatch.fnmatchcase(declaration.full_name, pattern)
                   for pattern in release.manifest.get("not_kept", []))


def unusable_names(options, flags, public, released, promised):
    macros = [macro for name in public for macro in released.macros_of(name)]
    file = options.work / "probes.cpp"
    file.write_text(including(public) + probes.source_for(promised, macros))
    result = run([options.compiler, "-std=c++20", "-fsyntax-only", "-Wall",
                  "-Wextra", "-Werror", *flags, file], check=False, timeout=600)
    errors = [line for line in result.stderr.splitlines() if "error" in line]
    return errors or [result.stderr] if result.returncode else []


def error_numbers(found):
    """Returns the number of each enumerator of errc."""
    numbers, number = {}, -1
    for one in found:
        if one.scope == "inbox::errc":
            given = declarations.constant_in(one.node)
            number = number + 1 if given is None else given
            numbers[one.full_name] = number
    if not numbers:
        raise Failure("inbox::errc was not found in clang's syntax tree")
    return numbers


def renumbered_errors(promised, current):
    now = error_numbers(current)
    return [f"{name} is stored as {number}, but is now {now.get(name)}"
            for name, number in error_numbers(promised).items()
            if now.get(name) != number]


def lost_template_members(promised, current):
    names = {declaration.full_name for declaration in current}
    return [f"{one.full_name} no longer exists" for one in promised
            if one.in_template and one.scope in names
            and one.full_name not in names]


def misplaced_nodiscard(promised, current, is_newest):
    """A released function must not begin to warn, and a new one must."""
    released = {declarations.signature(one): declarations.is_nodiscard(one)
                for one in promised}
    for one in current:
        was_marked = released.get(declarations.signature(one))
        if declarations.is_nodiscard(one):
            if was_marked is False:
                yield f"{one.full_name} has become [[nodiscard]]"
        elif (was_marked is None and is_newest
              and declarations.returns_error(one)):
            yield f"{one.full_name} is new, and must be [[nodiscard]]"


def names_by_header(headers, found):
    names = defaultdict(set)
    for one in found:
        if not one.owners:
            names[headers.name_of(one.node["path"])].add(one.full_name)
    for name in LIBRARY_HEADERS:
        names[name].add(f"<{name}>")
    return names


def lost_includes(public, released, promised, installed, current):
    """Reports names that still exist, but no longer come with a header."""
    before = names_by_header(released, promised)
    now = names_by_header(installed, current)
    existing = set().union(*now.values())
    for header in sorted(public):
        had = set().union(*map(before.__getitem__,
                               released.reachable_from(header)))
        has = set().union(*map(now.__getitem__,
                               installed.reachable_from(header)))
        if lost := sorted(had & existing - has):
            yield f"{header} no longer provides {', '.join(lost)}"


def check(release, options):
    source = release.extract(options.work / "source")
    released = Headers([source / layer for layer in LAYERS])
    installed = Headers([options.prefix / "include"])
    public = public_headers(release, source, released)
    if missing := sorted(public - set(installed.files)):
        raise Failure("these headers are no longer installed; add forwarding "
                      f"headers to libinbox/compat: {', '.join(missing)}")
    flags = dependency_flags(options.prefix)
    declared = declarations.read(released, public, flags)
    promised = [one for one in declared if is_kept(release, one)]
    if not any(one.full_name == "inbox::service::run" for one in promised):
        raise Failure("clang's syntax tree was not understood")
    added = {name for name in installed.files
             if options.newest and "/detail/" not in name}
    current = declarations.read(installed, public | added, flags)
    problems = [*unusable_names(options, flags, public, released, promised),
                *lost_template_members(promised, current),
                *misplaced_nodiscard(declared, current, options.newest),
                *lost_includes(public, released, promised, installed, current)]
    if release.has("stored_errors"):
        problems += renumbered_errors(promised, current)
    if problems:
        raise Failure("\n  ".join(["the C++ interface changed:", *problems]))
    print(f"{len(public)} headers, {len(promised)} declarations")
