"""Runs a scenario on the real library, and records what its users saw."""

import json
import os
import subprocess
import time
from dataclasses import dataclass, field

HOUR = 3_600_000
CROWD = 300
# Seconds, after which work counts as stalled.
PATIENCE = int(os.environ.get("MODEL_PATIENCE", "20"))
RECONNECT = 1  # seconds, for which a pool may refuse after a lost connection


@dataclass
class History:
    """Times are the test clock's, in microseconds."""

    sends: list = field(default_factory=list)  # each with its report
    commands: list = field(default_factory=list)  # of the operator
    rows: list = field(default_factory=list)  # of the journal, in order
    calls: list = field(default_factory=list)  # also those that did not commit
    jobs: dict = field(default_factory=dict)  # that have ended, by message id
    quiet_times: list = field(default_factory=list)  # when all had run
    stalls: list = field(default_factory=list)
    starved: list = field(default_factory=list)  # new actors in a crowd
    # At the end:
    set_aside: set = field(default_factory=set)
    actors: dict = field(default_factory=dict)
    dead_letters: list = field(default_factory=list)
    end: int = 0


class Driver:
    """The process that has the library."""

    def __init__(self, program, database):
        self.database = database
        self.process = subprocess.Popen(
            [program, database], stdin=subprocess.PIPE,
            stdout=subprocess.PIPE, text=True)

    def call(self, command):
        print(json.dumps(command), file=self.process.stdin, flush=True)
        line = self.process.stdout.readline()
        if not line:
            raise RuntimeError(f"the driver has ended at {command}")
        return json.loads(line)

    def close(self):
        self.process.stdin.close()
        self.process.wait()


def name_of(stored):
    """What the journal calls a message that was set aside."""
    (name, body), = (item for item in stored.items() if item[0] != "inbox.from")
    if name == "inbox.failed":
        return "failed", name_of(body["value"])[1]
    if name == "inbox.reply":
        return "reply", body["call"]
    script = json.loads(body.get("message", body)["script"])
    return "answer" if name == "answer" else "run", script["id"]


def quoted(text):
    return "'" + text.replace("'", "''") + "'"


