#!/usr/bin/env python3
"""A program for call_path_test: call_path_worker.py PORT [--long-running].

It lets the test's HTTP endpoint handle each job, and reports the response.
"""
import http.client
import json
import os
import sys
import threading


def ask(payload, headers):
    connection = http.client.HTTPConnection("127.0.0.1", int(sys.argv[1]))
    connection.request("POST", "/", payload, headers)
    response = connection.getresponse()
    return response.status, response.read().decode()


def run_once():
    status, text = ask(sys.stdin.read(),
                       json.loads(os.environ["INBOX_HEADERS"]))
    if status != 200:
        print(text, file=sys.stderr)
        sys.exit(65 if status == 422 else 1)
    with open(3, "w", encoding="utf-8") as answer:
        answer.write("result " + text)


def run_long():
    lock = threading.Lock()
    running = set()
    hanging = set()  # These calls ignore a cancel line.

    def answer(call, **members):
        with lock:
            if call in running:
                running.remove(call)
                print(json.dumps({"call": call, **members}), flush=True)

    def handle(job):
        status, text = ask(job["payload"], job["headers"])
        outcome = {200: "ack", 422: "drop"}.get(status, "fail")
        answer(job["call"], outcome=outcome,
               **{"result" if status == 200 else "reason": text})

    print('{"ready":true}', flush=True)
    for job in map(json.loads, sys.stdin):
        if "cancel" in job:
            if job["call"] not in hanging:
                answer(job["call"], outcome="fail", reason="stopped")
        else:
            if "hang" in job["payload"]:
                hanging.add(job["call"])
            running.add(job["call"])
            threading.Thread(target=handle, args=[job], daemon=True).start()


if "--long-running" in sys.argv:
    run_long()
else:
    run_once()
