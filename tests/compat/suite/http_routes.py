"""Observes the routes of `inboxctl ui` and `inboxctl serve --monitor`."""

import http.client
import json

from . import facts
from .process import free_port, wait_until

TOKEN = "a-token-for-the-tests"


def request(port, method, path, body=None, token=None):
    """Returns the facts of the response; none if nothing listens yet."""
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=60)
    try:
        connection.request(method, path, body, {
            "Content-Type": "application/json",
            **({"Authorization": f"Bearer {token}"} if token else {})})
        response = connection.getresponse()
        text = response.read().decode()
    except ConnectionError:
        return set()
    finally:
        connection.close()
    kind = response.getheader("Content-Type", "").partition(";")[0]
    content = (facts.of_json(json.loads(text)) if kind == "application/json"
               else facts.of_metrics(text))
    if kind:
        content.add(f"type {kind}")
    return {f"status {response.status}"} | content


def wait_for(port, path, fact, token=None):
    wait_until(f"{fact} of {path}",
               lambda: fact in request(port, "GET", path, token=token))


def wait_for_counts(port):
    """The page counts finished jobs later than waiting ones."""
    for state in ("ready", "dead", "processed"):
        wait_for(port, "/api/queues", f".queues[].now.{state} number", TOKEN)


def observe_page(system):
    port = free_port()
    with system.start("ui", "--listen", f"127.0.0.1:{port}", "mails",
                      INBOXCTL_TOKEN=TOKEN):
        wait_for_counts(port)
        for path in ("/", "/api/queues", "/api/rows?queue=mails&state=ready",
                     "/api/rows?queue=mails&state=dead",
                     "/api/rows?queue=other&state=ready",
                     "/api/row?queue=mails&id=3"):
            yield f"GET {path}", request(port, "GET", path, token=TOKEN)
        path, body = "/api/redrive?queue=mails", '{"ids": ["99"]}'
        yield f"POST {path} without a token", request(port, "POST", path, body)
        yield f"POST {path}", request(port, "POST", path, body, TOKEN)


def with_aside_number(system, line):
    if "$ASIDE" not in line:
        return line
    return line.replace("$ASIDE", *system.database.sql(
        "SELECT max(ordinal) FROM inbox_messages WHERE run_id LIKE 'aside:%'"))


def observe_requests(system, lines, awaited_facts):
    """Each line has a method, a path and perhaps a body."""
    port = free_port()
    with system.start("ui", "--listen", f"127.0.0.1:{port}",
                      INBOXCTL_TOKEN=TOKEN):
        wait_for_counts(port)
        for fact in awaited_facts:
            wait_for(port, "/api/queues", fact, TOKEN)
        for line in lines:
            words = with_aside_number(system, line).split()
            yield line, request(port, *words, token=TOKEN)


def observe_transports(system):
    for command, metric in (("relay", "inbox_relay_available gauge"),
                            ("ingest", "inbox_ingest_failing gauge")):
        port = free_port()
        with system.start(command, "--monitor", f"127.0.0.1:{port}"):
            wait_for(port, "/health/ready", "status 200")
            wait_for(port, "/metrics", metric)
            yield f"GET /metrics of {command}", request(port, "GET", "/metrics")


def observe_actors(system):
    """Only a C++ service has the metrics of actors' messages."""
    port = free_port()
    with system.start_program("monitor", PORT=str(port)):
        wait_for(port, "/metrics", "inbox_actor_messages_total counter")
        return "GET /metrics of actors", request(port, "GET", "/metrics")


def observe_monitor(system):
    port = free_port()
    with system.start("serve", "--monitor", f"127.0.0.1:{port}", "mails",
                      "reports"):
        wait_for(port, "/health/ready", "status 200")
        for path in ("/metrics", "/health/live", "/health/ready"):
            yield f"GET {path}", request(port, "GET", path)
