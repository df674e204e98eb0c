"""No unit of work takes more statements or row writes than bounds.py allows.

The counts must not depend on the machine's speed. So periodic statements are
left out, as are claims that find nothing. Beside a service, a read may be a
poll, and counts at most once for each unit. A delay can only add work, as when
a request takes the mailbox, so a unit is repeated until it has passed twice.
"""

import collections
import contextlib
import itertools
import os
import pathlib
import re
import subprocess
import sys
import tempfile

from bounds import BOUNDS
from databases import DATABASES, shape
from project import PATIENCE, wait_until
from units import UNITS

WARM_UPS, MOST_REPETITIONS = 2, 12
COLUMNS = ["postgres", "mysql", "sqlite"]
CONTROL = re.compile(
    r"BEGIN|START|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET |PRAGMA|#|SELECT "
    r"(set_config|GET_LOCK|RELEASE_LOCK|\? FROM pg_advisory_xact_lock)")
PERIODIC = re.compile("|".join([
    "inbox_processes|inbox_control",
    r"^SELECT (clock_timestamp|UTC_TIMESTAMP|strftime)",
    r"^SELECT md5\(ROW|^SHOW CREATE|sqlite_master",  # the schema watch
    r"^SELECT (CASE WHEN \? = \?|priority FROM)",  # probes and surveys
    r"^SELECT (run_at, id|partition_key, min\(id\)) FROM",  # low-water marks
    "pg_postmaster_start_time",  # the floor of ordered keys
    r"AND run_at < \? ORDER BY queue, priority",  # actors that need a wake-up
]))
CLAIM = re.compile(r"^WITH claimed|'running' AS status|libinbox_id")
OPEN_WORK = """
    SELECT 1 FROM inbox_jobs WHERE status = 'running' OR (finished_at IS NULL
      AND queue NOT IN ('counters', 'unserved'))
    UNION ALL SELECT 1 FROM inbox_messages WHERE topic = 'call'"""


@contextlib.contextmanager
def workload(database, queue):
    """Yields a function that runs a command."""
    process = subprocess.Popen(
        [os.environ["WORKLOAD"], database.url, *queue.split()], text=True,
        env=os.environ | database.environment, bufsize=1,
        stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def run(command):
        print(command, file=process.stdin)
        assert process.stdout.readline() == "done\n", command
    try:
        run("")  # waits for the start
        yield run
        process.stdin.close()
        assert process.wait(PATIENCE) == 0
    finally:
        process.kill()


def await_rest(database):
    wait_until(lambda: not database.sql(OPEN_WORK))


@contextlib.contextmanager
def repetitions(database, unit):
    """Yields an iterator, which runs the unit and returns its statements."""
    numbers = range(WARM_UPS + MOST_REPETITIONS)
    with contextlib.ExitStack() as processes:
        if unit.setup:
            with workload(database, "counters") as run:
                for command in {unit.setup.format(n=n) for n in numbers}:
                    run(command)
        runs = [processes.enter_context(workload(database, unit.serves))]
        if unit.other_serves:
            other = processes.enter_context(
                workload(database, unit.other_serves))
            runs += [other] * unit.alternates

        def run_once(number):
            runs[number % len(runs)](unit.command.format(n=number))
            if unit.has_service:
                await_rest(database)
            return list(filter(is_work, database.logged_costs()))
        yield itertools.islice(map(run_once, numbers), WARM_UPS, None)
    if not unit.has_service:
        with workload(database, "counters"):  # reads the mail that is left
            await_rest(database)


def statement_of(cost):
    text = shape(re.sub(r"'(\\.|[^'\\])*'", "?", cost.text))
    return re.sub(r"^(/\*M! )?SET STATEMENT .*? FOR (\*/ )?", "", text)


def is_work(cost):
    text = statement_of(cost)
    return not (CONTROL.match(text) or PERIODIC.search(text)
                or (CLAIM.search(cost.text) and not cost.used))


def count(unit, costs):
    """How often each statement ran in one repetition."""
    writes = collections.Counter(
        statement_of(cost) for cost in costs if cost.written)
    reads = collections.Counter(
        statement_of(cost) for cost in costs if not cost.written)
    if unit.has_service:
        reads = {text: min(times, unit.size) for text, times in reads.items()}
    return writes + collections.Counter(reads)


def check(database, name, bounds, lists_statements):
    unit = UNITS[name]
    found, passed = [], 0
    with repetitions(database, unit) as each:
        for costs in each:
            counts = count(unit, costs)
            statements = counts.total() / unit.size
            writes = sum(cost.written for cost in costs) / unit.size
            found.append((writes, statements, counts))
            passed += 0 < statements <= bounds[0] and 0 < writes <= bounds[1]
            if passed == 2:
                break
    # The best one may lack a statement that the server has logged late.
    writes, statements, usual = sorted(found, key=lambda one: one[:2])[1]
    passes = passed == 2
    print(f"{'ok' if passes else 'FAILED'} {name}: {statements:.3g} statements "
          f"of {bounds[0]}, {writes:.3g} row writes of {bounds[1]}", flush=True)
    if lists_statements or not passes:
        for text, times in usual.items():
            print(f"  {times} x {text[:300]}")
    return passes


def main(folder):
    assert list(BOUNDS) == list(UNITS)
    database = DATABASES[sys.argv[1]](folder)
    database.sql("CREATE TABLE notes (total integer)")
    chosen = sys.argv[2:]
    results = [check(database, name, BOUNDS[name][COLUMNS.index(database.name)],
                     bool(chosen)) for name in chosen or UNITS]
    return 0 if all(results) else 1


with tempfile.TemporaryDirectory() as path:
    sys.exit(main(pathlib.Path(path)))
