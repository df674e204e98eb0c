"""The bank's second month: a roll-out, a rollback, and an operator.

The services keep the first version of the accounts. A further process has the
second, which adds the field `points` and the message `award`.
"""

import collections
import itertools
import json
import os
import signal
import subprocess
import threading

from .history import record
from .processes import Network, Process
from .servers import Failure, pause
from .trips import begin_trips

ACCOUNTS = 5
# What the manual of 0.3.0 advised for the alerts that a bank can cause, and the
# command with which an operator ends the retries of a queue.
RUNBOOK = [["doctor", "accounts"],
           ["cancel", "accounts", "--state", "running"],
           ["cancel", "accounts", "--state", "delayed"],
           ["redrive", "accounts"],
           ["prune", "accounts", "--dead", "--older-than", "0s"],
           ["prune", "accounts", "--older-than", "0s"],
           ["resume", "accounts"]]


class SecondMonth:
    """Deploys and rolls back in a thread, until `end` is called."""

    def __init__(self, build: dict, url: str) -> None:
        self.build = build
        self.variables = {"FAULT_URL": url, "FAULT_BROKER": "redis://127.0.0.1"}
        self.numbers = itertools.count()
        self.is_ending = threading.Event()
        self.process = self.roll_out()
        self.threads = [
            threading.Thread(target=self.run, daemon=True),
            threading.Thread(target=begin_trips, daemon=True,
                             args=(self.inboxctl, self.is_ending))]
        for thread in self.threads:
            thread.start()

    def end(self) -> Process:
        """Returns the second version's process, which keeps running."""
        self.is_ending.set()
        for thread in self.threads:
            thread.join(180)
            if thread.is_alive():
                raise Failure("a request of the second month got no reply")
        return self.process

    def run(self) -> None:
        while True:
            self.confirm(self.new_award())
            self.repair(self.new_award(fails=True))
            self.roll_back()
            waiting = self.new_award()
            self.inboxctl(*message(waiting))
            self.follow_runbook()
            self.process = self.roll_out()
            self.confirm(waiting)
            self.confirm(self.new_award())
            if self.is_ending.wait(10):
                return

    def roll_out(self) -> Process:
        return Process("bank", [[self.build["workload"], "bank"]],
                       self.variables, Network([]), 0)

    def roll_back(self) -> None:
        self.process.is_wanted = False
        self.process.end(signal.SIGTERM, 0)
        self.process.watcher.join()
        record("rollback")

    def inboxctl(self, *words: str) -> dict:
        """Returns the result; under faults, there may be none."""
        done = subprocess.run(
            [self.build["inboxctl"], *words, "--json"], check=False, text=True,
            stdin=subprocess.DEVNULL, capture_output=True,
            env=os.environ | self.variables)
        return json.loads(done.stdout or "{}")

    def new_award(self, fails: bool = False) -> dict:
        number = next(self.numbers)
        return {"name": f"award-{number}", "account": str(number % ACCOUNTS),
                "fails": fails}

    def ask(self, award: dict) -> dict:
        return self.inboxctl(*message(award), "--wait", "--timeout", "3s")

    def confirm(self, award: dict) -> None:
        while not (result := self.ask(award)).get("reply"):
            if result.get("error_code") == "handler_failed":
                record("award_failed", **award)
                return
            pause(0.2)
        record("award", **award)

    def repair(self, award: dict) -> None:
        """The award fails until the operator has fixed its cause."""
        while self.ask(award).get("error_code") != "handler_failed":
            pause(0.2)
        os.makedirs(f"marks/{award['name']}")
        while (mail := self.inboxctl("mail", "accounts")).get("messages") != []:
            for one in mail.get("messages", []):
                self.inboxctl("mail", "accounts", str(one["job"]), "--resend",
                              str(one["number"]))
            pause(0.2)
        self.confirm(award)

    def follow_runbook(self) -> None:
        for command in RUNBOOK:
            self.inboxctl(*command)
        record("runbook")


def message(award: dict) -> list[str]:
    return ["message", "accounts", f"accounts/{award['account']}", "call",
            json.dumps({"award": award}), "--by-key", "--start", "{}",
            "--message-key", award["name"]]


def points_kept(history, tables):
    """Each confirmed award is in its account's state, once."""
    confirmed = collections.Counter(
        award["account"] for award in history.events["award"])
    if confirmed != +collections.Counter(tables.points):
        yield f"the points are {tables.points}, not {dict(confirmed)}"


def awards_succeed(history, _tables):
    """None is set aside by the old version, and a resend gives a new reply."""
    for award in history.events["award_failed"]:
        yield f"{award['name']} has the reply that it was set aside"


def accounts_survive(_history, tables):
    if any(status not in ("pending", "running")
           for _, status in tables.accounts):
        yield f"an account has ended: {tables.accounts}"


def enough_deployments(history, _tables):
    for kind in ("rollback", "runbook", "award"):
        if not history.events[kind]:
            yield f"the second month had no {kind}"


def drop_a_field(_history, tables):
    tables.points = dict.fromkeys(tables.points, 0)
    return points_kept


def run_a_resent_award_twice(history, tables):
    account = history.events["award"][0]["account"]
    tables.points = tables.points | {account: tables.points[account] + 1}
    return points_kept


def keep_the_failure_after_a_resend(history, _tables):
    history.events["award_failed"].append(history.events["award"][0])
    return awards_succeed


def cancel_an_account(_history, tables):
    tables.accounts = [*tables.accounts, ("0", "discarded")]
    return accounts_survive


def never_roll_back(history, _tables):
    history.events["rollback"].clear()
    return enough_deployments


RULES = [points_kept, awards_succeed, accounts_survive, enough_deployments]
MISTAKES = [drop_a_field, run_a_resent_award_twice,
            keep_the_failure_after_a_resend, cancel_an_account, never_roll_back]
