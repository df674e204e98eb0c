"""A scratch Redis. Stored ids name their stream, so tests cannot share one."""

import contextlib
import json

from .process import background, free_port, run, wait_until


class Redis:
    def __init__(self, port):
        self.url = f"redis://127.0.0.1:{port}"

    def call(self, *words, check=True):
        return run(["redis-cli", "-u", self.url, "--json", *words],
                   check=check).stdout

    def add(self, stream, message_id):
        self.call("XADD", stream, "*", "x-message-id", message_id,
                  "payload", message_id)

    def entries(self, stream):
        """Returns the fields of each entry, oldest first."""
        return [dict(zip(fields[::2], fields[1::2])) for _, fields
                in json.loads(self.call("XRANGE", stream, "-", "+"))]


@contextlib.contextmanager
def scratch(folder):
    port = free_port()
    with background(["redis-server", "--bind", "127.0.0.1", "--port", port,
                     "--save", "", "--logfile", "redis.log"], cwd=folder):
        redis = Redis(port)
        wait_until("Redis", lambda: "PONG" in redis.call("PING", check=False))
        yield redis
