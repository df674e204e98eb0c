#!/usr/bin/env python3
"""Uses the web UI's dialogs and its groups of failures in Chromium.

    dialog_test.py INBOXCTL [UNITTEST_ARGUMENT...]
"""

import json
import os
import shutil
import sys
import tempfile
import unittest
from pathlib import Path


class DialogTest(unittest.TestCase):
    def setUp(self):
        self.site = Deployment(INBOXCTL, Path(tempfile.mkdtemp(dir=WORK)))
        self.addCleanup(self.site.stop)
        browser.emulate(390)

    def tearDown(self):
        errors, browser.errors = browser.errors, []
        self.assertEqual(errors, [])
        self.assertEqual(browser.evaluate("document.images.length"), 0)
        overflow = browser.each("dialog", "e.scrollWidth - e.clientWidth")
        self.assertFalse(any(overflow))

    def open(self, fragment, *words):
        browser.open(f"{self.site.start_ui(*words)}&{fragment}")

    def set_aside(self, key, error):
        self.site.add_actor(key, '{"lookup":1}')
        self.site.run("mail", "bank", key, "--by-key", "--set-aside", "1",
                      "--reason", error)

    def add_ask(self, name, state, reply=None):
        signal = f"inbox.reply:{len(name)} from stock/lamp"
        self.site.add_step("r", "step", name, "done", json.dumps(signal))
        self.site.add_step("r", "signal", signal, state, reply)

    def test_a_message_has_its_name_as_its_title(self):
        self.site.add_actor("ada", '{"<img src=x>":1}', '{"deposit":1}')
        self.open("queue=bank&actor=ada")
        browser.see("#actor-unread", "deposit")
        self.assertEqual(browser.texts("#actor-unread b"),
                         ["<img src=x>", "deposit"])
        browser.click("#actor-unread .set-aside")
        browser.see("#confirm", 'message "<img src=x>" of ada?')

    def test_an_ask_is_one_step(self):
        self.site.add(run_id="r", run_at="2099-01-01 00:00:00")
        self.add_ask("hold", "done", '{"code":1,"error":"<img> is sold out"}')
        self.add_ask("reserve", "waiting")
        self.site.sql("UPDATE inbox_steps SET position = 1")
        self.open("queue=mail&job=1")
        browser.see(".timeline", "reserve\nask stock/lamp, waiting")
        browser.see(".timeline .error", "<img> is sold out")
        browser.see("#job-state", "for a reply from stock/lamp")
        self.assertCountEqual(browser.texts(".timeline b"), ["hold", "reserve"])
        shown = self.site.run("show", "mail", "1")
        self.assertRegex(shown, r"hold +ask +failed .* is sold out")
        self.assertNotIn("inbox.reply", shown + browser.texts("#job")[0])
        record = json.loads(self.site.run("show", "mail", "1", "--json"))
        self.assertEqual(len(record["workflow_steps"]), 4)

    def test_a_group_resends_only_the_messages_that_it_counts(self):
        for key, error in (("a", "<img> timeout 71"), ("b", "<img> timeout 8"),
                           ("c", "<img> timeout 9 twice")):
            self.set_aside(key, error)
        for length in range(1, 22):
            self.set_aside(f"k{length}", "x" * length)
        self.site.report_actors(rate=0, busiest={}, hanging=[])
        self.open("queue=bank")
        browser.see("#failure-rows tbody tr:first-child", "<img> timeout #\n")
        browser.see("#failure-rest", "Not listed: 3 more of 24 messages")
        browser.click("#failure-rows button")
        browser.see("#confirm", "Resend 2 messages?")
        self.set_aside("late", "<img> timeout 10")
        browser.click("#confirm-yes")
        browser.see("#mail-said", "Resent 2 messages.")
        left = self.site.run("mail", "bank", "--error", "timeout")
        self.assertEqual(left.count("timeout"), 2)

    def test_an_actor_is_erased_after_a_list_of_what_that_deletes(self):
        self.set_aside("2", "down")
        self.site.run("message", "bank", "bank/2", "call", '{"a":1}',
                      "--by-key")
        self.site.add_actor("bob")  # Its job has the id 2.
        self.open("queue=bank&actor=2", "--read-only")
        browser.see("#job-body", "cents")
        self.assertEqual(browser.texts("#job button"), ["Close"])
        self.open("queue=bank&actor=2")
        browser.click("#danger-zone #cancel-job")
        browser.see("#confirm", "Remove 1 actor?")
        browser.click("#confirm-no")
        keys = "SELECT unique_key FROM inbox_jobs ORDER BY id"
        for answer in ("#confirm-no", "#confirm-yes.danger"):
            self.assertEqual(self.site.sql(keys), ["bank/2", "bank/bob"])
            browser.click("#erase-job")
            browser.see("#confirm", "1 unread message\n1 message set aside")
            self.assertTrue(browser.has_focus("#confirm-no"))
            browser.click(answer)
        browser.see("#job-state", "Erased")
        self.assertNotIn("cents", browser.texts("#job")[0])
        self.assertEqual(self.site.sql(keys), ["bank/bob"])
        self.assertEqual(self.site.sql("SELECT body FROM inbox_messages"), [])

    def test_a_handler_that_outlives_its_actor_is_named(self):
        self.site.add_actor("bob")
        self.site.report_actors(rate=0, busiest={}, hanging=[{
            "key": "", "job": "7", "name": "lookup", "number": 1,
            "request_key": "", "running_for": 90 * 10**6}])
        self.open("queue=bank")
        browser.see("#hanging", '"lookup" of an erased actor')

    def test_a_finished_job_can_be_erased_but_not_cancelled(self):
        self.site.add(2, status="done", finished_at="2099-01-01 00:00:00")
        self.open("queue=mail&job=2")
        browser.see("#danger-zone", "for good")
        self.assertEqual(browser.texts("#danger-zone button"), ["Erase"])
        browser.click("#erase-job")
        browser.see("#confirm", "Erase job 2 of mail?")
        browser.click("#confirm-yes")
        browser.see("#job-said", "Erased job 2")
        self.assertEqual(self.site.sql("SELECT id FROM inbox_jobs"), [1])


if __name__ == "__main__":
    sys.dont_write_bytecode = True
    from chromium import Chromium
    from deployment import Deployment

    if not shutil.which("chromium"):
        print("SKIPPED: chromium is not installed")
        sys.exit(1 if os.environ.get("CI") else 0)
    INBOXCTL = Path(sys.argv.pop(1)).resolve()
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as WORK:
        browser = Chromium(Path(WORK) / "profile")
        try:
            unittest.main()
        finally:
            browser.close()
