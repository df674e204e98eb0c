"""Every feature and admin command. A new one joins a function here."""

import json
import os

import tables
from deployment import LEASE
from project import free_port

FAIR, ORDERED = "fair_by_key = true", "ordered_by_key = true"
STATES = ["ready", "delayed", "in-work", "processed", "dead"]


def enqueue(app):
    app.enqueue("mails", "x", "--count 20 --key a --priority 1")
    app.enqueue("mails", "x", "--expires 1ms --priority -1")
    for mode in "keep", "replace", "throttle":
        options = f"--unique {app.new_key()} --on-duplicate {mode} --delay 1h"
        app.enqueue("mails", "first", options)
        app.enqueue("mails", "second", options)
    app.run("enqueue mails --payload x --count 3 --priority -1 --then small "
            "--then-payload y")
    app.enqueue("tasks", "x", "--key a")


def serve_some(app, queue, settings, lease=LEASE):
    app.configure(**{queue: "\n".join(settings)}, lease=lease)
    ran = app.folder / "ran"
    ran.write_text("")
    form = [] if lease else ["without leases"]
    # The floor of ordered keys first rises after several surveys.
    jobs = 220 if (queue, settings) == ("mails", [FAIR, ORDERED]) else 60
    with app.running(f"serve {queue}",
                     ", ".join([f"serve {queue}", *settings, *form])):
        app.wait_until(lambda: ran.stat().st_size >= jobs)


def serve(app):
    has_locks = "prepared_statements" not in app.database.settings
    for settings in [], [FAIR], [ORDERED], [FAIR, ORDERED]:
        serve_some(app, "mails", settings)
        serve_some(app, "tasks", settings)
    serve_some(app, "mails", ["delete_when_done = true"])
    if app.database.name != "sqlite":
        serve_some(app, "tasks", [], lease="")
    if has_locks:
        serve_some(app, "mails", ["most_at_once = 2", "most_a_minute = 600"])
        serve_some(app, "tasks", ['lock_key = "{customer}"'], lease="")
    app.configure()
    app.run("serve small --until-empty")
    port = free_port()
    with app.running(f"serve small --monitor {port}", "serve small"):
        app.run("enqueue small --payload x --wait")
        app.request(f"http://127.0.0.1:{port}/metrics")


def workflows(app):
    parked = f"run_at > {app.database.time(tables.DAY)} AND status = 'pending'"
    actor, saga = app.new_key(), app.new_key()
    for value in 1, 0, 1:  # the last one starts a successor
        app.run(f"message flows {actor} events {value} --by-key --start actor "
                f"--message-key {app.new_key()}")
    # The keys "often0" and "often1" have 5,000 finished jobs each.
    app.run("message flows often0 events 0 --by-key --start actor")
    app.run("signal flows past17 go --by-key", codes=[1])
    app.run("signal flows unknown go --by-key", codes=[1])
    for key in actor, "past17":
        app.run(f"message flows {key} unread --by-key --wait --timeout 1ms",
                codes=[1])
    app.run(f"message flows {tables.LONG}17 events 1 --by-key")
    signalled = app.enqueue("flows", "saga", f"--unique {saga}")
    cancelled, parent, family, dead = (
        app.enqueue("flows", payload) for payload in
        ["saga", "parent of plain", "parent of actor", "parent of failure"])
    with app.running("", "workflows", os.environ["WORKFLOWS"]):
        for job in signalled, cancelled, family:
            app.wait_for_job(job, parked)
        for rounds in 2, 0:
            app.run("message players players/first call "
                    f'{{"pass":{{"rounds":{rounds}}}}} --by-key --wait '
                    f"--start {{}} --message-key {app.new_key()}")
        app.run('message alarms alarms/first call {"set":{}} --by-key --wait '
                f"--start {{}} --message-key {app.new_key()}")
        for body in ({"key": saga, "signal": "go"},
                     *({"key": key, "topic": "events", "value": 0,
                        "start": "actor"}
                       for key in ("often1", app.new_key()))):
            sent = app.enqueue("inbox.signals",
                               json.dumps({"queue": "flows"} | body), "--key a")
        app.run(f"cancel flows {cancelled}")
        for job in signalled, parent, sent:
            app.wait_for_job(job, "status = 'done'")
        app.wait_for_job(cancelled, "status = 'discarded'")
        app.wait_for_job(dead, "status = 'failed'")
    for command in ("show players first --by-key", "mail players --error x",
                    "list players --unique first"):
        app.run(command)
    app.run(f"show flows {family}")
    app.run(f"result flows {parent} --children")
    app.run(f"cancel flows {family}")
    app.run(f"redrive flows --id {dead} --children")
    app.run("serve flows --until-empty")


