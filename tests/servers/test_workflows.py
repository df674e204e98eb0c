"""Children, workflows, sagas and durable actors, with the demo programs."""

import json
import os

from fixture import ServerTest
from servers import IS_POOLED

SERVICE = "worker producer workflows migrator"
POOLER = ["--pooler"] if IS_POOLED else []


class Workflows(ServerTest):
    def setUp(self):
        super().setUp()
        self.migrate()

    def entries(self, queue):
        return [entry.strip('"') for entry in self.jobs("payload", queue)]

    def test_a_job_runs_after_its_children(self):
        self.start("worker workflows", "serve part total")
        self.ctl("debouncer workflows", "enqueue part --lines --then total "
                 "--then-payload sum --wait", stdin="one\ntwo\n")
        self.stop()
        parent, = self.jobs("id", "total")
        results = self.ctl("worker workflows",
                           f"result total {parent} --children")
        self.assertRegex(results, "(?s)one.*two")

    def test_a_workflow_has_steps_children_signals_and_time_outs(self):
        self.ctl("producer", 'enqueue orders --payload {"parcels":["lamp"]} '
                 "--count 2")
        approved, late = self.jobs("id", "orders")
        self.ctl("signaller", f"signal orders {approved} approved")
        self.assert_no_errors(self.run_program(
            os.environ["ORDER_WORKFLOW"], self.url(SERVICE), "0", *POOLER))
        self.assertCountEqual(self.entries("ledger"), [
            f"charge {approved}", f"charge {late}", f"refund {late}"])
        self.assertIn("label for lamp; shipped",
                      self.ctl(SERVICE, f"result orders {approved}"))
        self.assertIn("refund", self.ctl(SERVICE, f"show orders {late}"))
        self.ctl("operator workflows messenger",
                 "prune orders --older-than 0s")
        self.assertEqual(self.sql("SELECT count(*) FROM inbox_steps"), [0])

    def test_durable_actors_receive_restart_and_compensate(self):
        for customer, event in (("ada", '{"item":"lamp"}'),
                                ("ada", '{"item":"desk"}'),
                                ("ada", '{"card":"good"}'),
                                ("eve", '{"item":"pen"}')):
            self.ctl("producer signaller messenger",
                     f"message carts {customer} events {event} --by-key "
                     f'--start {{"customer":"{customer}","items":[]}}')
        self.sql("INSERT INTO inbox_jobs (queue, partition_key, payload) "
                 "VALUES ('inbox.signals', 'bob', %s)", json.dumps({
                     "queue": "carts", "key": "bob", "topic": "events",
                     "value": {"card": "empty"},
                     "start": {"customer": "bob", "items": ["bed"]}}))
        self.start_program(os.environ["SHOPPING_CART"],
                           self.url(SERVICE + " messenger"), *POOLER)
        self.wait_for_queues("inbox.signals", "carts")
        self.stop()
        self.assertCountEqual(self.entries("stock"), [
            "ada reserved lamp desk", "ada sold lamp desk", "bob reserved bed",
            "bob released bed", "eve abandoned pen"])
