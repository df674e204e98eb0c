"""Has a release's own programs write the data that stored_calls.py checks."""

from .stored_calls import DAY, note, order, run_actors, send


def write_timers(system):
    for name, days in [("due", 1), ("overtaken", 1), ("later", 30),
                       ("replaced", 30), ("cancelled", 30)]:
        order(system, "timers", "set_timer", name, days * DAY)
    order(system, "daily", "repeat_timer", "daily", DAY)
    order(system, "fast", "repeat_timer", "fast", 20)


def write_calls(system):
    """Each call has an actor of its own, whose key names the call."""
    # A request for a queue without jobs or a service would wait.
    note(system, "annexes/ada", "first")
    for key, call, days in [
            ("open", "ask_holder", 30), ("overdue", "ask_holder", 1),
            ("expiring", "ask_holder", 30), ("unread", "ask_annex", 30),
            ("job", "ask_job", 30), ("late", "ask_job", 1),
            ("finished", "ask_job", 30)]:
        order(system, key, call, key, days * DAY)
    system.enqueue("visits", b"holder")
    send(system, "desks/holder", {"hold": {"longest_days": 30}},
         "--message-key", "held")
    send(system, "desks/agent", {"delegate": {}}, "--message-key", "delegated")


def write_versions(system):
    """Both states have version 2, and one has mail that version 1 has left."""
    for key in ("ada", "bob"):
        note(system, f"ledgers/{key}", "stored")
    run_actors(system, ledger_version=2)
    note(system, "ledgers/bob", "waiting")
    run_actors(system, ledger_version=1)


def write_reply(system):
    """One job finishes, and its reply stays in inbox.signals."""
    others = "WHERE queue = 'quotes' AND payload <> 'finished'"
    system.database.sql(
        f"UPDATE inbox_jobs SET run_at = '2099-01-01 00:00:00' {others}")
    system.serve("quotes")
    system.database.sql(f"UPDATE inbox_jobs SET run_at = created_at {others}")


def write_mail(system):
    note(system, "desks/reader", "first")
    note(system, "desks/reader", "second")
    system.program("mail")


def write_idempotency_key(system):
    """The key has the creation time, and dates before 2000 are not shifted."""
    system.database.sql(
        "INSERT INTO inbox_jobs (queue, payload, created_at) "
        "VALUES ('charges', 'key', '1999-12-31 23:59:58.125')")
    system.serve("charges")


def write(system):
    write_timers(system)
    write_calls(system)
    write_versions(system)
    # No actor runs from here on.
    write_reply(system)
    write_mail(system)
    write_idempotency_key(system)
