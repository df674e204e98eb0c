"""Runs a workload of all features under random faults, and checks the history.

The history, the tables and the processes' logs stay in the work folder.
"""

import argparse
import collections
import itertools
import json
import os
import random
import shutil
import signal
import sys
import time
from pathlib import Path

from . import (bank, configuration, faults, front, operations, processes, rules,
               second_month, trips)
from .evidence import print_evidence
from .history import History, Tables, read_events, record
from .mistakes import MISTAKES, unnoticed_mistakes
from .servers import (DATABASES, Broker, Failure, pause, run, save_server_files,
                      save_server_logs, wait_until)

MISSED_MINUTES = 10
ROUNDS_PER_BURST = 4
SECONDS_WITHOUT_PROGRESS = 60


def read_options():
    def path(text):
        return Path(text).resolve()

    parser = argparse.ArgumentParser("tests/faults/mixed/run",
                                     description=__doc__)
    parser.add_argument("database", choices=DATABASES)
    parser.add_argument("--workload", type=path, default=(
        "build/debug/tests/faults/mixed/workload/fault_workload"))
    parser.add_argument("--inboxctl", type=path,
                        default="build/debug/apps/inboxctl/inboxctl")
    parser.add_argument("--release", type=path, help=(
        "FOLDER/bin of build_release; its programs then run beside today's"))
    parser.add_argument("--work", type=path, default="build/fault_run",
                        help="its subfolder 'last' is replaced")
    parser.add_argument("--seconds", type=int, default=1,
                        help="no round of faults begins after this time")
    parser.add_argument("--seed", type=int, help="chooses the faults",
                        default=os.environ.get("INBOX_TEST_SEED")
                        or os.environ.get("INBOX_TEST_FIRST_SEED", "1"))
    return parser.parse_args()


def create_tables(database, builds):
    """A release's build creates the tables, and today's migrates them.

    Returns the time at which the schedules begin.
    """
    build = builds[-1]
    Path("inboxctl.toml").write_text(
        configuration.configuration(database), encoding="utf-8")
    variables = {**os.environ, "FAULT_URL": database.url(database.ports),
                 "FAULT_BROKER": "redis://127.0.0.1", "FAULT_PROCESS": "setup"}
    for form in database.forms:
        database.sql(run(build["inboxctl"], "ddl", form, env=variables))
    for each in reversed(builds):
        run(each["inboxctl"], "migrate", env=variables)
    database.sql("CREATE TABLE offers (name varchar(60) PRIMARY KEY);"
                 "CREATE TABLE ledger (queue text, job text, detail text);"
                 "CREATE TABLE trip_log (trip varchar(40), event varchar(40));"
                 "CREATE TABLE job_notes (job bigint, FOREIGN KEY (job) "
                 "REFERENCES inbox_jobs (id) ON DELETE CASCADE);")
    processes.set_clock("setup", -60 * MISSED_MINUTES)
    run(build["workload"], "start-schedules", env=variables)
    return time.time() - 60 * MISSED_MINUTES


def read_unfinished(database):
    """An actor without mail is idle, also if its direct turn was killed."""
    next_year = time.gmtime().tm_year + 1
    return database.sql(
        "SELECT 'inbox_jobs', id, queue, status FROM inbox_jobs "
        "WHERE status <> 'done' "
        "AND queue NOT IN ('stock', 'receipts', 'entries') "
        "AND NOT (queue IN ('accounts', 'wallets') AND (status = 'pending' "
        "OR (status = 'running' AND attempts = 1 "
        f"AND run_at > '{next_year}-12-31'))) "
        "AND NOT (queue IN ('expiring', 'debounced', 'operated', 'busy') "
        "AND status = 'discarded');"
        "SELECT 'inbox_messages', ordinal, run_id, 'unread' "
        "FROM inbox_messages WHERE topic = 'call';"
        "SELECT 'inbox_outbox', id, name, 'unsent' FROM inbox_outbox;"
        + "".join(f"SELECT '{form}', id, queue, 'waiting' FROM {form}_jobs;"
                  for form in database.forms))


