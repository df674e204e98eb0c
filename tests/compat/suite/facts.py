"""Reduces a program's output to the parts that other programs depend on."""

import re

TYPES = {str: "string", bool: "boolean", int: "number", float: "number"}


def of_help(text):
    """Returns the flags, and the values of those that list theirs."""
    found = set()
    for names, rest in re.findall(r"^  (-\S+)(.*)", text, re.MULTILINE):
        for flag in names.split(","):
            found.add(flag)
            if choices := re.match(r" \w+:\{(.*?)\}", rest):
                found.update(f"{flag} {one}" for one in choices[1].split(","))
    return found


def of_json(value, path=""):
    """Returns the path of each value, and the type of each non-null scalar."""
    found = {path} if path else set()
    if isinstance(value, dict):
        found.update(*(of_json(value[key], f"{path}.{key}") for key in value))
    elif isinstance(value, list):
        found.update(*(of_json(item, f"{path}[]") for item in value))
    elif value is not None:
        found.add(f"{path} {TYPES[type(value)]}")
    return found


def without_implied(found):
    """Leaves out each JSON path that a longer fact starts with."""
    return {fact for fact in found if not (fact.startswith(".") and any(
        other.startswith((fact + " ", fact + ".", fact + "["))
        for other in found))}


def of_metrics(text):
    """Returns the names, types and labels in Prometheus' text format."""
    found = {f"{name} {kind}" for name, kind in
             re.findall(r"^# TYPE (\w+) (\w+)", text, re.MULTILINE)}
    for name, labels in re.findall(r"^(inbox_\w+)\{(.*)\} ", text, re.M):
        for label, value in re.findall(r'(\w+)="(.*?)"', labels):
            found.add(f"{name} label {label}"
                      + (f"={value}" if label == "state" else ""))
    return found
