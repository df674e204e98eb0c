"""Tests inboxctl ingest with the messages of other producers."""

import json
import socket
import subprocess
import unittest
from urllib.parse import urlsplit

from project import HERE, Project

BROKERS = HERE.parent.parent / "support" / "brokers"


class Ingest(unittest.TestCase):
    def setUp(self):
        self.project = self.enterContext(Project())

    def broker(self, name, verb, *arguments):
        return subprocess.run(
            [BROKERS / f"{name}.sh", verb, self.project.folder / name,
             *arguments], check=True, stdout=subprocess.PIPE,
            text=True).stdout.strip()

    def start_broker(self, name):
        (self.project.folder / name).mkdir()
        self.addCleanup(self.broker, name, "stop")
        return self.broker(name, "start")

    def configure(self, **sections):
        """Each section has a URL, a topic and a queue."""
        self.project.configure(*(
            f'[ingest.{name}]\nfrom = "{url}"\ntopic = "{topic}"\n'
            f'queue = "{queue}"'
            for name, (url, topic, queue) in sections.items()))

    def expect_jobs(self, count):
        self.project.wait_until(lambda: len(self.project.jobs("id")) >= count)

    def publish_to_nats(self, url, messages):
        """Each message has a subject, header lines and a body."""
        address = urlsplit(url)
        with socket.create_connection((address.hostname, address.port)) as nats:
            nats.sendall(b'CONNECT {"verbose":false,"headers":true}\r\n')
            for subject, lines, body in messages:
                head = f"NATS/1.0\r\n{lines}\r\n\r\n"
                nats.sendall(f"HPUB {subject} {len(head)} {len(head + body)}"
                             f"\r\n{head}{body}\r\n".encode())
            nats.sendall(b"PING\r\n")
            self.assertIn(b"PONG\r\n", iter(nats.makefile("rb")))

    def test_equal_entries_of_two_redis_databases_are_two_jobs(self):
        url = self.start_broker("redis")
        for number in (1, 2):
            subprocess.run(["redis-cli", "-u", f"{url}/{number}", "XADD",
                            "orders", "1-1", "payload", "same"],
                           check=True, capture_output=True)
        self.configure(a=(f"{url}/1", "orders", "q"),
                       b=(f"{url}/2", "orders", "q"))
        self.project.start("ingest")
        self.expect_jobs(2)

    def test_a_recreated_redis_stream_is_read_from_its_start(self):
        self.configure(a=(self.start_broker("redis"), "orders", "q"))
        self.project.start("ingest")
        for number in (1, 2):
            self.broker("redis", "cli", "XADD", "orders", "1-1",
                        "payload", str(number))
            self.expect_jobs(number)
            self.broker("redis", "cli", "DEL", "orders")

    def test_two_queues_may_not_share_a_group(self):
        url = "nats://127.0.0.1:1"
        self.configure(a=(url, "orders", "q"), b=(url, "orders", "r"))
        self.assertIn("[ingest.a] reads the same topic",
                      self.project.run("ddl", code=2))

    def test_a_nats_message_may_look_like_a_notice_of_the_server(self):
        url = self.start_broker("nats")
        self.broker("nats", "topic", "orders")
        statuses = ["shipped", "404", "408"]
        self.publish_to_nats(
            url, [("orders", f"Status: {each}", "") for each in statuses])
        self.configure(a=(url, "orders", "q"))
        self.project.start("ingest")
        self.expect_jobs(3)
        self.assertEqual([json.loads(headers)["Status"]
                          for headers, in self.project.jobs("headers")],
                         statuses)

    def test_a_nats_consumer_of_another_subject_is_not_read(self):
        url = self.start_broker("nats")
        self.broker("nats", "topic", "shop.>")
        self.publish_to_nats(url, [("shop.a.b", "n: 1", "first")])
        self.configure(a=(url, "shop.a.b", "q"), b=(url, "shop.a_b", "r"))
        self.project.start("ingest", "a")
        self.expect_jobs(1)
        self.project.start("ingest", "b").expect(
            "reads the subject shop.a.b; choose another group")


if __name__ == "__main__":
    unittest.main()
