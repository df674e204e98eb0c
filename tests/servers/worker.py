"""Appends each payload to the file ran.QUEUE, and returns it as the result.

The payload "fail" fails, and "hold" runs until it is cancelled.
"""

import json
import os
import sys


def reply(**fields):
    print(json.dumps(fields), flush=True)


with open("ran." + os.environ["INBOX_QUEUE"], "a", buffering=1) as ran:
    reply(ready=True)
    for job in map(json.loads, sys.stdin):
        if "cancel" in job:
            reply(call=job["call"], outcome="retry")
            continue
        payload = job["payload"]
        ran.write(payload + "\n")
        if payload != "hold":
            reply(call=job["call"], result=payload,
                  outcome="fail" if payload == "fail" else "ack")
