"""A directory with a SQLite job table, and the inboxctl processes that use it.

The environment variable INBOXCTL names the program under test.
"""

import contextlib
import os
import pathlib
import random
import re
import socket
import sqlite3
import subprocess
import sys
import tempfile
import time

HERE = pathlib.Path(__file__).resolve().parent
INBOXCTL = os.path.abspath(os.environ["INBOXCTL"])
WORKER = [sys.executable, "-S", str(HERE / "scripted_worker.py")]
LONG_RUNNING = ["--long-running", "--exec", *WORKER]
PATIENCE = 60  # seconds; only a failing test waits that long


def wait_until(condition, describe=lambda: ""):
    start = time.monotonic()
    while not (value := condition()):
        waited = time.monotonic() - start
        assert waited < PATIENCE, f"timed out\n{describe()}"
        time.sleep(min(max(waited / 8, 0.005), 0.05))
    return value


def free_port():
    """A port that no outgoing connection can take while its server restarts."""
    while True:
        with socket.socket() as probe, contextlib.suppress(OSError):
            port = random.SystemRandom().randrange(5000, 10000)
            probe.bind(("127.0.0.1", port))
            return port


def is_running(pid):
    try:
        stat = pathlib.Path(f"/proc/{pid}/stat").read_text()
    except OSError:
        return False
    return stat.rpartition(") ")[2][0] != "Z"


class Process(subprocess.Popen):
    """inboxctl, with its output in a file."""

    def __init__(self, folder, arguments, environment, program=INBOXCTL):
        with tempfile.NamedTemporaryFile(dir=folder, delete=False) as output:
            self.output = pathlib.Path(output.name)
            super().__init__([program, *arguments], cwd=folder,
                             env={**os.environ, **environment},
                             stdin=subprocess.DEVNULL, stdout=output,
                             stderr=output)

    def log(self):
        return self.output.read_text(errors="replace")

    def expect(self, pattern):
        return wait_until(lambda: re.search(pattern, self.log()), self.log)

    def finish(self, code=0):
        wait_until(lambda: self.poll() is not None, self.log)
        assert self.returncode == code, f"{self.returncode}\n{self.log()}"
        return self.log()

    def stop(self):
        self.terminate()
        return self.finish()


class Project(contextlib.ExitStack):
    """Jobs go to the queue "q" of the standard table."""

    def __init__(self):
        super().__init__()
        self.folder = pathlib.Path(
            self.enter_context(tempfile.TemporaryDirectory()))
        self.processes = []
        self.run("init", "sqlite:jobs.db")
        self.database = sqlite3.connect(self.folder / "jobs.db",
                                        timeout=PATIENCE)
        self.callback(self.database.close)
        self.configure()

    def configure(self, *lines):
        (self.folder / "inboxctl.toml").write_text("\n".join([
            '[database]\nurl = "sqlite:jobs.db"',
            '[standard_table]\npoll_interval = "50ms"', *lines, ""]))

    def start(self, *arguments, **environment):
        process = Process(self.folder, arguments, environment)
        self.callback(process.wait)
        self.callback(process.kill)
        self.processes.append(process)
        return process

    def run(self, *arguments, code=0, **environment):
        return self.start(*arguments, **environment).finish(code)

    def start_service(self, *options, port=0, **environment):
        """Returns a service that lets nodes join, and its address."""
        service = self.start("serve", "q", "--nodes", str(port), *options,
                             **environment)
        return service, service.expect(r"can join at (\S+)\n")[1]

    def start_endpoint(self, port=None):
        """Returns a process that runs endpoint.py, and its port."""
        server = subprocess.Popen(
            [sys.executable, "-S", HERE / "endpoint.py",
             str(port or free_port())], cwd=self.folder)
        self.callback(server.wait)
        self.callback(server.kill)
        ports = self.wait_until(lambda: [
            event.split()[1] for event in self.events("listening")
            if event.startswith(f"{server.pid} ")])
        return server, ports[0]

    def enqueue(self, *payloads):
        with self.database:
            self.database.executemany(
                "INSERT INTO inbox_jobs (queue, payload) VALUES ('q', ?)",
                [(payload,) for payload in payloads])

    def jobs(self, columns, where="1"):
        return self.database.execute(
            f"SELECT {columns} FROM inbox_jobs WHERE {where} ORDER BY id"
        ).fetchall()

    def wait_until(self, condition):
        return wait_until(condition, lambda: "\n".join(
            process.log() for process in self.processes[-3:]))

    def wait_for_jobs(self):
        self.wait_until(lambda: not self.jobs("id", "finished_at IS NULL"))

    def events(self, kind):
        """The details of each event of that kind that a worker recorded."""
        file = self.folder / "events"
        lines = file.read_text().split("\n")[:-1] if file.exists() else []
        # A kill can cut a write short, so a form feed marks where each begins.
        whole = (line.rpartition("\f")[2] for line in lines)
        return [line.partition(" ")[2] for line in whole
                if line.startswith(kind + " ")]
