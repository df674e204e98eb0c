"""Today's code continues the named timers, open calls and promises that a
release stored, and reads its state versions and the stamps of its mail."""

import json
import re
from datetime import datetime, timedelta, timezone

from .deployment import utc_today
from .process import expect, wait_until
from .stored_standard import job

DAY = 86400 * 1000  # in milliseconds
EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)
TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01 shop=north"


def send(system, actor, message, *flags):
    return system.inboxctl(
        "message", actor.split("/")[0], actor, "call", json.dumps(message),
        "--by-key", "--start", "{}", *flags, check="--wait" not in flags)


def note(system, actor, text):
    send(system, actor, {"note": {"text": text}})


def order(system, key, call, name, milliseconds=0):
    send(system, f"desks/{key}", {"order": {
        "call": call, "name": name, "milliseconds": milliseconds}})


def run_actors(system, ledger_version):
    """Returns each actor's log, once no served actor or request is due."""
    queues = ["desks", "visits", "inbox.signals"]
    # These actors may be due again today.
    repeating = ["desks/daily"]
    if "RECORDING" in system.environment:
        repeating.append("desks/fast")
    else:
        queues.append("annexes")
    if ledger_version > 1:
        queues.append("ledgers")
    lines = []

    def run_once():
        lines[:] = system.program("calls", LEDGER_VERSION=str(ledger_version))
        return not system.database.sql(
            f"SELECT id FROM inbox_jobs WHERE queue IN ({str(queues)[1:-1]}) "
            "AND finished_at IS NULL "
            f"AND run_at < '{utc_today() + timedelta(days=1)}' "
            f"AND (run_at < '{utc_today()}' "
            f"OR coalesce(unique_key, '') NOT IN ({str(repeating)[1:-1]}))")

    wait_until("the actors to be idle", run_once)
    return dict(line.split(" ", 1) for line in lines)


def expect_logs(when, logs, expected):
    for actor, log in expected.items():
        expect(f"the log of {actor} {when}", logs.get(actor), log)


def show(system, actor):
    return system.json("show", *actor.split("/"), "--by-key")["actor"]


def timers(system, key):
    """Returns the due time of each timer, by its name."""
    return {timer["name"]: datetime.fromisoformat(timer["due"])
            for timer in show(system, f"desks/{key}")["timers"]}


def stored_times(system, table, column, key, pattern):
    """Returns the times in an actor's rows, read without today's code."""
    rows = system.database.sql(
        f"SELECT {column} FROM {table} WHERE run_id IN (SELECT run_id FROM "
        f"inbox_jobs WHERE unique_key = 'desks/{key}')")
    return sorted(EPOCH + timedelta(microseconds=int(number))
                  for number in re.findall(pattern, "\n".join(rows)))


def stored_deadlines(system, key):
    return stored_times(system, "inbox_steps", "result", key, r'"due":(\d+)')


def check_stamps(system):
    """Earlier services have delivered the queued message, which comes last."""
    sent = stored_times(system, "inbox_messages", "body", "reader",
                        r'"sent (\d+)')
    mail = system.json("mail", "desks", "reader", "--by-key")["messages"]
    expect("the stamped messages", [json.loads(one["value"]) for one in mail],
           [{"note": {"text": text}}
            for text in ("first", "second", "traced", "queued")])
    expect("the times in their stamps",
           [datetime.fromisoformat(one["at"]) for one in mail], sent)


def cancel_in_time(system, timer):
    """Mail that was sent before a stored timer's time can still cancel it."""
    request = json.dumps({
        "queue": "desks", "key": "desks/timers", "topic": "call", "start": {},
        "value": {"order": {"call": "cancel_timer", "name": timer,
                            "milliseconds": 0}}})
    system.database.sql(
        "INSERT INTO inbox_jobs (queue, partition_key, payload, run_at, "
        f"created_at) VALUES ('inbox.signals', 'desks/timers', '{request}', "
        "'2020-01-01 00:00:00', '2020-01-01 00:00:00')")


