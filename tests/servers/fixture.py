"""A new database for each test, and users with the manual's privileges."""

import itertools
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from servers import IS_POOLED, IS_POSTGRES, SERVER, execute, wait_until

HERE = Path(__file__).resolve().parent
MANUAL = (HERE / "../../config/site/privileges.md").read_text()
WORKER = (f'exec = ["/usr/bin/python3", "-S", "{HERE}/worker.py"]\n'
          'long_running = true\npoll_interval = "200ms"\nworkers = 4\n')
NUMBERS = itertools.count()


def grants_of(role):
    grants = re.findall(rf"^GRANT (.*) TO {role};$", MANUAL, re.MULTILINE)
    assert grants, f"the manual has no grants for {role}"
    if IS_POSTGRES:
        return grants
    return [grant.replace(", SELECT (id)", "") for grant in grants]


class ServerTest(unittest.TestCase):
    """`roles` is "owner", or the manual's roles with spaces between them."""

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.name = f"Shop{next(NUMBERS)}"
        SERVER.add_database(self.name)
        if IS_POOLED:
            self.addCleanup(SERVER.release, self.name)
        self.connection = SERVER.connect(self.name)
        self.addCleanup(self.connection.close)
        self.users = {"owner": "owner"}
        self.log = self.enterContext(open(self.folder / "log", "a"))
        self.services = []

    def sql(self, statement, *values):
        return execute(self.connection, statement, *values)

    def sql_as_owner(self, statement):
        self.sql(f"SET ROLE owner; {statement}; RESET ROLE" if IS_POSTGRES
                 else statement)

    def jobs(self, column, queue):
        return self.sql(f"SELECT {column} FROM inbox_jobs WHERE queue = %s "
                        "ORDER BY id", queue)

    def user(self, roles):
        if roles not in self.users:
            user = self.users[roles] = f"user{next(NUMBERS)}"
            SERVER.add_user(user)
            for role in roles.split():
                for grant in grants_of(role):
                    self.sql(f"GRANT {grant} TO {user}")
        return self.users[roles]

    def url(self, roles):
        return SERVER.url(self.user(roles), self.name)

    def configure(self, text):
        pooled = "prepared_statements = false\n" if IS_POOLED else ""
        (self.folder / "inboxctl.toml").write_text(
            f'[database]\nurl = "{self.url("owner")}"\n{pooled}{text}\n')

    def migrate(self, text=""):
        self.configure(f"[standard_table]\n{WORKER}{text}")
        self.ctl("owner", "migrate")

    def run_program(self, *command, exits=(0,), stdin=""):
        done = subprocess.run(
            command, cwd=self.folder, input=stdin, text=True, timeout=120,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False,
            env={**os.environ, "INBOX_DATABASE_URL": self.url("owner")})
        self.assertIn(done.returncode, exits, f"{command}:\n{done.stdout}")
        return done.stdout

    def command(self, roles, line):
        return os.environ["INBOXCTL"], "--db", self.url(roles), *line.split()

    def ctl(self, roles, line, **options):
        return self.run_program(*self.command(roles, line), **options)

    def init(self, line="", **options):
        return self.run_program(os.environ["INBOXCTL"], "init",
                                self.url("owner"), *line.split(), **options)

    def start_program(self, *command):
        service = self.enterContext(subprocess.Popen(
            command, cwd=self.folder, stdout=self.log, stderr=self.log))
        self.addCleanup(service.kill)
        self.services.append(service)

    def start(self, roles, line):
        self.start_program(*self.command(roles, line))

    def lines(self, name):
        file = self.folder / name
        return file.read_text().splitlines() if file.exists() else []

    def assert_no_errors(self, text):
        self.assertNotRegex(text, "(?i)denied|sqlstate|syntax|sweep|not exist")

    def wait(self, condition):
        def holds():
            log = "\n".join(self.lines("log"))
            self.assert_no_errors(log)
            for service in self.services:
                self.assertIsNone(service.poll(), log)
            return condition()

        wait_until(holds, lambda: self.lines("log"))

    def wait_for_queues(self, *queues):
        for queue in queues:
            self.wait(lambda: None not in self.jobs("finished_at", queue))

    def stop(self):
        while self.services:
            service = self.services.pop()
            service.terminate()
            self.assertEqual(service.wait(120), 0, self.lines("log"))
        self.assert_no_errors("\n".join(self.lines("log")))
