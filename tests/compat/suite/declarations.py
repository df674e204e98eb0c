"""Reads the public declarations of headers from clang's syntax tree."""

import json
import re
from dataclasses import dataclass

from .headers import including
from .process import run

NAMED = {
    "CXXRecordDecl", "ClassTemplateDecl", "EnumDecl", "EnumConstantDecl",
    "FunctionDecl", "FunctionTemplateDecl", "CXXMethodDecl", "FieldDecl",
    "CXXConstructorDecl", "CXXConversionDecl", "VarDecl", "VarTemplateDecl",
    "TypeAliasDecl", "TypeAliasTemplateDecl", "TypedefDecl", "ConceptDecl",
    "UsingDecl",
}


@dataclass(frozen=True)
class Declaration:
    namespace: str
    owners: tuple  # the enclosing classes or enumeration, outermost first
    in_template: bool
    node: dict

    @property
    def name(self):
        return self.node["name"].rpartition("::")[2]

    @property
    def scope(self):
        return "::".join([self.namespace, *self.owners])

    @property
    def full_name(self):
        return f"{self.scope}::{self.name}"


def note_files(node, current):
    """Adds "path" to each node: clang names a file only when it changes."""
    for key, value in list(node.items()):
        if key == "file":
            current[0] = value
        elif isinstance(value, dict) and key != "includedFrom":
            note_files(value, current)
            if key == "loc":
                node["path"] = current[0]
        elif key == "inner":
            for child in value:
                note_files(child, current)


def public_children(node):
    is_public = node.get("tagUsed") != "class"
    for child in node.get("inner", []):
        if child.get("kind") == "AccessSpecDecl":
            is_public = child["access"] == "public"
        elif is_public and not child.get("isImplicit"):
            yield child


def body_of(node):
    """Returns the node that holds a type's members, or None."""
    if node["kind"] == "ClassTemplateDecl":
        return next(child for child in node["inner"]
                    if child["kind"] == "CXXRecordDecl")
    return node if node["kind"] in ("CXXRecordDecl", "EnumDecl") else None


def constant_in(node):
    """Returns the number that an enumerator is set to, or None."""
    if node.get("kind") == "ConstantExpr":
        return int(node["value"])
    found = map(constant_in, node.get("inner", []))
    return next((number for number in found if number is not None), None)


def walk(node, namespace, owners=(), in_template=False):
    kind, name = node.get("kind"), node.get("name")
    if kind == "NamespaceDecl" and name not in (None, "detail"):
        for child in node.get("inner", []):
            yield from walk(child, f"{namespace}::{name}".lstrip(":"))
    # A definition outside its class repeats a declaration inside it.
    elif kind in NAMED and name and "parentDeclContextId" not in node:
        body = body_of(node)
        if body and "inner" not in body:
            return  # a forward declaration
        yield Declaration(namespace, owners, in_template, node)
        for child in public_children(body or {}):
            yield from walk(child, namespace, (*owners, name),
                            in_template or kind == "ClassTemplateDecl")


def read(headers, names, flags):
    """Returns what `names` and their includes declare in namespace inbox."""
    text = run(["clang++-22", "-std=c++20", "-fsyntax-only", "-w", "-xc++", "-",
                *(f"-I{folder}" for folder in headers.folders), *flags,
                "-Xclang", "-ast-dump=json", "-Xclang",
                "-ast-dump-filter=inbox"],
               input=including(names), timeout=600).stdout
    found = []
    for root in json.loads("[" + text.replace("\n}\n{", "\n},{") + "]"):
        if root.get("name") == "inbox":
            note_files(root, [None])
            found += walk(root, "")
    return found


def function_of(declaration):
    """Returns the node of a function or of a template's pattern, or {}."""
    nodes = [declaration.node]
    if declaration.node["kind"] == "FunctionTemplateDecl":
        nodes = declaration.node["inner"]
    return next((node for node in nodes
                 if node["kind"] in ("FunctionDecl", "CXXMethodDecl")), {})


def type_of(declaration):
    return function_of(declaration).get("type", {}).get("qualType", "")


def signature(declaration):
    return declaration.full_name, type_of(declaration)


def returns_error(declaration):
    return bool(re.match(r"(auto .* -> )?(\w+::)*expected<",
                         type_of(declaration)))


def is_nodiscard(declaration):
    return any(child.get("kind") == "WarnUnusedResultAttr"
               for child in function_of(declaration).get("inner", []))
