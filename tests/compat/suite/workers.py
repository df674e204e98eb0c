"""Observes the protocol between inboxctl and a long-running program."""

import json
import shutil

from . import facts
from .process import expect, wait_until
from .release import SUITE

ANSWERS = [
    [{"outcome": "ack"}],
    [{"progress": {"done": 1, "total": 2, "message": "half"}},
     {"outcome": "ack", "result": {"pages": 3}}],
    [{"outcome": "fail", "reason": "given"}],
    [{"outcome": "retry", "reason": "given"}],
    [{"outcome": "retry_after", "delay": "1h", "reason": "given"}],
    [{"outcome": "snooze", "delay": "1h"}],
    [{"outcome": "drop", "reason": "given"}],
]


def effects(system, queue):
    """Returns the facts of each job of the queue, in the order of their ids."""
    rows = system.database.sql(
        "SELECT json_object('status', status, 'attempts', attempts, 'result', "
        "result, 'progress', progress, 'reason', nullif(last_error LIKE "
        f"'%given%', 0)) FROM inbox_jobs WHERE queue = '{queue}' ORDER BY id")
    return [{f"{column} {value}" for column, value in json.loads(row).items()
             if value is not None} for row in rows]


def check_examples(system, source):
    for name, interpreter in ("worker.py", "python3"), ("worker.mjs", "node"):
        if not shutil.which(interpreter):
            print(f"{name} is left out: {interpreter} is not installed")
            continue
        system.enqueue(name, b"hello")
        system.serve(name, "--long-running", "--exec", interpreter,
                     source / "apps/demos/workers" / name)
        expect(f"the job of the release's {name}", effects(system, name),
               [{"status done", "attempts 1", 'result {"length":5}'}])


def cancel_jobs(system, program, log):
    def wait_for(text, count=1):
        wait_until(text, lambda: log.read_text().count(text) >= count)

    system.enqueue("slow", b"", "--header", "answers=[]")
    system.serve("slow", *program)
    system.enqueue("stuck", b"", "--header", "answers=[]", "--count", "2")
    with system.start("serve", "stuck", *program) as service:
        wait_for('"queue":"stuck"', 2)
        system.inboxctl("cancel", "stuck", *system.database.sql(
            "SELECT min(id) FROM inbox_jobs WHERE queue = 'stuck'"))
        wait_for('"cancel"', 2)
        service.terminate()
        wait_until("inboxctl to stop", lambda: service.poll() is not None)


def observe(system):
    log = system.options.work / "lines"
    program = ["--long-running", "--exec", SUITE / "worker.py", log]
    for answers in ANSWERS:
        system.enqueue("answers", b"text", "--key", "ada", "--header",
                       f"answers={json.dumps(answers)}")
    system.serve("answers", *program)
    for answers, found in zip(ANSWERS, effects(system, "answers")):
        yield f"a worker answers {json.dumps(answers)}", found
    # This queue has lock keys and binary payloads.
    custom = system.with_config("inboxctl.toml")
    custom.enqueue("parcels", b"\xff", "--key", "ada")
    custom.serve("parcels", *program)
    cancel_jobs(system, program, log)
    lines = [json.loads(line) for line in log.read_text().splitlines()]
    yield "the lines that a worker reads", set().union(
        *map(facts.of_json, lines),
        {f"cancel {line['cancel']}" for line in lines if "cancel" in line})
