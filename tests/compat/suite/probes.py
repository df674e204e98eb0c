"""Writes C++ that compiles as long as a released declaration can be used.

A probe uses a declaration as a program would. It still compiles after a class
has moved behind an alias, or a function has gained an optional parameter.
"""

from .declarations import public_children

FUNCTIONS = ("FunctionDecl", "CXXMethodDecl", "CXXConstructorDecl")

PRELUDE = """
template <class From, class To>
concept usable_as = std::is_void_v<To> || std::is_same_v<From, To>
                    || std::is_convertible_v<From, To>;
"""


def return_type(signature):
    depth = 0
    for position, character in enumerate(signature):
        depth += {"<": 1, ">": -1}.get(character, 0)
        if character == "(" and depth == 0:
            written = signature[:position].strip()
            return "void" if written == "auto" else written
    return "void"


def argument_lists(node):
    """Returns the arguments of a call with and without the optional ones."""
    parameters = [child for child in node.get("inner", [])
                  if child["kind"] == "ParmVarDecl"]
    required = [one for one in parameters if "init" not in one]
    return sorted({", ".join(f"std::declval<{one['type']['qualType']}>()"
                             for one in chosen)
                   for chosen in (parameters, required)})


def callee(declaration):
    node, scope = declaration.node, "::" + declaration.scope
    if node["kind"] == "CXXConstructorDecl":
        return scope
    if node["kind"] == "FunctionDecl" or node.get("storageClass") == "static":
        return f"{scope}::{declaration.name}"
    qualifiers = node["type"]["qualType"].rpartition(")")[2]
    const = "const " if "const" in qualifiers else ""
    reference = "&&" if "&&" in qualifiers else "&"
    return f"std::declval<{const}{scope}{reference}>().{declaration.name}"


def call_probe(declaration):
    node = declaration.node
    # The type of a table description is deduced, and has no public name.
    result = ("void" if declaration.name == "inbox_table"
              else return_type(node["type"]["qualType"]))
    return "".join(
        f"static_assert(usable_as<decltype({callee(declaration)}({arguments})),"
        f" {result}>);" for arguments in argument_lists(node))


def initializer_probe(declaration):
    """Fails if fields change their order, or a new one has no default."""
    node, name = declaration.node, "::" + declaration.full_name
    if not node["definitionData"].get("isAggregate") or "bases" in node:
        return ""
    fields = ", ".join(f".{child['name']} = std::move(from.{child['name']})"
                       for child in public_children(node)
                       if child["kind"] == "FieldDecl")
    return (f"static auto copy([[maybe_unused]] {name}& from) "
            f"{{ return {name}{{{fields}}}; }}")


def use_probe(declaration):
    node, name = declaration.node, "::" + declaration.full_name
    if node["kind"] in FUNCTIONS:
        return call_probe(declaration)
    if node["kind"] == "CXXRecordDecl":
        return initializer_probe(declaration)
    if node["kind"] == "FieldDecl":
        now, released = f"decltype({name})", node["type"]["qualType"]
        return (f"static_assert(usable_as<{now}, {released}> "
                f"&& usable_as<{released}, {now}>);")
    return ""


def is_callable(node):
    return not (node.get("explicitlyDeleted") or node.get("explicitlyDefaulted")
                or node["name"].startswith("operator=="))


def probe(declaration, number):
    """Returns one line, or nothing for a member of a template."""
    node, name = declaration.node, "::" + declaration.full_name
    if declaration.in_template or not is_callable(node):
        return ""
    if node["kind"] == "EnumConstantDecl":
        return f"static_assert(sizeof({name}) > 0);"
    if not declaration.owners:
        lookup, base = f"namespace lookup_{number} {{ using {name}; }}", ""
    else:
        # Deriving makes the names of nested types in signatures visible.
        base = f": ::{declaration.scope}"
        lookup = ("" if node["kind"] in FUNCTIONS else
                  f"namespace {declaration.namespace} {{ struct "
                  f"lookup_{number} {base} {{ using {name}; }}; }}")
    return (f"{lookup} namespace {declaration.namespace} {{ struct "
            f"probe_{number} {base} {{ {use_probe(declaration)} }}; }}")


def source_for(declarations, macros):
    """The compiler's errors name the declaration in place of a file."""
    lines = [PRELUDE]
    for number, declaration in enumerate(declarations):
        lines += [f'#line 1 "{declaration.full_name}"',
                  probe(declaration, number)]
    for macro in macros:
        lines += [f'#line 1 "{macro}"', f"#ifndef {macro}",
                  "#error not defined", "#endif"]
    return "\n".join(lines) + "\n"
