"""The long-running program of the fault run, for inboxctl and its nodes."""

import json
import os
import signal
import sys
import time

HISTORY = os.open("history", os.O_WRONLY | os.O_APPEND)


def record(event, **fields):
    line = {"event": event, "process": os.environ["FAULT_PROCESS"],
            "pid": os.getpid(), "time": time.monotonic(), **fields}
    os.write(HISTORY, f"\t{json.dumps(line)}\n".encode())


def die_if_asked():
    """The first program that removes the file is killed, within its job."""
    try:
        os.unlink("kill_program")
    except FileNotFoundError:
        return
    record("fault", kind="kill_program", target=os.environ["FAULT_PROCESS"],
           begun=time.monotonic())
    os.kill(os.getpid(), signal.SIGKILL)


record("ready")
print('{"ready":true}', flush=True)
for call in map(json.loads, sys.stdin):
    if "cancel" in call:
        continue
    job = {"queue": call["queue"], "job": call["payload"]}
    succeeds = call["attempt"] > 1 or call["id"] % 20 != 0
    record("start", **job)
    die_if_asked()
    record("end", **job, succeeded=succeeds)
    answer = {"call": call["call"], "outcome": "ack" if succeeds else "retry"}
    print(json.dumps(answer), flush=True)
