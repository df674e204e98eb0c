"""Relays to a stream with three replicas, and ingests from it.

INBOX_TEST_NATS_SERVER names another nats-server than Debian's.
"""

import os
import subprocess
import sys
import unittest

from project import HERE, Project, free_port

SERVER = os.environ.get("INBOX_TEST_NATS_SERVER", "/usr/sbin/nats-server")
REQUEST = HERE.parent.parent / "support" / "brokers" / "nats_request.py"


class NatsCluster(unittest.TestCase):
    def setUp(self):
        self.project = self.enterContext(Project())
        ports = set()
        while len(ports) < 6:
            ports.add(free_port())
        self.ports = list(ports)
        self.nodes = [self.start_node(number) for number in range(3)]
        url = "nats://" + ",".join(f"127.0.0.1:{p}" for p in self.ports[:3])
        self.project.configure(
            f'[outbox.orders]\nurl = "{url}"\ntimeout = "3s"',
            f'[ingest.orders]\nfrom = "{url}"\nqueue = "q"\ntimeout = "3s"')

    def start_node(self, number):
        routes = [f"nats://127.0.0.1:{port}" for port in self.ports[3:]]
        node = subprocess.Popen(
            [SERVER, "-a", "127.0.0.1", "-p", str(self.ports[number]),
             "-n", f"n{number}", "-js", "-sd", f"n{number}", "-l", "nats.log",
             "--cluster_name", "test", "--cluster", routes[number],
             "--routes", ",".join(routes)], cwd=self.project.folder)
        self.project.callback(node.wait)
        self.project.callback(node.kill)
        return node

    def create_stream(self, members=""):
        body = ('{"name":"S","subjects":["orders"],"num_replicas":3'
                + members + "}")
        self.project.wait_until(lambda: b'"leader"' in subprocess.run(
            [sys.executable, REQUEST, str(self.ports[0]),
             "$JS.API.STREAM.CREATE.S", body],
            capture_output=True, check=False).stdout)

    def record(self, numbers):
        with self.project.database:
            self.project.database.executemany(
                "INSERT INTO inbox_outbox (name, payload) VALUES ('orders', ?)",
                [(str(number),) for number in numbers])

    def expect_jobs(self, count):
        self.project.wait_until(lambda: len(self.project.jobs("id")) >= count)

    def test_full_stream_leaves_its_records_in_the_outbox(self):
        self.create_stream(',"max_msgs":2,"discard":"new"')
        self.record(range(5))
        relay = self.project.start("relay")
        waiting = "SELECT count(*), min(attempts) FROM inbox_outbox"
        self.project.wait_until(lambda: (
            self.project.database.execute(waiting).fetchone()[1] or 0) >= 3)
        relay.stop()
        self.assertEqual(
            self.project.database.execute(waiting).fetchone()[0], 3)

    def test_each_record_becomes_one_job_although_a_node_dies(self):
        self.create_stream()
        self.project.start("relay")
        self.project.start("ingest")
        self.record(range(200))
        self.expect_jobs(1)
        self.nodes[0].kill()
        self.record(range(200, 400))
        self.expect_jobs(400)
        self.assertEqual(
            sorted(int(payload) for payload, in self.project.jobs("payload")),
            list(range(400)))


if __name__ == "__main__":
    unittest.main()
