"""An HTTP server for `url = "..."`. A job's payload says how to answer.

Usage: endpoint.py PORT. It appends to the file "events", as scripted_worker.py
does. A payload is "work", "hang", "hangup", "break", "stall", "queue", or
"STATUS [RETRY_AFTER [BODY]]".
"""

import http.server
import json
import os
import sys
import threading
import time

ONLY_WORKER = threading.Lock()


def record(kind, detail):
    with open("events", "a") as events:
        events.write(f"\f{kind} {detail}\n")


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_POST(self):
        payload = self.rfile.read(int(self.headers["content-length"])).decode()
        record("request", json.dumps({
            "port": self.client_address[1], "path": self.path, "body": payload,
            **{name.lower(): text for name, text in self.headers.items()}}))
        record("job", self.headers["inbox-id"])
        if payload == "hang":
            threading.Event().wait()
        elif payload == "hangup":
            self.close_connection = True
        elif payload in ("break", "stall"):  # after the status
            self.wfile.write(b"HTTP/1.1 200 \r\ncontent-length: 9\r\n\r\nhalf")
            self.close_connection = True
            time.sleep(600 if payload == "stall" else 0)
        elif payload == "queue":  # for the only worker
            with ONLY_WORKER:
                time.sleep(0.05)
            self.answer("200")
        elif payload == "work":
            time.sleep(0.01)
            self.answer("200")
        else:
            self.answer(*payload.split(" ", 2))

    def answer(self, status, retry_after="-", body=""):
        self.send_response(int(status))
        self.send_header("location", "/elsewhere")
        if retry_after != "-":
            self.send_header("retry-after", retry_after)
        self.send_header("content-length", str(len(body.encode())))
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_):
        pass


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 64

    def handle_error(self, *_):
        pass  # the tests kill its clients


server = Server(("127.0.0.1", int(sys.argv[1])), Handler)
record("listening", f"{os.getpid()} {server.server_port}")
server.serve_forever()
