"""Test cases that each have an empty database, and run inboxctl on it."""

import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest
import urllib.parse
import uuid

from project import Process, wait_until
from sql_clients import PythonClient

MANUAL = pathlib.Path(__file__).resolve().parents[3] / "config/site"
STANDARD = "[standard_table]"
FAIR = "fair_by_key = true"


def described(table="jobs", queue="q"):
    return (f"[queue.{queue}]\ntable = {json.dumps(table)}\n"
            'columns = { id = "id", partition_key = "tenant", '
            'retry_after = "due", locked_until = "lease", payload = "body" }')


def execute(client, text):
    """Returns the first column of the result."""
    cursor = client.connection.cursor()
    cursor.execute(text)
    return [row[0] for row in cursor] if cursor.description else []


class Database(unittest.TestCase):
    settings = ""

    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        self.name = "migrate_" + uuid.uuid4().hex
        self.url = self.create_database()
        self.options = self.options_of(self.url)
        self.client = self.connect()

    def create_database(self):
        if not (url := os.environ.get(self.variable)):
            self.assertNotIn("CI", os.environ.keys(), self.variable)
            self.skipTest(f"SKIPPED: {self.variable} is not set")
        self.options = self.options_of(url)
        server = self.connect()
        execute(server, f"CREATE DATABASE {self.name}")
        self.addCleanup(self.drop_database, server)
        return urllib.parse.urlsplit(url)._replace(path=self.name).geturl()

    def drop_database(self, server):
        execute(server, f"DROP DATABASE {self.name}")

    def connect(self, *statements):
        client = PythonClient(self.kind, self.options)
        self.addCleanup(client.close)
        for text in statements:
            execute(client, text)
        return client

    def sql(self, *statements):
        return [execute(self.client, text) for text in statements][-1]

    def create_jobs(self, table="jobs", key="varchar(50)", options=""):
        self.sql(f"CREATE TABLE {table} (id integer PRIMARY KEY, "
                 f"tenant {key}, due {self.time}, lease {self.time}, "
                 f"body text) {options}")

    def configure(self, *lines):
        (self.folder / "inboxctl.toml").write_text("\n".join(
            [f'[database]\nurl = "{self.url}"', self.settings, *lines, ""]))

    def start(self, *arguments):
        process = Process(self.folder, arguments, {})
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def migrate(self, *lines, code=0):
        if lines:
            self.configure(*lines)
        return self.start("migrate").finish(code)

    def become_new_user(self):
        """Makes inboxctl connect without privileges. Returns the account."""
        user = self.name[:30]
        file = self.folder / "inboxctl.toml"
        file.write_text(re.sub("//[^/]*@", f"//{user}:secret@",
                               file.read_text(), count=1))
        return self.create_user(user)

    def findings(self, *checks):
        objects = []
        doctor = self.start("--json", "--log-level", "error", "doctor")
        doctor.wait()
        self.assertRegex(doctor.log(), "^{")
        json.loads(doctor.log(), object_hook=objects.append)
        return [found for found in objects if found.get("check") in checks]

    def index_fixes(self):
        """The SQL that the doctor advises for missing indexes."""
        fixes = [found.get("fix", "")
                 for found in self.findings("index", "key index")]
        self.assertTrue(fixes)
        return [text for fix in fixes for text in fix.split(";") if text]

    def check_complete(self):
        self.assertEqual(self.index_fixes(), [])
        self.assertNotIn("index", self.migrate())


class Sqlite(Database):
    kind, time = "SQLite", "text"

    def create_database(self):
        return "sqlite:jobs.db"

    def options_of(self, url):
        return {"file": self.folder / "jobs.db"}


class Mysql(Database):
    kind, time, variable = "MySQL", "datetime(6)", "INBOX_TEST_MYSQL_URL"

    def create_user(self, user):
        host, = self.sql("SELECT SUBSTRING_INDEX(USER(), '@', -1)")
        account = f"{user}@'{host}'"
        self.sql(f"CREATE USER {account} IDENTIFIED BY 'secret'")
        self.addCleanup(self.sql, f"DROP USER {account}")
        return account

    def options_of(self, url):
        parts = urllib.parse.urlsplit(url)
        query = dict(urllib.parse.parse_qsl(parts.query))
        return {"host": parts.hostname, "port": parts.port,
                "user": parts.username, "password": parts.password or "",
                "database": parts.path[1:], "unix_socket": query.get("socket")}


class Postgres(Database):
    kind, time, variable = "Postgres", "timestamptz", "INBOX_TEST_POSTGRES_URL"
    BUILD = ("FROM pg_stat_activity WHERE datname = current_database() AND "
             "query LIKE 'CREATE INDEX%' AND wait_event_type = 'Lock'")

    def options_of(self, url):
        return {"url": url}

    def drop_database(self, server):
        execute(server, "SELECT pg_terminate_backend(pid) FROM "
                f"pg_stat_activity WHERE datname = '{self.name}'")
        super().drop_database(server)

    def create_user(self, user):
        self.sql(f"CREATE USER {user} PASSWORD 'secret'")
        self.addCleanup(self.sql, f"DROP OWNED BY {user}; DROP USER {user}")
        return user

    def invalid_indexes(self):
        return self.sql("SELECT indexrelid::regclass::text FROM pg_index "
                        "WHERE NOT indisvalid")

    def check_complete(self):
        self.assertEqual(self.invalid_indexes(), [])
        super().check_complete()

    def start_report(self):
        """Returns a client with a snapshot, which each build waits for."""
        return self.connect("BEGIN ISOLATION LEVEL REPEATABLE READ",
                            "SELECT 1")

    def check_build_outlasts(self, seconds):
        self.configure(STANDARD, FAIR, "[queue.q]")
        report = self.start_report()
        migration = self.start("migrate")
        wait_until(lambda: migration.poll() is not None or self.sql(
            f"SELECT pg_sleep(0.1); SELECT 1 {self.BUILD} "
            f"AND now() - query_start > '{seconds} s'"))
        execute(report, "COMMIT")
        migration.finish()
        self.check_complete()

    def use_pooler(self, size):
        """Sends inboxctl through a PgBouncer in transaction mode."""
        server = self.client.connection.info
        self.folder.chmod(0o777)
        (self.folder / "pooler.ini").write_text(
            f"[databases]\n* = host={server.host} port={server.port} "
            f"user={server.user}\n[pgbouncer]\nauth_type = any\n"
            f"unix_socket_dir = {self.folder}\npool_mode = transaction\n"
            f"default_pool_size = {size}\nserver_round_robin = 1\n")
        pooler = subprocess.Popen(
            [shutil.which("pgbouncer") or "/usr/sbin/pgbouncer", "-q",
             self.folder / "pooler.ini"],
            user="postgres" if os.geteuid() == 0 else None)
        self.addCleanup(pooler.wait)
        self.addCleanup(pooler.kill)
        wait_until((self.folder / ".s.PGSQL.6432").exists)
        self.url = f"postgres://any@/{self.name}?host={self.folder}&port=6432"
        self.settings = "prepared_statements = false"