class Run:
    def __init__(self, driver, mistake=None):
        self.driver = driver
        self.history = History()
        self.services = []
        self.is_paused = False
        self.has_transaction = False
        self.journal_ids = set()
        self.ticks = 0  # of earlier crowds
        self.reconnected = 0  # after a stall, which cuts its connection
        driver.call({"do": "open"})
        self.call("start", version=0)
        if mistake:
            self.call(**mistake)

    def call(self, do, **arguments):
        report = self.driver.call({"do": do, **arguments})
        self.history.calls += report.pop("calls")
        return report

    def sql(self, text, **arguments):
        return self.call("sql", text=text, **arguments)["rows"]

    def observe(self):
        """Notes what has been committed by now."""
        journal = self.call("sql", text="SELECT id, entry FROM journal "
                                        "ORDER BY id")
        for number, entry in journal["rows"]:
            if number not in self.journal_ids:
                self.journal_ids.add(number)
                self.history.rows.append({**json.loads(entry),
                                          "seen": journal["ended"]})
        jobs = self.call("sql", text="SELECT id, payload, status, result FROM "
                         "inbox_jobs WHERE queue IN ('tasks', 'workflows') AND "
                         "finished_at IS NOT NULL")
        for number, payload, status, result in jobs["rows"]:
            script = json.loads(payload)
            same = self.history.jobs.setdefault(
                script.get("message", script)["id"], {})
            same.setdefault(number, {"status": status, "result": result,
                                     "seen": jobs["ended"]})

    def wait_until(self, is_done, what):
        deadline = time.monotonic() + PATIENCE
        while not self.history.stalls and not is_done():
            if time.monotonic() > deadline:
                self.history.stalls.append(what)
            time.sleep(0.004)

    def wait_for_queues(self, queues):
        names = ", ".join(map(quoted, queues))
        self.wait_until(lambda: not self.sql(
            f"SELECT 1 FROM inbox_jobs WHERE queue IN ({names}) AND (status = "
            "'running' OR (status = 'pending' AND run_at <= $soon)) LIMIT 1"),
            f"work is left in {names}")

    def is_served(self):
        return bool(self.services) and not self.is_paused

    def op_settle(self):
        routes = any(service["routes"] for service in self.services)
        self.wait_for_queues(["tasks", "workflows"]
                             + ["machines"] * self.is_served()
                             + ["inbox.signals"] * routes)
        self.observe()
        if self.is_served() and not self.sql(
                "SELECT 1 FROM inbox_jobs WHERE queue = 'machines' AND "
                "finished_at IS NULL AND (run_at <= $soon OR last_error LIKE "
                "'waits for other code%')"):
            self.history.quiet_times.append(self.call("set")["ended"])

    def op_serve(self, services):
        for service in self.services:
            self.call("stop", version=service["version"])
        for service in services:
            started = self.call("start", **service)
            assert "error" not in started, started
        self.services = services

    def op_advance(self, by):
        self.op_settle()
        self.call("set", advance=by)
        self.op_settle()

    def op_outage(self, on):
        self.op_settle()
        self.call("set", outage=on)

    def insert(self, messages, key=None):
        """The manual's INSERT, on a database that has the test's time."""
        def row(message):
            unique_key = "machines/" + message["to"]
            request = {"queue": "machines", "key": unique_key, "topic": "call",
                       "start": {}, "message_key": key, "value": {
                           message.get("name", "run"):
                           {"script": json.dumps(message)}}}
            return (f"('inbox.signals', {quoted(unique_key)}, "
                    f"{quoted(json.dumps(request))}, $now, $now)")
        report = self.call("sql", text="INSERT INTO inbox_jobs (queue, "
                           "partition_key, payload, run_at, created_at) VALUES "
                           + ", ".join(map(row, messages)))
        return {**report, "value": "stored"}

    def enqueue(self, queue, payload):
        report = self.call("enqueue", queue=queue, payload=payload)
        self.wait_for_queues([queue])
        return {**report, "ended": self.call("set")["ended"]}

    def send(self, way, message, key, delay):
        version = self.services[-1]["version"] if self.services else 0
        arguments = {"message": message, "key": key or "", "version": version}
        if way == "insert":
            return self.insert([message], key)
        if way == "job":
            return self.enqueue("tasks", message)
        if way in ("step", "workflow"):
            return self.enqueue("workflows", {
                "message": message, **({"delay": delay} if delay else {})})
        if not way.startswith("ask_"):
            return self.call("send", way=way, **arguments)
        may_wait = self.is_served() and "name" not in message
        return self.call("ask", way=way[4:], **arguments,
                         delay=delay or (150 if may_wait else 5))

    def op_send(self, way, message, key=None, delay=None, stalls=False):
        if not self.services:
            way = way.replace("service", "admin")
        if stalls:
            message = {**message, "mark": f"stalls{message['id']}"}
            self.call("set", stall=message["mark"])
        follows_cut = time.monotonic() < self.reconnected
        report = self.send(way, message, key, delay)
        self.history.sends.append({**report, "way": way, "message": message,
                                   "key": key, "delay": delay,
                                   "follows_cut": follows_cut})
        if stalls and any(service["routes"] for service in self.services):
            self.wait_until(lambda: self.sql(
                "SELECT 1 FROM inbox_jobs WHERE (last_error IS NOT NULL OR "
                f"result IS NOT NULL) AND payload LIKE '%{message['mark']}%'"),
                "an INSERT is not delivered")
        if stalls:
            self.call("set", stall="")
            self.reconnected = time.monotonic() + RECONNECT

    def op_backlog(self, messages):
        report = self.insert(messages)
        self.history.sends += [
            {**report, "way": "insert", "message": message, "key": None,
             "batch": messages[0]["id"]} for message in messages]

    def op_begin(self, isolation, is_early=True):
        level = [f"SET TRANSACTION ISOLATION LEVEL {isolation}"] * bool(
            isolation)
        database = self.driver.database
        if self.has_transaction or (database == "sqlite" and is_early):
            return  # An old snapshot of SQLite cannot write.
        self.call("begin", statements={
            "sqlite": ["BEGIN IMMEDIATE"], "postgres": level,
            "mariadb": level + ["START TRANSACTION"]}[database])
        self.has_transaction = True

    def op_transaction(self, sends, isolation, commits):
        self.op_begin(isolation, is_early=False)
        first = len(self.history.sends)
        for sent in sends:
            self.op_send(sent["way"], sent["message"], sent.get("key"))
            if "error" in self.history.sends[-1]:
                commits = False
                break
        end = self.call("end", commits=commits)
        self.has_transaction = False
        for sent in self.history.sends[first:]:
            sent.update(ended=end["ended"], batch=sends[0]["message"]["id"],
                        rolled_back=not commits or "error" in end)

    def op_locked(self, actor, ops):
        ids = self.sql("SELECT id FROM inbox_jobs WHERE finished_at IS NULL "
                       f"AND unique_key = {quoted('machines/' + actor)}")
        locks = ids and self.driver.database != "sqlite"
        if locks:
            self.sql("BEGIN", locks=True)
            self.sql(f"SELECT 1 FROM inbox_jobs WHERE id = {ids[0][0]} "
                     "FOR UPDATE", locks=True)
        for operation in ops:
            self.perform(operation)
        if locks:
            self.sql("COMMIT", locks=True)

    def look(self):
        report = self.call("look")
        return set(map(name_of, report["set_aside"])), report["actors"]

    def command(self, do, command, actor=None):
        self.op_settle()
        before = self.look()[0]
        report = self.call(do, command=command, actor=actor or "")
        after = self.look()[0]
        self.history.commands.append({
            **report, "command": command, "actor": actor,
            "added": after - before, "removed": before - after})

    def op_operate(self, command, actor):
        self.command("operate", command, actor)
        if command in ("pause", "resume"):
            self.is_paused = command == "pause"
        if command == "pause":
            # A service notices it late, and the clock must not pass a lease.
            self.op_serve(self.services)

    def op_repair(self, command):
        """Without a service, the list shows what the command has done."""
        services = self.services
        self.op_settle()
        self.op_serve([])
        self.command("repair", command)
        self.op_serve(services)

    def op_crowd(self, actor):
        """More ticks are due than a worker can handle, and an actor starts."""
        if self.is_paused:
            return
        services = self.services
        self.op_serve([{"version": 2, "routes": True}])

        def tell_crowd(*steps):
            self.insert([{"id": 0, "to": f"crowd {number}", "steps": steps,
                          "end": "busy"} for number in range(CROWD)])
        tell_crowd({"do": "repeat", "name": "busy", "delay": 1,
                    "message": {"end": "busy", "takes": 10}})
        self.wait_until(lambda: self.call("set")["busy_ticks"] > self.ticks
                        + 2 * CROWD, "the crowd does not tick")
        self.op_send("ask_admin", {"id": -self.ticks - 1, "to": actor},
                     delay=PATIENCE * 1000)
        if "error" in self.history.sends[-1]:
            self.history.starved.append(actor)
        tell_crowd({"do": "cancel", "name": "busy"}, {"do": "erase"})
        self.op_settle()
        self.ticks = self.call("set")["busy_ticks"]
        self.op_serve(services)

    def perform(self, operation):
        arguments = dict(operation)
        getattr(self, "op_" + arguments.pop("op"))(**arguments)
        self.observe()

    def finish(self):
        """Lets everything run, and asks for each request key's answer."""
        history = self.history
        if self.has_transaction:
            self.call("end", commits=False)
        self.op_outage(False)
        self.op_operate("resume", "")
        self.op_serve([{"version": 2, "routes": True}])
        for _ in range(5):
            self.op_advance(HOUR)
        erased = {command["actor"] for command in history.commands
                  if command["command"] in ("erase", "cancel")}
        keyed = {sent["key"]: sent["message"] for sent in history.sends
                 if sent["key"] and not sent.get("rolled_back")
                 and sent["message"]["to"] not in erased}
        for key, message in keyed.items():
            self.op_send("ask_service", message, key, delay=PATIENCE * 1000)
            history.sends[-1]["is_last"] = True
        self.op_settle()
        history.set_aside, history.actors = self.look()
        history.dead_letters = [json.loads(row[0]) for row in self.sql(
            "SELECT payload FROM inbox_jobs WHERE status = 'failed'")]
        history.end = self.call("set")["ended"]
        if self.sql("SELECT 1 FROM inbox_messages AS mail, inbox_jobs AS job "
                    "WHERE job.run_id = mail.run_id AND topic = 'call' AND "
                    "finished_at IS NULL"):
            history.stalls.append("mail stays unread")
        return history


def run(driver, scenario, mistake=None):
    current = Run(driver, mistake)
    for operation in scenario:
        current.perform(operation)
    return current.finish()