def check_first_run(system):
    """Only what is due happens, and older code leaves the ledgers alone."""
    cancel_in_time(system, "overtaken")
    note(system, "ledgers/ada", "new")
    # The promise of this request key is open, so the repeat does not run.
    send(system, "desks/holder", {"hold": {"longest_days": 30}},
         "--message-key", "held")
    expect_logs("after the first run", run_actors(system, 1), {
        "desks/timers": "+due 1d", "desks/fast": "+tick+tick+tick",
        "desks/open": "", "desks/overdue": "+overdue: timed_out",
        "desks/expiring": "+expiring: gave_up", "desks/holder": "+hold" * 5,
        "desks/unread": "+unread: +first+unread", "desks/job": "",
        "desks/late": "+late: timed_out",
        "desks/finished": "+finished: <finished>",
        "desks/reader": f"+first+second+traced {TRACE}+queued {TRACE}",
        "ledgers/ada": "+stored", "ledgers/bob": "+stored"})
    ledger = show(system, "ledgers/ada")
    expect("a state with a higher version than the code",
           (ledger["version"], ledger["status"]), (2, "other_code"))


def check_daily_timer(system, stored, started):
    """The next tick is less than a day away, at the stored time of day."""
    due = timers(system, "daily").get("daily", EPOCH)
    day = timedelta(days=1)
    expect(f"the daily timer, stored for {stored} and now due at {due}",
           ((due - stored) % day,
            started < due <= datetime.now(timezone.utc) + day),
           (timedelta(), True))


def check_second_run(system):
    """Replies arrive once, and none after its time-out."""
    order(system, "timers", "set_timer", "replaced")
    order(system, "timers", "cancel_timer", "cancelled")
    for text in ("Zoë's reply", "a second reply"):
        order(system, "holder", "reply", text)
    system.serve("quotes")
    expect_logs("after the replies", run_actors(system, 3), {
        "desks/timers": "+due 1d+replaced 0s", "desks/fast": "+tick+tick+tick",
        "desks/open": "+open: Zoë's reply", "desks/job": "+job: <job>",
        "desks/overdue": "+overdue: timed_out",
        "desks/expiring": "+expiring: gave_up",
        "desks/late": "+late: timed_out",
        "desks/finished": "+finished: <finished>",
        "ledgers/ada": "+stored+new", "ledgers/bob": "+stored+waiting"})
    expect("the version of a state that newer code has changed",
           show(system, "ledgers/bob")["version"], 3)


def check_callers(system):
    """Promises reach a workflow, and callers that repeat their request key."""
    visit, = system.database.sql(
        "SELECT id FROM inbox_jobs WHERE queue = 'visits'")
    expect("the workflow that has asked",
           job(system, "visits", visit).get("result"), "Zoë's reply")
    # The last of these keys was stored for another type of message.
    for actor, message, key, code, text in [
            ("desks/holder", {"hold": {"longest_days": 30}}, "held", 0,
             "Zoë's reply"),
            ("desks/agent", {"delegate": {}}, "delegated", 1, "no quote"),
            ("wallets/ada", {"remind": {"days": 1}}, "paid", 1,
             "another type")]:
        reply = send(system, actor, message, "--message-key", key, "--wait",
                     "--timeout", "10s")
        expect(f'the reply to "{key}": {reply.stdout}{reply.stderr}',
               (reply.returncode, text in reply.stdout + reply.stderr),
               (code, True))


def check_idempotency_key(system):
    """The job's result is the key that its handler got."""
    of_job = "WHERE queue = 'charges'"
    stored = system.database.sql(f"SELECT result FROM inbox_jobs {of_job}")
    system.database.sql("UPDATE inbox_jobs SET status = 'pending', "
                        f"result = NULL, finished_at = NULL {of_job}")
    system.serve("charges")
    expect("the job's idempotency key",
           system.database.sql(f"SELECT result FROM inbox_jobs {of_job}"),
           stored)


def check(system):
    started = datetime.now(timezone.utc)
    daily, = stored_deadlines(system, "daily")
    later = stored_deadlines(system, "timers")[2]  # the third that was set
    check_stamps(system)
    check_first_run(system)
    check_daily_timer(system, daily, started)
    check_second_run(system)
    expect("the timers that remain", timers(system, "timers"), {"later": later})
    check_callers(system)
    check_idempotency_key(system)
