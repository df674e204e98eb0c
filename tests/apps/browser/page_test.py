#!/usr/bin/env python3
"""Uses the web UI in Chromium as an operator would.

    page_test.py INBOXCTL [UNITTEST_ARGUMENT...]
"""

import json
import os
import shutil
import sys
import tempfile
import unittest
import urllib.request
from pathlib import Path

LATER = {"run_at": "2099-01-01 00:00:00"}
DEAD = {"status": "failed", "finished_at": "2026-01-02 03:04:05"}
SHARING = """
[queue.{0}]
table = "shared_jobs"
max_attempts = 5
dead_letter = "dead"
[queue.{0}.columns]
id = "id"
group = "queue"
attempt = "attempt"
locked_until = "locked_until"
payload = "body"
generated = ["id"]
"""
SCHEDULE_AND_OUTBOX = """
[queue.mail]
[schedule.digest]
at = "0 7 * * *"
queue = "mail"
[outbox.orders]
table = "records"
[outbox.orders.columns]
id = "id"
name = "name"
payload = "payload"
created_at = "created_at"
last_error = "last_error"
generated = ["id"]
"""


class PageTest(unittest.TestCase):
    def setUp(self):
        self.site = Deployment(INBOXCTL, Path(tempfile.mkdtemp(dir=WORK)))
        self.addCleanup(self.site.stop)
        browser.emulate(1280)

    def tearDown(self):
        errors, browser.errors = browser.errors, []
        self.assertEqual(errors, [])

    def open(self, fragment, *words):
        self.url = self.site.start_ui(*words)
        browser.open(f"{self.url}&{fragment}")

    def see_jobs(self, *ids):
        browser.wait(
            lambda: browser.texts("#job-rows .id") == [str(n) for n in ids]
            and not browser.texts("[aria-busy]"), f"the jobs {ids}")

    def confirm(self, button, question):
        browser.click(button)
        browser.see("#confirm", question)
        browser.click("#confirm-yes")

    def fill(self, button, **fields):
        """An empty text only clicks its field."""
        browser.click(button)
        for name, text in fields.items():
            browser.click(f"#confirm [name={name}]")
            browser.each(f"#confirm [name={name}]", "e.select()")
            browser.type(text)
        browser.click("#confirm-yes")

    def search(self, **fields):
        for name, text in fields.items():
            browser.click(f"#search [name={name}]")
            browser.type(text)
        browser.click("#search .primary")

    def statuses(self):
        return self.site.sql("SELECT status FROM inbox_jobs ORDER BY id")

    def assert_fits(self):
        overflow = browser.each("html, dialog", "e.scrollWidth - e.clientWidth")
        self.assertEqual(set(overflow), {0})

    def assert_on_first_screen(self, *selectors):
        for selector in selectors:
            self.assertEqual(browser.each(selector, "scrollY === 0 && "
                             "e.getBoundingClientRect().bottom < innerHeight"),
                             [True], selector)

    def back(self, selector, text):
        browser.evaluate("history.back()")
        # A hidden view keeps its text.
        browser.wait(lambda: any(browser.each(selector, "e.checkVisibility()")),
                     f"a visible {selector}")
        browser.see(selector, text)

    def test_each_view_has_an_address_and_back_returns_to_it(self):
        self.site.add(**DEAD)
        self.open("")
        views = [("#queues [data-key=mail] a", "#states", "All"),
                 ("#job-rows a", "#job-name", "Job 1"),
                 ("#job .title button", "body:not(:has(#job[open]))", "Jobs"),
                 ("#failures-tab", "#dead-title", "Dead letters"),
                 ("#charts-tab", "#charts", "Wait of the oldest")]
        browser.see("#queues", "Not served")
        addresses = []
        for link, place, text in views:
            browser.click(link)
            browser.see(place, text)
            # A dialog leaves the address one frame after it has closed.
            browser.wait(lambda: browser.evaluate(
                "job.open === location.hash.includes('job=')"), "the address")
            addresses.append(browser.evaluate("location.href"))
        for _, place, text in reversed(views[:-1]):
            self.back(place, text)
        self.back("#queues", "mail")
        for address, (_, place, text) in zip(addresses[3:], views[3:]):
            browser.open(address)
            browser.see(place, text)
        # The tab Queues of version 0.4 made such links.
        browser.open(f"{self.url}&view=queues&queue=mail&state=dead")
        browser.see("#states :has(:checked)", "Dead")
        self.see_jobs(1)

    def test_an_outage_leaves_trouble_and_search_on_the_first_screen(self):
        keys = [f"k{number}" for number in range(8)]
        for key in keys:
            self.site.add_actor(key, '{"lookup":1}')
        self.site.run("mail", "bank", "k0", "--by-key", "--set-aside", "1",
                      "--reason", "down")
        self.site.report_actors(rate=0, busiest={}, hanging=[{
            "key": key, "job": str(job), "name": "lookup", "number": 1,
            "request_key": "", "running_for": 90 * 10**6}
            for job, key in enumerate(keys[1:], 2)])
        self.open("")
        browser.see("#queues [data-key=bank] .unread", "7")
        browser.see("#queues [data-key=bank] .aside", "1")
        browser.click("#queues [data-key=bank] a")
        browser.see("#failure-rows", "down")
        for width, height in (1366, 650), (390, 700):
            browser.emulate(width, height=height)
            self.assert_on_first_screen("#hanging > :first-child",
                                        "#actor-prefix", "#tabs")
            self.assert_fits()

    def test_the_slash_key_finds_a_key_or_an_id_in_any_queue(self):
        key = "<img src=x>/&"
        self.site.add_actor(key)
        self.site.add_actor(key + "2")
        self.site.add(unique_key="order-7", payload=key, **DEAD)
        self.open("view=processes")
        browser.see("#process-list", "No process")
        for text, name in ((key, f"Actor {key} of bank"),
                           ("order-7", "Job 3 of mail"),
                           ("2", f"Actor {key}2 of bank")):
            browser.press("/")
            browser.type(text)
            browser.press("Enter")
            browser.see("#job-name", name)
        browser.press("/")
        browser.type("<img")
        browser.see("#found-summary", '2 results for "<img"')
        self.assertEqual(browser.texts("#found a"), [key, key + "2"])
        browser.click("#found a")
        browser.see("#job-name", f"Actor {key} of bank")
        self.back("#found-summary", '2 results for "<img"')
        self.assertEqual(browser.each("#find-text", "e.value"), ["<img"])
        self.assertEqual(browser.evaluate("document.images.length"), 0)

    def test_an_operator_finds_a_failed_job_and_runs_it_again(self):
        self.site.configure("[queue.mail]\nmax_attempts = 1\n")
        self.site.add(3, payload='{"to":"bob"}')
        self.site.add(payload='{"to":"ada","order":9007199254740993}')
        self.site.serve("mail", "grep -q ada && ! [ -e mailbox ] || exit 0\n"
                        "echo 'Mailbox does not exist' >&2; exit 1")
        eventually(lambda: self.statuses() == ["done"] * 3 + ["failed"],
                   self.statuses)
        self.open("")
        browser.see("#queues", "Jobs failing")
        browser.click("#queues a")
        browser.see("#tabs [aria-current=page]", "Failures")
        self.see_jobs(4)
        browser.click("#list-tab")
        browser.click("#states [value=ready]")
        browser.see("#summary", "No job is ready.")
        self.search(error="mailbox DOES not")
        browser.see("#states :has(:checked)", "All")
        self.see_jobs(4)
        browser.click("#job-rows a")
        browser.see("#job-body > :nth-child(2)", '"order": 9007199254740993')
        browser.see(".role-last_error", "Mailbox does not exist")
        (self.site.folder / "mailbox").touch()
        self.confirm("#redrive-job", "Redrive 1 job?")
        browser.see("#job-said", "Returned 1 job to mail.")
        browser.see("#job-state", "Done")
        self.assertEqual(self.statuses(), ["done"] * 4)

    def test_an_action_changes_all_matches_that_were_counted(self):
        self.site.add(450, last_error="timeout", **DEAD)
        self.site.add(60, last_error="refused", **DEAD)
        self.site.add(210, last_error="timeout", **LATER)
        browser.emulate(390)
        self.open("queue=mail&state=all&error=timeout")
        browser.see("#matches", "660 jobs match.")
        self.assert_fits()
        self.confirm("#cancel-matches", "Cancel 210 jobs?")
        browser.see("#said", "Cancelled 210 jobs.")
        browser.see("#matches", "450 jobs match.")
        self.site.add(last_error="timeout", **DEAD)
        self.site.run("redrive", "mail", "7")
        self.confirm("#redrive-matches", "Redrive 450 jobs?")
        browser.see("#said", "Returned 449 jobs to mail. Skipped 1 job:")
        self.assertEqual(self.statuses(), ["pending"] * 450 + ["failed"] * 60
                         + ["discarded"] * 210 + ["failed"])

    def test_a_period_needs_an_end_before_unfinished_matches_change(self):
        self.site.add(run_at="2026-01-02 00:00:00")
        self.site.add(2, **LATER)
        self.site.add(**DEAD)
        self.open("queue=mail&state=all&from=2026-01-01")
        browser.see("#match-note", "add Until")
        self.assertEqual(browser.texts("#matches button"), ["Redrive: all 1"])
        self.search(until="now")
        browser.see("#cancel-matches", "Cancel: all 1")
        for until, error in (("2025-12-31 23:00 UTC", "swap them"),
                             ("2026-01-01 09:00", "a later end"),
                             ("2026-02-30 09:00", "use a time such as")):
            browser.each("[name=until]", "e.value = ''")
            self.search(until=until)
            browser.see("#summary", error)

    def test_a_refresh_keeps_the_place_in_a_job(self):
        self.site.add(payload=str(list(range(200))), **LATER)
        self.open("queue=mail&job=1")
        browser.see("#job-body", "2099-01-01 00:00:00 UTC")
        self.assertRegex(self.site.run("show", "mail", "1"), "run_at .* UTC")
        browser.each(".role-payload", "e.scrollTop = 300")
        browser.each(".role-payload", "getSelection().selectAllChildren(e)")
        self.site.sql("UPDATE inbox_jobs SET last_error = 'no luck'")
        browser.see("#job-body", "no luck")
        self.assertEqual(browser.each(".role-payload", "e.scrollTop"), [300])
        self.assertIn("199", browser.evaluate("String(getSelection())"))

    def test_a_refresh_keeps_the_selection_in_a_list_that_changes(self):
        self.site.add(**LATER)
        self.site.add(payload="marked", **LATER)
        self.open("queue=mail&state=all")
        browser.click("#job-rows [value='2']")
        self.assertEqual(browser.each("#job-rows time", "e.title"),
                         ["2099-01-01 09:00:00 UTC+09:00"] * 2)
        browser.each("#job-rows code", "getSelection().selectAllChildren(e)")
        self.site.run("cancel", "mail", "1")
        browser.each("#refresh", "e.click()")
        self.see_jobs(2, 1)
        self.assertEqual(browser.evaluate("String(getSelection())"), "marked")
        browser.see("#cancel-selected", "Cancel (1)")

    def test_many_matches_are_counted_on_request(self):
        self.site.add(5100, partition_key="k")
        self.open("queue=mail&state=all&key=k", "--read-only")
        browser.click("#count-matches")
        browser.see("#matches", "5,100 jobs match.")
        self.assertEqual(browser.texts("#matches button"), [])

    def test_one_of_many_queues_is_found_and_brought_into_view(self):
        for number in range(10, 50):
            self.site.add(queue=f"tenant-{number}", **LATER)
        self.open("")
        browser.click("#queue-filter")
        browser.type("ANT-17")
        browser.see("#queue-total", "1 of 4")
        self.assertEqual(browser.texts("#queues a"), ["tenant-17"])
        browser.each("#queue-filter", "e.select()")
        browser.type("tenant")
        browser.click("#queues [data-key=tenant-49] a")
        browser.see("#name", "tenant-49")
        self.assertTrue(browser.has_focus("#name"))
        self.assert_on_first_screen("#name")
        self.back("#queue-total", "40 of 4")
        self.assertGreater(browser.evaluate("scrollY"), 0)

    def test_a_reload_keeps_the_token_until_the_server_refuses_it(self):
        self.site.add()
        self.open("queue=mail")
        self.see_jobs(1)
        address = browser.evaluate("location.href")
        browser.open(address)
        self.confirm("#pause", "Pause mail?")
        browser.see("#pause-said", "Paused mail.")
        browser.evaluate("sessionStorage[sessionStorage.key(0)] = 'outdated'")
        browser.open(address)
        self.see_jobs(1)

    def test_the_signal_form_offers_the_awaited_name_and_explains_json(self):
        self.site.add(run_id="r", **LATER)
        self.site.sql(
            "INSERT INTO inbox_steps (run_id, kind, name, state, position, "
            "started_at) VALUES ('r', 'signal', 'approved', 'waiting', 1, 1)")
        self.open("queue=mail&job=1")
        self.fill("#signal-job", value="ada")
        browser.see("#confirm-error", "Put text in double quotes")
        self.fill("#confirm-error", value='"ada"')
        browser.see("#job-said", "Delivered.")

    def test_a_queue_is_paused_and_resumed(self):
        self.site.add()
        self.open("queue=mail")
        self.confirm("#pause", "Pause mail?")
        browser.see("#queue-status", "Paused")
        self.assertIn("(paused)", self.site.run("stats"))
        self.confirm("#pause", "Resume mail?")
        browser.see("#pause-said", "Resumed mail.")
        self.assertNotIn("(paused)", self.site.run("stats"))

    def test_each_action_changes_only_the_selected_jobs_that_accept_it(self):
        self.site.add(3, **LATER)
        self.site.add(2, **DEAD)
        self.open("state=all")
        self.see_jobs(1, 2, 3, 5, 4)
        for job in (1, 2, 4):
            browser.click(f"#job-rows [value='{job}']")
        browser.click("#cancel-selected")
        browser.see("#confirm", "Ids: 1, 2")
        browser.click("#confirm-no")
        self.site.run("cancel", "mail", "2")  # The list is now out of date.
        self.confirm("#retry-selected", "Retry 2 jobs now?")
        browser.see("#said", "Made 1 job due now. Skipped 1 job: no longer")
        self.see_jobs(1, 3, 2, 5, 4)
        self.assertEqual(browser.texts("#job-rows .state"),
                         ["Ready", "Delayed", "Cancelled", "Dead", "Dead"])
        browser.click("#select-all")
        self.confirm("#cancel-selected", "Cancel 2 jobs?")
        browser.see("#said", "Cancelled 2 jobs.")
        self.see_jobs(3, 1, 2, 5, 4)
        browser.click("#job-rows [value='5']")
        self.confirm("#redrive-selected", "Redrive 1 job?")
        browser.see("#said", "Returned 1 job to mail.")
        self.assertEqual(self.statuses(),
                         ["discarded"] * 3 + ["failed", "pending"])

    def test_a_job_is_retried_and_then_cancelled_while_it_runs(self):
        self.site.add(**LATER)
        self.site.serve("mail", "exec sleep 3600")
        self.open("queue=mail&job=1")
        self.confirm("#retry-job", "Retry 1 job now?")
        browser.see("#job-state", "Running")
        self.confirm("#cancel-job", "Cancel 1 job?")
        browser.see("#job-said", "Cancelled 1 job.")
        self.assertEqual(self.statuses(), ["discarded"])

    def test_the_view_of_a_job_recovers_from_a_failed_request(self):
        self.site.add(**LATER)
        self.open("queue=mail&job=1")
        browser.see("#job-state", "Delayed")
        self.site.sql("ALTER TABLE inbox_jobs RENAME TO away")
        browser.see("#job-error", "inbox_jobs")
        self.site.sql("ALTER TABLE away RENAME TO inbox_jobs")
        browser.see("#job-state", "Delayed")

    def test_searches_and_pages_have_links(self):
        self.site.add(60)
        self.site.add(unique_key="order-7", **DEAD)
        self.site.add(partition_key="order-7", **LATER)
        self.open("state=ready")
        self.see_jobs(*range(1, 51))
        browser.click("#next")
        self.see_jobs(*range(51, 61))
        second_page = browser.evaluate("location.href")
        self.assertNotIn("token", second_page)
        browser.click("#previous")
        self.see_jobs(*range(1, 51))
        self.search(key="order-7")
        self.see_jobs(62, 61)
        # The browser's time zone is 9 hours ahead of UTC.
        browser.each("[name=from]", "e.value = '2026-01-02T12:04'")
        browser.each("[name=until]", "e.value = '2026-01-02T12:05'")
        self.search()
        self.see_jobs(61)
        browser.open(browser.evaluate("location.href"))
        self.see_jobs(61)
        browser.click("#clear")
        self.see_jobs(*range(1, 51))
        self.search(id="7")
        self.see_jobs(7)
        self.search(id="x")
        browser.see("#summary", '"7x" is not an id')
        browser.open(second_page)
        self.see_jobs(*range(51, 61))
        browser.click("#job-rows a")
        browser.see("#job-state", "Ready")  # The link moves as the job loads.
        browser.click("#job-link")
        browser.open(browser.evaluate("location.href"))
        browser.see("#job-name", "Job 51 of mail")

    def test_a_phone_and_a_keyboard_are_enough(self):
        long = "x" * 300
        self.site.add(2, payload=long, last_error=long, partition_key=long,
                      **DEAD)
        browser.emulate(390)
        self.open("state=dead")
        self.see_jobs(2, 1)
        browser.tab_to("#job-rows a")
        browser.press("Enter")
        browser.see("#job-body", long)
        self.assert_fits()
        browser.press("Escape")
        browser.wait(lambda: browser.has_focus("#job-rows a"), "the focus")
        for control, key in (("#select-all", " "), ("#redrive-selected", " ")):
            browser.tab_to(control)
            self.assert_fits()
            browser.press(key)
        self.assertTrue(browser.has_focus("#confirm-no"))
        browser.tab_to("#confirm-yes")
        browser.press("Enter")
        browser.see("#said", "Returned 2 jobs to mail.")
        browser.see("#states", "Done")  # hidden until the first count
        browser.tab_to("#states :checked")
        browser.press("ArrowLeft")
        browser.see("#states :has(:checked)", "Done")

    def test_a_change_asks_for_a_missing_token(self):
        self.site.add()
        address, token = self.site.start_ui().split("#token=")
        browser.open(f"{address}#queue=mail")
        self.confirm("#pause", "Pause mail?")
        browser.click("#ask input")
        self.assertNotIn("(paused)", self.site.run("stats"))
        browser.type(token)
        browser.press("Enter")
        browser.see("#pause-said", "Paused mail.")

    def test_a_read_only_page_offers_no_action(self):
        self.site.add(**LATER)
        self.open("state=all&job=1", "--read-only")
        browser.see("#job-state", "Delayed")
        self.see_jobs(1)
        self.assertEqual(browser.texts("button"),
                         ["Search", "Refresh", "Close"])

    def test_shared_dead_letters_are_marked(self):
        self.site.configure(SHARING.format("a") + SHARING.format("b"))
        self.site.create_tables("a")
        self.site.sql(
            "INSERT INTO shared_jobs (queue, body) VALUES ('dead', 'x')")
        self.open("state=dead", "a")
        browser.see("#job-rows", "Dead, shared")
        browser.see("#shared", "mixed with the dead letters of b")
        # The table does not say when it died, and that was before the start.
        browser.see("#failure-total", "1")
        self.assertNotIn("Jobs failing", browser.texts("#queue-status")[0])
        browser.click("#select-all")
        self.confirm("#redrive-selected", "shared with the dead letters of b")
        browser.see("#said", "Returned 1 job to a.")
        self.site.sql("UPDATE shared_jobs SET queue = 'dead'")
        self.search(id="1")
        self.confirm("#redrive-matches", "Redrive 1 job?")
        browser.see("#confirm-error", "cannot tell the queues apart")
        self.fill("#confirm-error", with_others="")
        browser.see("#said", "Returned 1 job to a.")

    def test_schedules_and_outboxes_are_shown(self):
        self.site.configure(SCHEDULE_AND_OUTBOX)
        self.site.create_tables("orders")
        self.site.sql("INSERT INTO records (name, payload, created_at, "
                      "last_error) VALUES ('orders', 'x', datetime('now', "
                      "'-50 hours'), 'broker is down')")
        browser.emulate(390)
        self.open("")
        browser.see("#queues", "mail")
        browser.click("#schedules-link")
        browser.see("#schedule-list", "0 7 * * * UTC")
        browser.see("#schedule-list [data-title=Next]", "in ")
        self.assert_fits()
        browser.click("#outboxes-link")
        browser.see(".totals", "Lag\n2 d 2 h\nWaiting\n1")
        browser.see("#outbox-list", "broker is down")
        self.assert_fits()
        self.site.sql("DELETE FROM records")
        browser.click("#refresh-outboxes")
        browser.see(".totals", "Lag\n0 s\nWaiting\n0")

    def test_the_steps_of_a_workflow_are_a_timeline(self):
        self.site.add(run_id="r", **DEAD)
        self.site.sql(
            "INSERT INTO inbox_steps (run_id, kind, name, state, position, "
            "result, started_at, ended_at) VALUES "
            "('r', 'step', '<b>charge', 'done', 1, '[7]', 1000000, 2000000), "
            "('r', 'sleep', 'cool off', 'done', 2, NULL, 2000000, 4000000)")
        browser.emulate(390)
        self.open("queue=mail&job=1")
        browser.see(".timeline", "<b>charge\nstep, done, 1 s")
        self.assertEqual(
            browser.each(".bar", "[e.style.marginLeft, e.style.width]"),
            [["0%", "33%"], ["33%", "66%"]])
        browser.click(".timeline summary")
        browser.see(".timeline pre", "7")
        self.assert_fits()

    def test_only_a_selected_actor_is_removed_and_can_be_restored(self):
        self.site.add(run_id="r", unique_key="mail/ada", priority=-1,
                      payload='{"cents":500}', last_error="no luck", **LATER)
        self.site.sql(
            "INSERT INTO inbox_steps (run_id, kind, name, state, position, "
            "result, started_at) VALUES "
            "('r', 'mailbox', 'mailbox', 'done', 0, 'call', 1), "
            "('r', 'message', 'next', 'waiting', 1, '[\"call\",0,true]', 1)")
        self.open("queue=mail&state=all&error=luck")
        browser.see("#match-actions", "Wake: all 1")
        self.assertEqual(browser.texts("#cancel-matches"), [])
        self.assertEqual(browser.texts("#cancel-selected"), ["Remove"])
        browser.evaluate("""import("./ask.js").then(async ({ask}) => {
          window.reply = await ask("cancel", {queue: "mail"},
                                   {ids: ["1"], in_bulk: true}); })""")
        reply = browser.wait(lambda: browser.evaluate("window.reply"), "it")
        self.assertEqual(reply.get("actors_kept"), 1)
        browser.open(f"{self.url}&queue=mail&state=delayed&job=1")
        browser.see("#states", "Idle or retrying 1")
        browser.click("#cancel-job")
        browser.see("#confirm", "removes the state of 1 durable actor")
        browser.click("#confirm-yes")
        browser.see("#job-state", "Cancelled")
        browser.click("#redrive-job")
        browser.see("#confirm", "gets its state back")
        browser.click("#confirm-yes")
        browser.see("#job-state", "Ready")
        self.assertEqual(self.statuses(), ["pending"])

    def test_an_actor_is_found_and_shown_by_its_key(self):
        key = "ada/<img src=x>&%"
        self.site.add_actor(key)
        self.site.add_step(key, "signal", "inbox.timers", "done", json.dumps({
            "last": 1, "entries": [{
                "kind": "timer", "serial": 1, "name": "<b>fee",
                "due": 4 * 10**15, "period": 3600 * 10**6,
                "message": {"charge": 1}}]}))
        for number in range(10, 60):
            self.site.add_actor(f"Bob{number}")
        browser.emulate(390)
        self.open("queue=bank")
        browser.see("#why", "No process")  # It moves the list.
        browser.click("#next-actors")
        browser.see("#actor-summary", "1 actor on this page")
        browser.click("#actor-prefix")
        browser.type("Bob2")
        browser.press("Enter")
        browser.see("#actor-summary", "10 actors")
        self.assert_fits()
        browser.emulate(1280)
        browser.click("#states [value=all]")
        self.search(key=key)
        self.see_jobs(key)
        browser.click("#job-rows a")
        browser.see("#job-state", "Idle")
        browser.open(browser.each("#job-link", "e.href")[0])
        browser.see("#job-name", f"Actor {key} of bank")
        browser.see("#job-body", '"cents": 500')
        browser.see("#actor-timers", "<b>fee")
        browser.see("#actor-timers", "every 1 h")
        self.assertNotRegex(browser.texts("#job")[0], "2099|Steps|Job")
        self.assertEqual(browser.evaluate("document.images.length"), 0)
        self.fill("#signal-job", value='{"deposit":1}')
        browser.see("#actor-unread", '{"deposit":1}')
        self.confirm("#actor-unread .set-aside", "Set aside message")
        self.confirm("#actor-aside .discard", "cannot be undone")
        browser.see("#job-said", "Discarded the message.")
        self.assertEqual(self.site.sql("SELECT body FROM inbox_messages"), [])
        browser.open(f"{self.url}&queue=bank&actor=%00")
        browser.see("#job-error", "without a NUL character")

    def test_a_hanging_message_is_named_and_set_aside(self):
        self.site.add_actor("ada", '{"lookup":1}', '{"deposit":1}')
        self.site.report_actors(rate=42, busiest={"hot": 2500}, hanging=[{
            "key": "ada", "job": "1", "name": "lookup", "number": 1,
            "request_key": "", "running_for": 90 * 10**6}])
        self.open("queue=bank&actor=ada", "--read-only")
        browser.see("#job-state", "Hanging")
        browser.see("#hanging", '"lookup" of ada has been running for 1 min')
        self.assertEqual(browser.texts("button"),
                         ["Search", "Refresh", "Close"])
        self.open("queue=bank&tab=charts")
        browser.see("#queue-status", "Stalled")
        browser.see("#busiest", "hot\t2,500")
        browser.see("figure:last-child", "Messages per second")
        browser.see("figure:last-child b", "42")
        self.confirm("#hanging button", 'the message "lookup" of ada aside?')
        browser.see("#hanging", "Restart the process on web, pid 7")
        self.assertEqual(browser.texts("#why"), [])
        browser.click("#failures-tab")
        browser.click("#failure-rows a")
        browser.see("#actor-unread", "deposit")
        browser.see("#actor-aside", "lookup")
        self.confirm("#actor-aside .resend", "Resend message")
        browser.see("#actor-unread", "lookup")

    def test_all_messages_with_an_error_are_resent(self):
        for key, error in (("a", "<b>down"), ("b", "<b>down"), ("c", "bad"),
                           ("d", "order 1 is late"), ("e", "order 2 is late")):
            self.site.add_actor(key, '{"lookup":1}')
            self.site.run("mail", "bank", key, "--by-key", "--set-aside", "1",
                          "--reason", error)
        self.site.report_actors(rate=0, busiest={}, hanging=[])
        browser.emulate(390)
        self.open("queue=bank")
        browser.see("#queue-status", "Messages failing")
        self.confirm("#failure-rows button", 'the error "<b>down"')
        browser.see("#mail-said", "Resent 2 messages.")
        self.assert_fits()
        browser.tab_to("#resend-error")
        browser.type("IS LATE")
        browser.press("Enter")
        browser.see("#confirm", "Resend 2 messages?")
        browser.click("#confirm-yes")
        browser.see("#actor-totals", "Unread\n4")
        browser.wait(lambda: browser.texts("#failure-rows .error") == ["bad"],
                     "one error")

    def test_the_children_of_a_job_show_their_progress(self):
        self.site.add(run_id="r", **LATER)
        self.site.add(2, payload="child")
        self.site.sql("INSERT INTO inbox_fan_outs "
                      "VALUES ('f', 'r', 'pages', 1, 0, '1')")
        self.site.sql(
            "INSERT INTO inbox_children VALUES "
            "('f', 0, 'mail', 'inbox_jobs', '2', 'done', '[7]'), "
            "('f', 1, 'mail', 'inbox_jobs', '3', 'unfinished', NULL)")
        self.open("queue=mail&job=1")
        browser.see(".timeline summary", "1 unfinished, 1 done")
        browser.click(".timeline summary")
        browser.see(".timeline ul", "[7]")
        self.assertEqual(browser.texts(".timeline ul a"), ["mail 3", "mail 2"])
        browser.click(".timeline ul a")
        browser.see("#job-body", "child")
        browser.see("#job-state", "Ready")

    def test_a_dead_child_comes_first_and_leads_to_its_parent(self):
        self.site.configure("max_attempts = 1\nworkers = 4\n")
        self.site.run("enqueue", "parts", "--payload", "x", "--count", "120",
                      "--then", "mail")
        self.site.serve("parts", '[ "$INBOX_ID" != 111 ]')
        self.open("queue=mail&job=1")
        browser.see(".timeline summary.error", "119 done, 1 dead")
        browser.click(".timeline summary")
        self.assertEqual(browser.texts(".timeline ul a")[0], "parts 111")
        browser.click(".timeline ul a")
        browser.see("#job-parent", "mail 1 sees this child as dead")
        self.assertTrue(browser.has_focus("#job .title button"))
        browser.click("#redrive-job")
        browser.see("#confirm", "its parent still sees it as dead")
        browser.click("#confirm-no")
        browser.click("#job-parent a")
        browser.see("#job-name", "Job 1 of mail")
        browser.open(f"{self.url}&queue=parts&state=dead")
        browser.click("#select-all")
        browser.click("#redrive-selected")
        browser.see("#confirm", "its parent still sees it as dead")

    def test_a_dead_parent_is_redriven_with_its_children(self):
        self.site.configure("max_attempts = 1\n")
        self.site.run("enqueue", "parts", "--payload", "x", "--then", "mail")
        for queue in "parts", "mail":
            self.site.run("serve", queue, "--until-empty", "--exec", "false")
        self.open("queue=mail&job=1")
        self.fill("#redrive-job", children="")
        browser.see("#job-state", "Waiting for 1 child")
        self.assertEqual(self.statuses(), ["pending", "pending"])

    def test_the_keys_with_the_largest_backlog_are_shown(self):
        self.site.add(2, partition_key="small")
        self.site.add(30, partition_key="<b>large")
        self.open("queue=mail&tab=charts")
        browser.see("#keys", "<b>large\t30")
        self.assertRegex(self.site.run("stats"), r"mail +<b>large +30 ")

    def test_a_new_queue_appears_and_says_who_serves_it(self):
        self.open("queue=videos")
        browser.see("#unknown", "no queue")
        self.site.add(queue="videos", **LATER)
        browser.see("#why", "No process")
        browser.click("#queues-link")
        browser.wait(lambda: browser.texts("#queues a") == ["videos"],
                     "the placeholder to go")
        self.assertIn("serves the queue videos", self.site.run("doctor"))
        self.site.configure("max_attempts = 1\n")
        self.site.serve("videos", "false")
        browser.see("#queues", "Healthy")
        self.site.add(queue="videos")
        browser.see("#queues", "Jobs failing")
        browser.click("#processes-link")
        pid = self.site.processes[-1].pid
        browser.see("#process-list", f"pid {pid}")
        self.assertRegex(self.site.run("doctor"), f"pid {pid}, .*: videos")
        self.site.processes[-1].terminate()
        self.site.processes[-1].wait()
        self.assertEqual(self.site.sql("SELECT id FROM inbox_processes"), [])

    def test_probes_need_no_token(self):
        token = self.site.folder / "token"
        token.write_text("x" * 16)
        url = self.site.start_ui("--token-file", token)
        client = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        browser.open(url)

        def status(probe):
            try:
                return client.open(f"{url}health/{probe}").status
            except urllib.error.HTTPError as error:
                return error.code

        self.assertEqual(status("live"), 200)
        browser.wait(lambda: status("ready") == 200, "readiness")

    def test_a_waiting_job_says_what_it_waits_for(self):
        self.site.add(run_id="r", **LATER)
        self.site.sql(
            "INSERT INTO inbox_steps (run_id, kind, name, state, position, "
            "started_at) VALUES ('r', 'signal', 'approved', 'waiting', 1, 1)")
        self.site.run("signal", "mail", "1", "aproved")
        self.site.run("enqueue", "parts", "--payload", "x", "--count", "2",
                      "--then", "mail")
        self.open("queue=mail")
        self.see_jobs(2, 1)
        browser.see("#states", "Delayed or waiting 2")
        self.assertEqual(browser.texts("#job-rows .state"), ["Waiting"] * 2)
        self.assertEqual(browser.texts("#job-rows .time"),
                         ["for 2 children", 'for signal "approved"'])
        self.assertEqual(browser.texts("#actions button"),
                         ["Wake", "Cancel"])
        browser.open(f"{self.url}&queue=mail&job=1")
        browser.see("#job-state", 'Waiting for signal "approved"')
        browser.see(".timeline", "aproved\nsignal, stored")
        self.assertEqual(browser.texts("#job-actions button"),
                         ["Send signal", "Wake"])
        self.fill("#signal-job", name="other", value="[9007199254740993]")
        browser.see("#job-said", "Stored.")
        self.assertIn("[9007199254740993]",
                      self.site.sql("SELECT result FROM inbox_steps"))
        self.site.run("message", "mail", "1", "notes", '"<b>"')
        browser.see("#job-mail", '"<b>"')
        self.confirm("#wake-job", "Wake 1 job?")
        browser.see("#job-said", "Woke 1 job.")
        browser.see("#job-state", "Ready")
        self.confirm("#cancel-job", "Cancel 1 job?")
        browser.see("#job-state", "Cancelled")
        browser.see(".timeline", "approved\nsignal, cancelled")

    def test_a_narrow_window_shows_jobs_without_scrolling(self):
        self.site.add()
        self.open("queue=mail")
        browser.see("#search-fields[open]", "Error contains")
        browser.emulate(390)
        browser.see("#search-fields:not([open])", "Search")
        self.see_jobs(1)
        self.assertLess(
            browser.each("#rows", "e.getBoundingClientRect().top")[0], 700)
        browser.click("#search-fields summary")
        self.search(id="2")
        browser.see("#summary", "No job matches.")

    def test_what_a_job_holds_stays_text(self):
        markup = '<img src=x onerror="document.body.remove()">'
        self.site.add(
            payload=markup, result=markup, unique_key=markup,
            last_error=markup + "\u202e\x9b\x1b",
            progress='{"done": 3, "total": 10, "message": "<b>page 3"}')
        self.open("state=ready&job=1")
        for place in ("#job-rows", "#job-body"):
            browser.see(place, markup + "\\u202e\\u009b\\u001b")
            browser.see(place, "3 of 10: <b>page 3")
        browser.see(".role-result", markup)
        self.assertEqual(browser.evaluate("document.images.length"), 0)

    def test_a_limit_or_a_blocking_job_is_no_stall(self):
        self.site.configure("[queue.rate]\nmost_a_minute = 1\n"
                            "[queue.order]\nordered_by_key = true\n")
        self.site.run("migrate")
        self.site.add(queue="order", partition_key="<b>k", **LATER)
        for queue in "rate", "order":
            self.site.add(9, queue=queue, partition_key="<b>k",
                          run_at="2026-01-01 00:00:00")
        self.open("")
        for queue in "rate", "order":
            browser.see("#queues", f"{queue}\t■ Stalled")
            self.site.serve(queue, "true")
        browser.see("#queues", "rate\t◆ At its limit")
        browser.see("#queues", "order\t◆ Waiting for a job")
        browser.see("#queues", '"<b>k" runs in order, and waits for job 1,')
        metrics = self.site.run("metrics")
        self.assertIn('reason{queue="order",reason="blocked"} 1', metrics)
        self.assertIn('runnable_rows{queue="order"} 0', metrics)

    def test_a_stalled_queue_comes_first_in_light_and_dark(self):
        self.site.add(queue="busy", **LATER)
        self.site.add(queue="still", run_at="2026-01-01 00:00:00")
        self.open("")
        browser.see("#queues tbody > :first-child", "still\t■ Stalled")
        browser.see("#queues", "busy\t● Healthy")
        browser.click("#queues a")
        browser.see("#why", "Is a service running for this queue?")
        browser.click("#charts-tab")
        browser.see("#charts", "Jobs done per second")
        self.assertRegex(
            browser.each("figure > svg .ready", "e.getAttribute('d')")[0],
            r"^M\d+\.\d")
        background = "getComputedStyle(document.body).backgroundColor"
        light = browser.evaluate(background)
        browser.emulate(1280, "dark")
        self.assertNotEqual(browser.evaluate(background), light)


if __name__ == "__main__":
    sys.dont_write_bytecode = True
    from chromium import Chromium, eventually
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
