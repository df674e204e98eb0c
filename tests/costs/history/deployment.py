"""A configuration, and the processes that use it."""

import contextlib
import json
import os
import subprocess
import sys
import urllib.request

from project import INBOXCTL, PATIENCE, Process, wait_until

LEASE = 'locked_until = "locked_until"'
CONFIGURATION = """
[database]
url = "{database.url}"
{database.settings}
[standard_table]
{worker}
max_attempts = 1
[queue.mails]
{mails}
[queue.flows]
[queue.notes]
[queue.small]
[queue.tasks]
table = "described"
{worker}
max_attempts = 1
dead_letter = "tasks.dead"
{tasks}
[queue.tasks.columns]
id = "id"
group = "queue"
partition_key = "customer"
retry_after = "due"
attempt = "attempt"
processed_at = "done_at"
payload = "payload"
generated = ["id"]
{lease}
[schedule.nightly]
at = "@daily"
queue = "small"
[outbox.events]
url = "{broker}"
[ingest.events]
from = "{broker}"
queue = "received"
"""


class Deployment:
    def __init__(self, database, folder):
        self.database, self.folder = database, folder
        self.costs = []  # pairs of an action and a Cost
        self.background = None
        self.serial = 0

    def configure(self, mails="", tasks="", lease=LEASE):
        command = [sys.executable, "-S", sys.path[0] + "/worker.py"]
        (self.folder / "inboxctl.toml").write_text(CONFIGURATION.format(
            database=self.database, mails=mails, tasks=tasks, lease=lease,
            broker=os.environ["INBOX_TEST_REDIS_URL"],
            worker=f'exec = {json.dumps(command)}\nlong_running = true\n'
                   'workers = 4\npoll_interval = "100ms"'))

    def new_key(self):
        self.serial += 1
        return f"new{self.serial}"

    def measure(self, action):
        costs = [(action, cost) for cost in self.database.costs()]
        assert costs, f"no statement of `{action}` was measured"
        self.costs += costs

    def output(self, command, *more, codes=(0,)):
        done = subprocess.run(
            [INBOXCTL, *command.split(), *more], cwd=self.folder, text=True,
            env=os.environ | self.database.environment, timeout=5 * PATIENCE,
            stdin=subprocess.DEVNULL, capture_output=True)
        assert done.returncode in codes, done
        return done.stdout

    def run(self, command, *more, **options):
        output = self.output(command, *more, **options)
        if not self.background:
            self.measure(command)
        return output

    def enqueue(self, queue, payload, options=""):
        command = f"--json enqueue {queue} {options} --payload"
        return json.loads(self.run(command, payload))["ids"][0]

    @contextlib.contextmanager
    def running(self, command, action="", program=INBOXCTL):
        """All statements until the process has stopped count for one action."""
        self.background = process = Process(
            self.folder, command.split(), self.database.environment, program)
        try:
            yield process
            process.stop()
        finally:
            process.kill()
            self.background = None
        self.measure(action or command)

    def run_program(self, program, arguments, action):
        process = Process(self.folder, arguments.split(),
                          self.database.environment, program)
        try:
            process.finish()
        finally:
            process.kill()
        self.measure(action)

    def value(self, query):
        return self.database.sql(query)[0][0]

    def wait_until(self, condition):
        return wait_until(condition, self.background.log)

    def wait_for_job(self, job, condition):
        self.wait_until(lambda: self.database.sql(
            f"SELECT 1 FROM inbox_jobs WHERE id = {job} AND {condition}"))

    def request(self, url, token="", body=None):
        message = urllib.request.Request(
            url, None if body is None else json.dumps(body).encode(),
            {"Authorization": f"Bearer {token}"})
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))

        def is_measured():
            try:
                with direct.open(message, timeout=PATIENCE):
                    return True
            except urllib.error.HTTPError as error:
                # On a busy machine, the page's deadline may end a statement.
                # Only Postgres does not log what such a statement has read.
                assert error.code == 503, f"{url}: {error.read()}"
                return self.database.name != "postgres"
        self.wait_until(is_measured)
