"""The databases and the broker, started by the scripts in tests/support."""

import contextlib
import itertools
import os
import shutil
import signal
import subprocess
import threading
import time
from pathlib import Path

SUPPORT = Path(__file__).resolve().parents[3] / "support"
DISK = Path(os.environ["INBOX_TEST_DISK"])
PORTS = itertools.count(2000)  # below those that the scripts choose


class Failure(Exception):
    """The run cannot go on."""


def pause(seconds):
    threading.Event().wait(seconds)


def wait_until(what, condition, seconds=120):
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise Failure(f"timed out waiting for {what}")
        pause(0.1)


def run(*command, **options):
    result = subprocess.run(list(map(str, command)), capture_output=True,
                            text=True, timeout=120, check=False, **options)
    if result.returncode != 0:
        raise Failure(f"{command} exited with {result.returncode}:\n"
                      f"{result.stdout}{result.stderr}")
    return result.stdout


def shell(support, script):
    """Returns the words of the last line that the script prints."""
    output = run("bash", "-ec", f"source say.sh; source {support}; {script}",
                 cwd=SUPPORT)
    return "".join(output.splitlines()[-1:]).split()


def save_server_logs():
    for number, log in enumerate(sorted(DISK.glob("**/log"))):
        shutil.copyfile(log, f"server-{number}.log")


def save_server_files():
    """The copy is as consistent as the files after a crash."""
    subprocess.run(["cp", "-r", "--sparse=always", DISK, "disk"], check=False,
                   stderr=subprocess.DEVNULL)


def free_port():
    return next(PORTS)


def lock_running_jobs(shared_lock, now):
    running = ("SELECT id FROM inbox_jobs WHERE status = 'running' "
               f"AND {now} < {{deadline}} LIMIT 10")
    return (f"{running} FOR UPDATE SKIP LOCKED; INSERT INTO job_notes "
            f"{running} OFFSET 10 {shared_lock} SKIP LOCKED;")


INTO_TAKEN_KEY = ("INTO inbox_jobs (queue, payload, unique_key) "
                  "VALUES ('unique', 'never committed', '0')")


class Database:
    forms = ("row_lock", "advisory")
    settings = ""
    ports = ()
    begin_snapshot = ("START TRANSACTION WITH CONSISTENT SNAPSHOT;"
                      "SELECT count(*) FROM offers;")

    def sql(self, text):
        lines = run(*self.client(), input=text).splitlines()
        return [line.split("\t") for line in lines]

    @contextlib.contextmanager
    def transaction(self, text):
        """Keeps a transaction open, unless another fault ends it."""
        with subprocess.Popen(self.client(), stdin=subprocess.PIPE,
                              stdout=subprocess.DEVNULL,
                              stderr=subprocess.DEVNULL) as client:
            def send(statements):
                with contextlib.suppress(BrokenPipeError):
                    os.write(client.stdin.fileno(), f"{statements}\n".encode())

            send(text)
            yield send

    def recover(self):
        """A full disk can stop a server, also a moment after it has ended."""
        def is_back():
            with contextlib.suppress(Failure):
                return self.revive()
            return False

        wait_until("the database", is_back)

    def revive(self):
        """Starts the servers that are down. Returns whether all are ready."""
        return True

    def find_damage(self):
        """Returns what the server's own check reports about its tables."""
        return []


class Sqlite(Database):
    forms = ("advisory",)
    settings = "wal = true"
    faults = ()
    begin_snapshot = "BEGIN; SELECT count(*) FROM offers;"
    begin_locking, lock_rows, lock_key = "BEGIN IMMEDIATE;", "", ""

    def __init__(self):
        self.file = DISK / "jobs.db"
        self.sql("PRAGMA journal_mode = WAL")

    def url(self, _ports):
        return f"sqlite:{self.file}"

    def client(self):
        return ["sqlite3", "-bail", "-tabs", "-cmd", ".timeout 60000",
                self.file]

    def find_damage(self):
        return [line for line, in self.sql("PRAGMA integrity_check(5)")
                if line != "ok"]