def read_tables(database):
    unfinished = read_unfinished(database)
    sales = database.sql(
        "SELECT queue, status, payload, coalesce(result, '-') FROM inbox_jobs "
        "WHERE queue IN ('sales', 'receipts');")
    money = database.sql(
        "SELECT queue, coalesce(unique_key, '-'), status, payload "
        "FROM inbox_jobs WHERE queue IN ('accounts', 'wallets', 'entries');")
    accounts = [(key.split("/")[1], status, json.loads(state))
                for queue, key, status, state in money if queue != "entries"]
    return Tables(
        balances={key: state.get("cents", 0) for key, _, state in accounts},
        points={key: state.get("points", 0) for key, _, state in accounts},
        accounts=[(key, status) for key, status, _ in accounts],
        entries=[entry for queue, *_, entry in money if queue == "entries"],
        ends=dict(database.sql(
            "SELECT payload, CASE status WHEN 'discarded' THEN last_error "
            "ELSE status END FROM inbox_jobs WHERE queue = 'operated';")),
        unfinished=unfinished,
        front=front.read_runs(database),
        trip_log=list(map(tuple, database.sql("SELECT * FROM trip_log;"))),
        offers={name for name, in database.sql("SELECT name FROM offers;")}
        | {job for queue, _, job, _ in sales if queue == "sales"},
        acks=[result for _, status, _, result in sales if status == "done"],
        receipts=[job for queue, _, job, _ in sales if queue == "receipts"],
        ledger=list(map(tuple, database.sql("SELECT * FROM ledger;"))),
        stock=[entry.split() for entry, in database.sql(
            "SELECT payload FROM inbox_jobs WHERE queue = 'stock' "
            "ORDER BY id;")])


def is_complete(tables):
    """A message in the broker, or a due slot, is in no table yet."""
    if tables.unfinished:
        return False
    history = History(read_events())
    return not any(any(rule(history, tables)) for rule in (
        rules.nothing_lost, rules.exactly_once, rules.one_job_per_slot,
        bank.transfers_happen_once))


def finish(database, running):
    """Ends the load, lets the work end, and drains the services."""
    record("load_end", wall_time=time.time())
    for name in [*processes.PRODUCERS, front.FRONT]:
        running[name].is_wanted, running[name].expected_exit = False, 0
    Path("enough").touch()
    for name in [*processes.PRODUCERS, front.FRONT]:
        running[name].watcher.join(SECONDS_WITHOUT_PROGRESS)
    fewest, booked, deadline = float("inf"), 0, 0
    while not is_complete(tables := read_tables(database)):
        record("backlog", queues=collections.Counter(
            queue for _, _, queue, _ in tables.unfinished))
        # A cart stays one unfinished job while it works through its mail.
        if len(tables.unfinished) < fewest or len(tables.stock) > booked:
            fewest = min(fewest, len(tables.unfinished))
            booked = len(tables.stock)
            deadline = time.monotonic() + SECONDS_WITHOUT_PROGRESS
        if time.monotonic() > deadline:
            break
        pause(1)
    for process in running.values():
        process.is_wanted = False
        process.end(signal.SIGTERM, 0)
        process.watcher.join(SECONDS_WITHOUT_PROGRESS)
    return History(read_events()), tables


