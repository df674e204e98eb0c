"""Today's inboxctl opens and serves the data that a release stored."""

from . import (deployment, stored_calls, stored_durable, stored_repairs,
               stored_standard, stored_typed)
from .deployment import READY, Delivery
from .process import expect


def mail(payload, attempt):
    return Delivery("mails", payload, attempt, "ada", {})


def parcel(payload, customer):
    return Delivery("parcels", payload, 1, f"{customer}parcels-{customer}", {})


def ids_in(system, queue, state):
    listing = system.json("list", queue, "--state", state)
    return sorted(int(row["id"]) for row in listing["rows"])


def check_states(system, delayed):
    mails = {"processed": [1], "dead": [2], "delayed": delayed, "in-work": [4],
             "ready": [5, 7]}
    for state, ids in mails.items():
        expect(f"{state} mails", ids_in(system, "mails", state), ids)
    # Parcels are counted: SQLite tables of 1eba503 reuse a dead letter's id.
    for state in ("dead", "ready", "delayed"):
        expect(f"{state} parcels", len(ids_in(system, "parcels", state)), 1)


def check_due_jobs(system):
    """Only the ready jobs and the expired lease run. No other row changes."""
    others = ("SELECT * FROM jobs WHERE id NOT IN (5, 7) ORDER BY id;"
              "SELECT * FROM parcels WHERE customer <> 'bob';"
              "SELECT * FROM dead_parcels")
    before = system.database.sql(others)
    with system.start("serve", "mails"):
        system.wait_for_rows("SELECT id FROM jobs WHERE id = 5 "
                             "AND processed_at IS NOT NULL")
    expect("due mails", system.take_deliveries(), [READY, mail(b"expired", 2)])
    expect("due parcels", system.serve("parcels"), [parcel(b"ready", "bob")])
    expect("rows that are not due", system.database.sql(others), before)


def check_waiting_jobs(system):
    """The other jobs run once they are released, redriven or due."""
    system.inboxctl("release", "mails", "--id", "4")
    expect("the leased job", system.serve("mails"), [mail(b"leased", 2)])
    for queue in ("mails", "parcels"):
        system.inboxctl("redrive", queue)
    expect("the dead letter", system.serve("mails"), [mail(b"dead", 1)])
    expect("the dead parcel", system.serve("parcels"), [parcel(b"dead", "ada")])
    system.database.sql("UPDATE jobs SET due = '2020-01-01 00:00:00' "
                        "WHERE id IN (3, 6)")
    expect("the delayed jobs", system.serve("mails"),
           [mail(b"failed", 2), mail(b"delayed", 1)])
    system.inboxctl("enqueue", "mails", "--key", "ada", "--payload", "new")
    expect("a new job", system.serve("mails"), [mail(b"new", 1)])
    expect("processed jobs", ids_in(system, "mails", "processed")[:7],
           list(range(1, 8)))


def check_unique_key(system):
    system.inboxctl("enqueue", "mails", "--key", "ada", "--unique", "weekly",
                    "--payload", "again")
    expect("jobs with the stored unique key", system.database.sql(
        "SELECT id FROM jobs WHERE unique_key = 'weekly'"), ["8"])


def check_schedule_and_pause(system):
    """The schedule catches up, while the paused queue's job keeps waiting."""
    paused_job = "SELECT * FROM small_jobs WHERE queue = 'exports'"
    before = system.database.sql(paused_job)
    with system.start("serve", "reports", "exports"):
        system.wait_for_delivery()
        system.wait_for_rows("SELECT count(*) FROM small_jobs HAVING "
                             "count(*) = 1")
    midnight = f"{deployment.utc_today()}T00:00:00"
    expect("the missed run of the schedule",
           [(job.payload, job.headers["x-schedule-slot"][:19])
            for job in system.take_deliveries()], [(b"report", midnight)])
    expect("the paused job", system.database.sql(paused_job), before)
    system.inboxctl("resume", "exports")
    expect("the resumed queue", system.serve("exports"),
           [Delivery("exports", b"paused", 1, "", {})])


def check_outbox(system):
    system.inboxctl("relay", "--until-empty")
    added_later = ("x-message-id", "x-outbox-id")
    expect("relayed records",
           [(sent.payload, {name: text for name, text in sent.headers.items()
                            if name not in added_later})
            for sent in system.take_deliveries()],
           [(b"waiting", {"shop": "north"})])
    expect("processed records", system.database.sql(
        "SELECT count(processed_at) FROM outbox"), ["2"])
    expect("seen_messages", system.receipts(["message-1", "message-2"]),
           ["message-1 seen", "message-2 new"])


def check_saved_tables(system, saved):
    file = system.options.work / "tables.json"

    def check_offline(text):
        file.write_text(text)
        return system.inboxctl("check", "--offline", "--saved", file,
                               check=False)

    def expect_report(text, about):
        result = check_offline(text)
        expect(f"tables.json without {about} is reported",
               (result.returncode, about in result.stdout), (1, True))

    def expect_accepted(text):
        result = check_offline(text)
        expect("the offline check", (result.returncode, result.stdout), (0, ""))

    released = saved.read_text()
    expect_accepted(released)
    expect_report(released.replace('"locked_until"', '"other"'), "locked_until")
    system.inboxctl("check", "--saved", file)
    renewed = file.read_text()
    expect_accepted(renewed)
    expect_report(renewed.replace('"unique": true', '"unique": false'),
                  "unique index")


def check_own_tables(system, release, stored):
    check_due_jobs(system)
    check_waiting_jobs(system)
    if release.has("control"):
        check_unique_key(system)
        check_schedule_and_pause(system)
    if release.has("outbox"):
        check_outbox(system)
    if release.has("saved_tables"):
        check_saved_tables(system, stored.with_suffix(".tables.json"))


def check_standard_tables(system, release, stored):
    # First, because any service deletes old heartbeats.
    if release.has("durable"):
        stored_durable.check_heartbeat(system)
    # The first service with actors or workflows delivers all waiting mail.
    for feature, checks in [("repairs", stored_repairs),
                            ("durable", stored_durable),
                            ("typed", stored_typed), ("calls", stored_calls)]:
        if release.has(feature):
            checks.check(system)
    stored_standard.check(system, stored.with_suffix(".messages.json"))


def check(release, options):
    stored = release.folder / "stored" / options.database
    with deployment.restored(release, options) as system:
        # A user's own tables need no migration.
        system.inboxctl("check")
        check_states(system, [3, 6, 8] if release.has("control") else [3, 6])
        if release.has("typed"):
            stored_typed.keep_current(system)
        if release.has("standard"):
            with system.standard_tables() as standard:
                stored_standard.migrate(standard)
                check_standard_tables(standard, release, stored)
        elif release.has("control"):
            system.migrate()
        check_own_tables(system, release, stored)