class Mariadb(Database):
    faults = ("crash",)
    begin_locking = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; BEGIN;"
    lock_rows = lock_running_jobs("LOCK IN SHARE MODE", "unix_timestamp()")
    lock_key = f"INSERT IGNORE {INTO_TAKEN_KEY};"
    # Busy writers would starve a READ lock.
    lock_table = "LOCK TABLES inbox_jobs WRITE WAIT 3;"

    def __init__(self):
        self.folder, port = shell("mariadb.sh", (
            "start_mariadb --innodb-flush-log-at-trx-commit=1 "
            "--innodb-log-file-size=96M; "
            "echo $mariadb_directory $mariadb_port"))
        self.ports = [int(port)]

    def url(self, ports):
        return f"mysql://inbox@127.0.0.1:{ports[0]}/inbox"

    def client(self):
        return ["mariadb", "--no-defaults", "--skip-ssl", "--batch",
                "--skip-column-names", f"--socket={self.folder}/socket",
                "--user=inbox", "inbox"]

    def reserve_space(self):
        """Keeps the tables from growing their files while the disk is full.

        MariaDB 10.11 can then abort, and in rare cases damages an index.
        """
        self.sql("SET GLOBAL innodb_file_per_table = OFF;"
                 "CREATE TABLE filler SELECT repeat('x', 200) AS x "
                 "FROM seq_1_to_80000; DROP TABLE filler;")

    def find_damage(self):
        tables = ", ".join(name for name, in self.sql("SHOW TABLES"))
        return [f"{table}: {text}" for table, _, _, text
                in self.sql(f"CHECK TABLE {tables}") if text != "OK"]

    def server(self):
        """The server's process in /proc."""
        with contextlib.suppress(FileNotFoundError):
            return Path("/proc", Path(self.folder, "pid").read_text().strip())
        return Path("/proc/none")

    def crash(self):
        server = self.server()
        os.kill(int(server.name), signal.SIGKILL)
        wait_until("MariaDB to end", lambda: not server.exists())
        self.recover()

    def revive(self):
        if not self.server().exists():
            shell("mariadb.sh", f"mariadb_directory={self.folder}; "
                  f"mariadb_port={self.ports[0]}; run_mariadb")
        return self.sql("SELECT 1") == [["1"]]


class Postgres(Database):
    """A primary and its synchronous standby. Clients know both."""

    settings = "listen_notify = true"
    faults = ("crash", "promote")
    begin_snapshot = ("BEGIN ISOLATION LEVEL REPEATABLE READ;"
                      "SELECT count(*) FROM offers;")
    begin_locking = "BEGIN;"
    lock_rows = lock_running_jobs(
        "FOR KEY SHARE", "extract(epoch FROM statement_timestamp())")
    lock_key = f"INSERT {INTO_TAKEN_KEY} ON CONFLICT DO NOTHING;"
    lock_table = "BEGIN; LOCK TABLE inbox_jobs IN SHARE MODE;"

    def __init__(self):
        folder, url = shell("postgres.sh", (
            "start_postgres synchronous_commit=on max_connections=200 "
            "wal_keep_size=256MB max_wal_size=256MB log_min_messages=warning "
            "wal_retrieve_retry_interval=200ms; "
            "echo $postgres_directory $INBOX_TEST_POSTGRES_URL"))
        self.ports = [int(url.rpartition("=")[2]), free_port()]
        self.primary, self.standby = self.ports
        self.folders = {self.primary: folder, self.standby: folder + "/other"}
        self.sql("ALTER SYSTEM SET synchronous_standby_names = '*';"
                 "SELECT pg_reload_conf()")
        self.clone()

    def url(self, ports):
        hosts = ",".join(f"127.0.0.1:{port}" for port in ports)
        return (f"postgres://inbox@{hosts}/inbox"
                "?target_session_attrs=read-write&connect_timeout=2")

    def client(self):
        return ["psql", "-XqAt", "-F\t", "-v", "ON_ERROR_STOP=1",
                f"postgres://inbox@127.0.0.1:{self.primary}/inbox"]

    def on(self, port, script):
        shell("postgres.sh",
              f"postgres_directory={self.folders[port]}; {script}")

    def clone(self):
        self.on(self.standby, (
            "rm -rf $postgres_directory/data; "
            "as_postgres $(postgres_bin)/pg_basebackup -R --no-sync -c fast "
            f"-h 127.0.0.1 -p {self.primary} -U inbox "
            "-D $postgres_directory/data"))
        self.recover()

    def revive(self):
        for port in self.ports:
            self.on(port, "control_postgres status || "
                    f"control_postgres -o '-p {port}' start")
        return self.sql("SELECT state, sync_state FROM pg_stat_replication"
                        ) == [["streaming", "sync"]]

    def crash(self):
        self.on(self.primary, "control_postgres -m immediate stop")
        self.recover()

    def promote(self):
        self.on(self.primary, "control_postgres -m immediate stop")
        self.on(self.standby, "control_postgres promote")
        self.primary, self.standby = self.standby, self.primary
        self.clone()


DATABASES = {"postgres": Postgres, "mariadb": Mariadb, "sqlite": Sqlite}


class Broker:
    """Redis Streams, with an append-only file."""

    def __init__(self, folder):
        self.folder = folder
        self.port = int(self.control("start").rpartition(":")[2])

    def control(self, verb):
        return run(SUPPORT / "brokers/redis.sh", verb, self.folder)
