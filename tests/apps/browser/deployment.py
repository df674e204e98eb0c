"""A folder with a SQLite file, and the inboxctl processes that use it."""

import contextlib
import json
import sqlite3
import subprocess

STANDARD = """
[database]
url = "sqlite:jobs.db"
wal = true
[standard_table]
poll_interval = "50ms"
"""


class Deployment:
    def __init__(self, inboxctl, folder):
        self.inboxctl = inboxctl
        self.folder = folder
        self.processes = []
        self.configure("")
        self.run("migrate")

    def configure(self, sections):
        (self.folder / "inboxctl.toml").write_text(STANDARD + sections)

    def run(self, *words):
        return subprocess.run([self.inboxctl, *words], cwd=self.folder,
                              check=True, text=True,
                              stdout=subprocess.PIPE).stdout

    def start(self, *words):
        self.processes.append(subprocess.Popen(
            [self.inboxctl, "--log-level", "error", *words], cwd=self.folder,
            text=True, stdout=subprocess.PIPE))
        return self.processes[-1]

    def serve(self, queue, script):
        program = self.folder / f"{queue}.sh"
        program.write_text(f"#!/bin/sh\n{script}\n")
        program.chmod(0o755)
        self.start("serve", queue, "--exec", program)

    def start_ui(self, *words):
        """Returns the page's URL, which ends with its token."""
        ui = self.start("ui", "--listen", "0", *words)
        return ui.stdout.readline().split()[1]

    def connect(self):
        return contextlib.closing(sqlite3.connect(
            self.folder / "jobs.db", isolation_level=None, timeout=60))

    def sql(self, statement, *values):
        """Returns the first column of the result."""
        with self.connect() as database:
            return [row[0] for row in database.execute(statement, values)]

    def create_tables(self, *names):
        with self.connect() as database:
            database.executescript(self.run("ddl", *names))

    def add(self, count=1, **columns):
        """Adds jobs to the standard table; by default, to the queue mail."""
        columns = {"queue": "mail", "payload": "{}"} | columns
        self.sql(
            "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n "
            f"WHERE i < {count}) INSERT INTO inbox_jobs ({', '.join(columns)}) "
            f"SELECT {', '.join('?' * len(columns))} FROM n", *columns.values())

    def add_actor(self, key, *messages):
        """Adds a typed actor to the queue bank, as its first turn leaves it."""
        self.add(queue="bank", run_id=key, unique_key=f"bank/{key}",
                 priority=-1, payload='{"cents":500}',
                 run_at="2099-01-01 00:00:00")
        self.add_step(key, "mailbox", "mailbox", "done", "call")
        self.add_step(key, "message", "next", "waiting", '["call",0,true]')
        for message in messages:
            self.run("message", "bank", f"bank/{key}", "call", message,
                     "--by-key")

    def add_step(self, *columns):
        self.sql("INSERT INTO inbox_steps (run_id, kind, name, state, result, "
                 "position, started_at) VALUES (?, ?, ?, ?, ?, 0, 1)", *columns)

    def report_actors(self, **activity):
        """Writes a lasting heartbeat of a process that serves bank."""
        queue = {"table": "inbox_jobs", "group": "bank", "nodes": [],
                 "actors": activity}
        self.sql("INSERT INTO inbox_processes (id, seen_at, status) "
                 "VALUES ('p', 4000000000000000, ?)",
                 json.dumps({"host": "web", "pid": 7, "version": "1",
                             "started_at": 1, "schedules": [],
                             "queues": [queue]}))

    def stop(self):
        for process in self.processes:
            process.terminate()
            process.communicate()
