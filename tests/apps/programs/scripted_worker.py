"""A long-running program that does what each payload says.

It records what happens in the file "events" of its working directory.
"""

import json
import os
import sys
import time

EVENTS = os.open("events", os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o600)
held = []
doomed = False


def record(kind, detail):
    os.write(EVENTS, f"\f{kind} {detail}\n".encode())


def send(job, **members):
    print(json.dumps({"call": job["call"], **members}), flush=True)


def misbehave(action):
    if action == "crash":
        sys.exit("cannot go on")
    if action == "garble":
        print("debug output", flush=True)
    if action == "flood":
        print("x" * 100_000, end="", flush=True)
    if action == "close":
        os.close(1)
    time.sleep(600)


def handle(job):
    global doomed
    action = job.get("payload", "")
    record("job", job["id"])
    if doomed:
        os._exit(9)
    if action in ("crash", "garble", "flood", "close", "hang"):
        misbehave(action)
    elif action == "hold":  # until a cancel line, or a job "release"
        send(job, progress={"done": 1, "total": 2, "message": "half"})
        held.append(job)
    elif action == "release":
        send(job, outcome="ack")
        while held:
            send(held.pop(), outcome="ack")
    elif action.startswith('"'):  # the members of lines, as they are written
        for members in action.split("\n"):
            print(f'{{"call":{job["call"]},{members}}}', flush=True)
    elif action.startswith("{"):
        send(job, **json.loads(action))
    else:
        doomed = action == "doom"  # the next job finds a broken process
        if action == "fork" and os.fork() == 0:
            record("child", os.getpid())
            time.sleep(600)
        if action in ("echo", ""):
            record("line", json.dumps(job))
        if action == "work":
            time.sleep(0.002)
        send(job, outcome="ack")


def main():
    record("start", os.getpid())
    record("secret", os.environ.get("INBOXCTL_NODE_SECRET", "unset"))
    if os.path.exists("broken"):
        sys.exit("a module is missing")
    print('{"ready": true}', flush=True)
    for line in sys.stdin:
        job = json.loads(line)
        if "cancel" in job:
            record("cancel", job["cancel"])
            held[:] = [other for other in held if other["call"] != job["call"]]
            send(job, outcome="fail", reason="asked: " + job["cancel"])
        else:
            handle(job)
    record("exit", os.getpid())


main()
