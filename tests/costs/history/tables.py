"""The rows beside which the features run."""

KEYS = 10_000
BACKLOG = 12_000  # due jobs of a queue
DELAYED = 1_000
DAY = 86_400
# Long keys make their indexes deeper than the claim index, and Postgres then
# prefers the claim index while its statistics know of no unfinished job.
LONG = "k" * 100
OLD_MAIL = 70_017  # the id of a finished job of the queue "mails"


def insert(database, table, count, **columns):
    database.sql(f"INSERT INTO {table} ({', '.join(columns)}) SELECT "
                 f"{', '.join(map(str, columns.values()))} "
                 f"FROM {database.numbers(count)}")


def add_history(database):
    """210,000 finished jobs in the standard table, and what they left."""
    text, past = database.concat, database.time("n / 10.0 - 30000")
    key, run = text("'key'", f"n % {KEYS}"), text("'run'", "n")
    finished = dict(
        run_at=past, finished_at=past, attempts=1,
        status="CASE WHEN n % 5000 = 0 THEN 'failed' ELSE 'done' END",
        last_error="CASE WHEN n % 500 = 0 THEN 'refused' END")
    # The queues are stored in the order of their names, as in a table with one
    # queue. That makes the claim index look cheapest to Postgres.
    often, rarely = text("'often'", "n % 2"), text("'past'", f"n % {KEYS}")
    insert(database, "inbox_jobs", 60_000, queue="'flows'", run_id=run,
           unique_key=f"CASE WHEN n > 50000 AND n % 5000 <> 0 THEN {often} "
                      f"ELSE {rarely} END", **finished)
    insert(database, "inbox_jobs", 140_000, queue="'mails'", partition_key=key,
           **finished)
    insert(database, "inbox_jobs", 10_000, queue="'notes'", partition_key=key,
           **finished)
    insert(database, "inbox_steps", 60_000, run_id=run, kind="'step'",
           name="'pay'", state="'done'", position=1, started_at=0)
    insert(database, "inbox_fan_outs", 20_000, fan_out_key=run, run_id=run,
           name="'children'", remaining=0, added_us=0, parent="''")
    insert(database, "inbox_children", 20_000, fan_out_key=run, ordinal=0,
           queue="'mails'", job_table="'inbox_jobs'", job_id="n",
           state="'done'")
    insert(database, "inbox_replies", 20_000, request_key="'same'",
           actor_key=run, job_table="'inbox_jobs'", reply="'1'",
           expires_at=2**60, nonce="n")
    insert(database, "described", 60_000, queue="'tasks'", customer=key,
           payload="''", due=past, done_at=past)


def add_backlog(database):
    """10,000 keys have a job, and 20 have 100. Actors wait for mail."""
    text, due = database.concat, database.time("n / 100.0 - 1000")
    key = text(f"'{LONG}'", "CASE WHEN n % 6 = 0 THEN n % 120 ELSE n END")
    run = text("'waits'", "n")
    insert(database, "inbox_jobs", BACKLOG, queue="'mails'", partition_key=key,
           run_at=due)
    insert(database, "inbox_jobs", DELAYED, queue="'mails'", partition_key=key,
           run_at=database.time(DAY))
    insert(database, "inbox_jobs", KEYS, queue="'flows'", payload="'actor'",
           unique_key=text(f"'{LONG}'", "n"), run_id=run, priority=-1,
           run_at=database.time(300 * DAY))
    insert(database, "inbox_steps", KEYS, run_id=run, kind="'mailbox'",
           name="'mailbox'", state="'done'", position=1, started_at=0,
           result="'events'")
    insert(database, "inbox_messages", KEYS, run_id=run, topic="''", ordinal=1,
           message_key="'read'")
    insert(database, "inbox_outbox", BACKLOG, name="'events'",
           partition_key=key, run_at=due)
    insert(database, "described", BACKLOG, queue="'tasks'", customer=key,
           payload="''", due=due)
