"""Merges settings into ./inboxctl.toml: configure.py TOML"""

import json
import sys
import tomllib
from pathlib import Path


def merged(old, new):
    if not (isinstance(old, dict) and isinstance(new, dict)):
        return new
    return old | {key: merged(old.get(key), new[key]) for key in new}


def assignments(table):
    for key, value in table.items():
        text = ("{" + ", ".join(assignments(value)) + "}"
                if isinstance(value, dict) else json.dumps(value))
        yield f"{json.dumps(key)} = {text}"


file = Path("inboxctl.toml")
settings = merged(tomllib.loads(file.read_text()), tomllib.loads(sys.argv[1]))
file.write_text("\n".join(assignments(settings)) + "\n")
