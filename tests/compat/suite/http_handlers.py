"""Observes the requests that an HTTP handler and a webhook receive."""

import base64
import contextlib
import hmac
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

from .workers import effects

KEY = b"a key that signs the tests' jobs"
SECRET = "whsec_" + base64.b64encode(KEY).decode()
STATUSES = [200, 422, 429, 500]
# The values of the other headers vary.
FIXED = ("content-type", "inbox-queue", "inbox-attempt", "inbox-key", "lang",
         "x-message-topic", "x-message-key", "ce-source", "ce-type")


def facts_of(headers, body):
    signed = f"{headers['webhook-id']}.{headers['webhook-timestamp']}.".encode()
    signature = base64.b64encode(hmac.digest(KEY, signed + body, "sha256"))
    is_signed = headers["webhook-signature"] == f"v1,{signature.decode()}"
    return {"signature " + ("valid" if is_signed else "invalid")} | {
        f"{name}: {headers[name]}" if name in FIXED else name
        for name in map(str.lower, headers)
        if name in FIXED
        or name.startswith(("inbox-", "webhook-", "x-", "ce-"))}


@contextlib.contextmanager
def endpoint(found):
    """Yields a URL that responds with the status in the request's body."""
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = self.rfile.read(int(self.headers["Content-Length"]))
            found.update(facts_of(self.headers, body))
            self.send_response_only(int(body))
            self.send_header("Retry-After", "3600")
            self.end_headers()
            self.wfile.write(b"given")

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.02]).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/"
        finally:
            server.shutdown()


def observe(system):
    handler, webhook = set(), set()
    with endpoint(handler) as url:
        posting = system.with_config("posting.toml")
        posting.config.write_text(
            system.config.read_text()
            + f'[queue.invoices]\nurl = "{url}"\nsecrets = ["{SECRET}"]\n')
        posting.enqueue("invoices", "\n".join(map(str, STATUSES)).encode(),
                        "--lines", "--key", "Zoë", "--header", "lang=en")
        posting.serve("invoices")
    yield "the request to an HTTP handler", handler
    for status, found in zip(STATUSES, effects(system, "invoices")):
        yield f"an HTTP handler responds with {status}", found
    with endpoint(webhook) as url:
        system.database.sql("INSERT INTO inbox_outbox (name, partition_key, "
                            "payload) VALUES ('shipments', 'ada', '200')")
        system.inboxctl("relay", "--until-empty", "--to",
                        f"{url}#secret={SECRET}")
    yield "the request to a webhook", webhook
