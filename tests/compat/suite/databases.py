"""Scratch databases, used through each database's own command-line client."""

import contextlib
import os
import re
import secrets
from urllib.parse import parse_qs, unquote, urlsplit

from .process import run


class NoServer(Exception):
    pass


def server_url(variable):
    if variable not in os.environ:
        raise NoServer(f"{variable} names no server")
    return os.environ[variable]


def with_database(url, name):
    return urlsplit(url)._replace(path="/" + name).geturl()


class Sqlite:
    def __init__(self, name, folder):
        self.file = folder / f"{name}.db"
        self.file.touch()
        self.url = f"sqlite:{self.file}"

    def sql(self, text):
        return run(["sqlite3", "-bail", "-cmd", ".timeout 10000", self.file],
                   input=text).stdout.splitlines()

    def dump(self):
        return "\n".join(self.sql(".dump")) + "\n"

    def drop(self):
        self.file.unlink()


class Postgres:
    def __init__(self, name, _folder):
        self.name = name
        self.server = server_url("INBOX_TEST_POSTGRES_URL")
        self.url = with_database(self.server, name)
        self.sql(f"CREATE DATABASE {name}", self.server)

    def sql(self, text, url=None):
        return run(["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", url or self.url],
                   input=text).stdout.splitlines()

    def dump(self):
        text = run(["pg_dump", "--no-owner", "--no-privileges", self.url],
                   env={**os.environ, "PGTZ": "UTC"}).stdout
        # Older servers and clients do not know these settings and commands.
        return re.sub(r"(?m)^(--.*|SET (?!client_enc).*|\\(un)?restrict .*|)\n",
                      "", text)

    def drop(self):
        self.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity "
                 f"WHERE datname = '{self.name}'; DROP DATABASE {self.name}",
                 self.server)


class Mysql:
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

    def sql(self, text):
        return run(["mariadb", *self.login, "--batch", "--skip-column-names",
                    self.name], input=text).stdout.splitlines()

    def dump(self):
        # Strict mode refuses the dump's values for generated columns.
        return "SET sql_mode = '';\n" + run(
            ["mariadb-dump", *self.login, "--compact", "--hex-blob",
             "--skip-extended-insert", self.name]).stdout

    def drop(self):
        self.sql(f"DROP DATABASE {self.name}")


KINDS = {"sqlite": Sqlite, "postgres": Postgres, "mysql": Mysql}


@contextlib.contextmanager
def scratch(kind, folder):
    database = KINDS[kind]("compat_" + secrets.token_hex(6), folder)
    try:
        yield database
    finally:
        database.drop()