def cause_faults(options, database, builds):
    chance = random.Random(options.seed)
    plans = (faults.plan_round(chance, database, number)
             for number in itertools.count())
    first = next(plans)
    queues = [*configuration.STANDARD_QUEUES, "reserve", "charge", "close",
              *configuration.described_queues(database.forms)]
    record("setup", database=options.database,
           schedules_begin=create_tables(database, builds),
           faults=[fault.kind for series in first for fault in series],
           queues=[queue for queue in queues
                   if queue not in ("orders", *configuration.UNCOUNTED_QUEUES)])
    broker = Broker("broker")
    running = front.start_all(
        options.workload.with_name("fault_front"), database)
    running |= processes.start_all(builds, database, broker, options.seed)
    wait_until("all processes to start", lambda: set(running) == {
        e["process"] for e in read_events() if e["event"] == "ready"})
    injector = faults.Injector(database, broker, running)
    deadline = time.monotonic() + options.seconds
    url = database.url(database.ports)
    month = second_month.SecondMonth(builds[0], url)
    for number, plan in enumerate(itertools.chain([first], plans)):
        if number % ROUNDS_PER_BURST == 0:
            Path("burst").touch()  # for one of the producers
        injector.run_round(plan)
        if time.monotonic() > deadline:
            break
    running["bank"] = month.end()
    return running


def print_summary(history, tables):
    def counts(items):
        counted = collections.Counter(items)
        return f"{counted.total()} (" + ", ".join(
            f"{count} {name}" for name, count in counted.most_common()) + ")"

    excuses = rules.Excuses(history)
    print("jobs and steps:", len(rules.committed(history, tables)))
    print("transactions:", counts(history.result_of(event["offer"])
                                  for event in history.events["offer"]))
    print("operations:", counts(
        job.key for job in rules.committed(history, tables, {"commands"})))
    print("bank:", counts(
        kind for kind in ("transfer", "reply", "stale_write", "award",
                          "rollback", "trip") for _ in history.events[kind]))
    print("front node:", counts(
        reply.get("fate", reply["queue"])
        for reply in history.events["front_reply"]))
    print("stale writes:", counts(
        "direct" if write["is_direct"] else "mailbox"
        for write in history.events["stale_write"]))
    print("faults:", counts(f["kind"] for f in history.events["fault"]))
    print("duplicates:", counts(excuses.for_duplicate(*runs) or "unexplained"
                                for _, *runs in rules.duplicates(history)))
    print("runs that no fault came near: "
          f"{rules.share_without_excuse(history):.0%}")


def find_problems(history, tables):
    checked = (rules.RULES + front.RULES + bank.RULES + operations.RULES
               + second_month.RULES + trips.RULES)
    mistakes = (MISTAKES + front.MISTAKES + second_month.MISTAKES
                + trips.MISTAKES)
    broken = [f"{rule.__name__}: {text}" for rule in checked
              for text in itertools.islice(rule(history, tables), 5)]
    return broken or [*unnoticed_mistakes(history, tables, checked, mistakes)]


def main():
    options = read_options()
    print(f"{options.database}, seed {options.seed}; the history and the logs "
          f"go to {options.work / 'last'}", flush=True)
    builds = [{"workload": options.workload, "inboxctl": options.inboxctl}]
    if options.release:
        builds.append({"workload": options.release / "fault_workload",
                       "inboxctl": options.release / "inboxctl"})
    work = options.work / "last"
    shutil.rmtree(work, ignore_errors=True)
    work.mkdir(parents=True)
    os.chdir(work)
    database = DATABASES[options.database]()
    if options.database == "mariadb" and options.seconds < 60:
        database.reserve_space()
    try:
        running = cause_faults(options, database, builds)
        history, tables = finish(database, running)
    except Failure:
        save_server_files()
        raise
    finally:
        save_server_logs()
    Path("tables").write_text(repr(tables), encoding="utf-8")
    print_summary(history, tables)
    problems = [f"the database has damaged its files: {text}"
                for text in database.find_damage()]
    problems += find_problems(history, tables)
    print(*problems or ["every rule holds, and notices its planted mistakes"],
          sep="\n")
    if problems:
        save_server_files()
        print_evidence(history)
        raise Failure(f"see {work}; INBOX_TEST_SEED={options.seed} repeats "
                      "the faults")


try:
    main()
except Failure as failure:
    sys.exit(f"failed: {failure}")
