#!/usr/bin/env python3
"""A long-running worker: inboxctl serve QUEUE --long-running --exec THIS."""
import json
import sys
from typing import Any


def handle(job: dict[str, Any]) -> Any:
    return {"length": len(job["payload"])}


print('{"ready":true}', flush=True)
for line in sys.stdin:
    job = json.loads(line)
    if "cancel" in job:  # jobs run one by one, so this one has ended
        continue
    try:
        answer = {"outcome": "ack", "result": handle(job)}
    except Exception as error:
        answer = {"outcome": "fail", "reason": repr(error)}
    sys.stdout.write(json.dumps({"call": job["call"], **answer}) + "\n")
    sys.stdout.flush()
