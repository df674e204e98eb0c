"""A long-running program that appends a byte to the file "ran" for each job."""

import json
import sys
import time

OUTCOMES = {10: {"outcome": "fail"}, 20: {"outcome": "snooze", "delay": "1h"},
            30: {"outcome": "drop"}}

print('{"ready":true}', flush=True)
with open("ran", "ab", buffering=0) as ran:
    for number, line in enumerate(sys.stdin):
        job = json.loads(line)
        if "cancel" in job:
            continue
        call = {"call": job["call"]}
        print(json.dumps(call | {"progress": {"done": 1, "total": 2}}))
        print(json.dumps(call | OUTCOMES.get(
            number, {"outcome": "ack", "result": 1})), flush=True)
        ran.write(b".")
        if number > 100:  # keeps the backlog, however late the stop comes
            time.sleep(0.02)
