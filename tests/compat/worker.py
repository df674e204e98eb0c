#!/usr/bin/env python3
"""A long-running program that appends its input to the file argv[1].

A job's header "answers" lists the lines to send back. The default is an ack.
"""

import json
import sys

print('{"ready":true}', flush=True)
for line in sys.stdin:
    with open(sys.argv[1], "a", encoding="utf-8") as log:
        log.write(line)
    job = json.loads(line)
    answers = ('[{"outcome": "fail"}]' if "cancel" in job else
               job["headers"].get("answers", '[{"outcome": "ack"}]'))
    for answer in json.loads(answers):
        print(json.dumps({"call": job["call"], **answer}), flush=True)
