"""The queues of the workload, as the text of inboxctl.toml."""

import json
import os
import sys
from pathlib import Path

SLOWDOWN = int(os.environ.get("FAULT_SLOWDOWN", "1"))
LEASE = 4 * SLOWDOWN
MOST_AT_ONCE = 2
STARTS_A_SECOND = 10
SCHEDULES = [f"every-minute-{n}" for n in range(5)]

PROGRAM = json.dumps(
    [sys.executable, "-S", str(Path(__file__).parents[1] / "program.py")])
COMMON = """workers = 3
poll_interval = "200ms"
backoff = { first = "100ms", cap = "1s" }
"""
# Their own rules check that enough of their jobs ran.
UNCOUNTED_QUEUES = ["carts", "accounts", "operated", "busy", "pieces",
                    "commands"]
STANDARD_QUEUES = {
    "plain": 'keep_finished = "5s"',
    "booked": "delete_when_done = true\nfair_by_key = true",
    "ordered": 'ordered_by_key = true\nkeep_finished = "5s"',
    "limited": f"most_at_once = {MOST_AT_ONCE}",
    "paced": f"most_a_minute = {60 * STARTS_A_SECOND}",
    "unique": "",
    "orders": "",
    "parts": "delete_when_done = true",
    "signals": "",
    "ticks": "",
    "received": "ordered_by_key = true\nfair_by_key = true",
    "program": f"exec = {PROGRAM}\nlong_running = true",
    "remote": f"exec = {PROGRAM}\nlong_running = true",
    "fair": "fair_by_key = true",
    "debounced": "",
    "sales": "",
    "expiring": 'expires_after = "1h"',
    **dict.fromkeys(UNCOUNTED_QUEUES, ""),
}
FORMS = {"row_lock": "", "advisory": 'lock_key = "advisory-{account}"'}


def described_queues(forms):
    return {name: form for form in forms for name in (form, form + "_booked")}


def described_section(name, form):
    return f"""[queue.{name}]
table = "{form}_jobs"
{FORMS[form]}
{COMMON}
[queue.{name}.columns]
id = "id"
group = "queue"
partition_key = "account"
payload = "payload"
retry_after = "due"
attempt = "attempt"
generated = ["id", "due", "attempt"]
"""


def configuration(database):
    return "\n".join([
        '[database]\nurl = "${FAULT_URL}"', database.settings,
        f'[standard_table]\nlease = "{LEASE}s"\nmax_attempts = 1000', COMMON,
        *(f"[queue.{name}]\n{text}" for name, text in STANDARD_QUEUES.items()),
        *(described_section(*queue)
          for queue in described_queues(database.forms).items()),
        '[outbox.received]\nurl = "${FAULT_BROKER}"',
        *(f'[schedule.{name}]\nat = "* * * * *"\nqueue = "ticks"\n'
          f'payload = "{name}"\nmissed = "run_all"' for name in SCHEDULES)])