def shared_writes(app):
    """Follow-ups, and the batch writer's jobs, records and messages."""
    followers = "SELECT count(*) FROM inbox_jobs WHERE queue = 'followers'"
    before = app.value(followers)
    pooler = " --pooler" * ("prepared_statements" in app.database.settings)
    app.run_program(os.environ["SHARED_WRITES"], app.database.url + pooler,
                    "shared writes")
    assert app.value(followers) > before
    # The other features expect only their own records.
    app.database.sql("DELETE FROM inbox_outbox WHERE name = 'receipts'")


def outbox(app):
    last = app.value("SELECT max(id) FROM inbox_outbox")
    app.run("outbox list events")
    for command in "show", "resend", "drop":
        app.run(f"outbox {command} events --id {last}")
    first = app.value("SELECT min(id) FROM inbox_outbox")
    with app.running("relay"):
        app.wait_until(lambda: not app.database.sql(
            f"SELECT 1 FROM inbox_outbox WHERE id = {first}"))
    newest = "SELECT max(id) FROM inbox_jobs"
    before = app.value(newest)
    with app.running("ingest"):
        app.wait_until(lambda: app.value(newest) > before)


def inspect(app):
    for command in "migrate", "check", "schedule", "metrics small":
        app.run(command)
    app.configure(mails=f"{FAIR}\n{ORDERED}")
    app.run("doctor", codes=[0, 1])
    app.configure()
    for queue in "mails", "notes", "small", "tasks":
        app.run(f"stats {queue}")
        app.run(f"list {queue}")
        for state in STATES:
            app.run(f"list {queue} --state {state}")
    with app.running("top small") as top:
        top.expect("small")
    app.run(f"show mails {tables.OLD_MAIL}")
    app.run(f"result mails {tables.OLD_MAIL}")
    app.run("show tasks 17")


def web_ui(app):
    delayed = {"ids": [app.enqueue("mails", "x", "--delay 1h")]}
    with app.running(f"ui --listen 127.0.0.1:{free_port()}", "ui") as ui:
        url, token = ui.expect(r"(http://\S+/)#token=(\S+)\s").groups()
        for path in ("queues", "schedules", "processes", "outbox?name=events",
                     f"job?queue=mails&id={tables.OLD_MAIL}",
                     f"row?queue=mails&id={tables.OLD_MAIL}"):
            app.request(f"{url}api/{path}", token)
        for queue in "mails", "small", "tasks":
            job = 17 if queue == "tasks" else tables.OLD_MAIL
            for path in ("keys?", "jobs?", f"jobs?id={job}",
                         "jobs?error=refused", "jobs?key=key17",
                         "jobs?until=2020-01-01T00:00:00Z",
                         "jobs?until=7h&state=processed",
                         *(f"{view}?state={state}" for state in STATES
                           for view in ("rows", "jobs"))):
                if queue != "tasks" or "error" not in path:
                    app.request(f"{url}api/{path}&deep=1&queue={queue}", token)
        for path in "actors", "failures":
            app.request(f"{url}api/{path}?queue=mails", token)
        for action in "retry", "cancel":
            app.request(f"{url}api/{action}?queue=mails", token, delayed)


def search(app):
    """Each scan begins where the last one ended."""
    for queue in "mails", "tasks":
        app.run(f"cancel {queue} --state ready --until now --dry-run")


def manage(app):
    for queue in "mails", "small", "tasks":
        job = app.enqueue(queue, "x", "--delay 1h")
        app.run(f"cancel {queue} {job}")
        for command in ("pause", "resume", "release", "redrive --dry-run",
                        "redrive", "prune --dead --older-than 1d",
                        "prune --older-than 1d --dry-run"):
            app.run(f"{command} {queue}")
    app.run("redrive --dry-run notes")
    app.run("enqueue small --payload x --count 130 --key bulk")
    app.run("cancel small --key bulk")
    app.run("move mails --to small --state delayed")
    app.run("move small --to mails")


def prune(app):
    old = app.database.time(-2 * tables.DAY)

    def add_old_jobs(queue):
        tables.insert(app.database, "inbox_jobs", 50, queue=f"'{queue}'",
                      status="'done'", finished_at=old,
                      run_id=app.database.concat("'run'", "n"))
        return app.value("SELECT max(id) FROM inbox_jobs")
    for queue in "mails", "small":
        add_old_jobs(queue)
        app.run(f"prune {queue} --older-than 1d")
    app.run("prune tasks --older-than 1d")
    last = add_old_jobs("flows")
    with app.running("serve flows"):
        app.wait_until(lambda: not app.database.sql(
            f"SELECT 1 FROM inbox_jobs WHERE id = {last}"))


FEATURES = [enqueue, serve, workflows, shared_writes, outbox, inspect, web_ui,
            search, manage, prune]
