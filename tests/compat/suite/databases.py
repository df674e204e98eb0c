"""Scratch databases, used through each database's own command-line client."""

import contextlib
import os
import re
import secrets
import subprocess
from urllib.parse import parse_qs, unquote, urlsplit

from .process import Failure, run

END = "end of the rows"


class NoServer(Exception):
    pass


def server_url(variable):
    if variable not in os.environ:
        raise NoServer(f"{variable} names no server")
    return os.environ[variable]


def with_database(url, name):
    return urlsplit(url)._replace(path="/" + name).geturl()


class Database:
    """Keeps one client running, because a test sends hundreds of queries."""

    def __init__(self, *command):
        self.command = command
        self.client = subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
            stderr=subprocess.PIPE, encoding="utf-8", errors="surrogateescape")

    def sql(self, text):
        """Returns the rows. The client exits after an error."""
        print(f"{text.rstrip().rstrip(';')};\nSELECT '{END}';",
              file=self.client.stdin, flush=True)
        rows = []
        for line in self.client.stdout:
            if line == END + "\n":
                return rows
            rows.append(line.removesuffix("\n"))
        raise Failure(f"{text}\n{self.client.stderr.read()}")

    def load(self, dump):
        """A dump changes its connection's settings, so it gets its own."""
        run(self.command, input=dump)

    def close(self):
        with self.client:
            self.client.kill()


class Sqlite(Database):
    def __init__(self, name, folder):
        self.file = folder / f"{name}.db"
        self.file.touch()
        self.url = f"sqlite:{self.file}"
        super().__init__("sqlite3", "-bail", "-cmd", ".timeout 10000", "-cmd",
                         "PRAGMA synchronous = OFF", self.file)

    def dump(self):
        return run(self.command, input=".dump").stdout

    def drop(self):
        self.file.unlink()


class Postgres(Database):
    PSQL = ("psql", "-XqAt", "-v", "ON_ERROR_STOP=1")

    def __init__(self, name, _folder):
        self.name = name
        self.server = server_url("INBOX_TEST_POSTGRES_URL")
        self.url = with_database(self.server, name)
        run([*self.PSQL, self.server], input=f"CREATE DATABASE {name}")
        super().__init__(*self.PSQL, self.url)

    def dump(self):
        text = run(["pg_dump", "--no-owner", "--no-privileges", self.url],
                   env={**os.environ, "PGTZ": "UTC"}).stdout
        # Older servers and clients do not know these settings and commands.
        return re.sub(r"(?m)^(--.*|SET (?!client_enc).*|\\(un)?restrict .*|)\n",
                      "", text)

    def drop(self):
        run([*self.PSQL, self.server], input=(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity "
            f"WHERE datname = '{self.name}'; DROP DATABASE {self.name}"))


class Mysql(Database):
    def __init__(self, name, _folder):
        self.name = name
        self.url = with_database(server_url("INBOX_TEST_MYSQL_URL"), name)
        parts = urlsplit(self.url)
        socket = parse_qs(parts.query).get("socket")
        self.login = [
            "--no-defaults", "--default-character-set=utf8mb4",
            f"--user={unquote(parts.username)}",
            f"--password={unquote(parts.password or '')}",
            *([f"--socket={socket[0]}"] if socket else
              [f"--host={parts.hostname}", f"--port={parts.port or 3306}"])]
        run(["mariadb", *self.login], input=f"CREATE DATABASE {name}")
        super().__init__("mariadb", *self.login, "--batch", "--unbuffered",
                         "--skip-column-names", name)

    def dump(self):
        # Strict mode refuses the dump's values for generated columns.
        return "SET sql_mode = '';\n" + run(
            ["mariadb-dump", *self.login, "--compact", "--hex-blob",
             "--skip-extended-insert", self.name]).stdout

    def drop(self):
        run(self.command, input=f"DROP DATABASE {self.name}")


KINDS = {"sqlite": Sqlite, "postgres": Postgres, "mysql": Mysql}


@contextlib.contextmanager
def scratch(kind, folder):
    database = KINDS[kind]("compat_" + secrets.token_hex(6), folder)
    try:
        yield database
    finally:
        database.close()
        database.drop()
