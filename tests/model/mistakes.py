"""A mistake for each guarantee, which the model has to notice.

Each makes the real library go wrong on SQLite: a trigger drops or changes one
of its writes, or one of its queries finds nothing.
"""


def trigger(text):
    return {"do": "sql", "text": f"CREATE TRIGGER mistake {text}; END"}


def dropped(write):
    return trigger(f"BEFORE {write} BEGIN SELECT RAISE(IGNORE)")


def changed_state(replacement):
    return trigger(
        "AFTER UPDATE OF payload ON inbox_jobs WHEN new.queue = 'machines' AND "
        "json_extract(new.payload, '$.count') = 3 BEGIN UPDATE inbox_jobs "
        f"SET payload = {replacement} WHERE id = new.id")


MISTAKES = {
    1: ("effects commit without their state", changed_state("old.payload")),
    2: ("a message that fails is not kept",
        dropped("INSERT ON inbox_messages WHEN new.run_id LIKE 'aside:%'")),
    3: ("nobody looks for queued mail",
        {"do": "set", "blind": "result IS NULL", "after": ""}),
    4: ("mail loses its time", trigger(
        "AFTER INSERT ON inbox_messages WHEN new.body LIKE '%\"sent %' BEGIN "
        "UPDATE inbox_messages SET body = replace(body, 'sent 1', 'sent 0') "
        "WHERE rowid = new.rowid")),
    5: ("the notice for on_failed is not sent",
        dropped("INSERT ON inbox_jobs WHEN new.payload LIKE '%inbox.failed%'")),
    6: ("a request that has run is reported as failed", trigger(
        "AFTER INSERT ON inbox_replies WHEN new.reply IS NOT NULL BEGIN UPDATE "
        "inbox_replies SET reply = NULL, error = 'planted', error_code = "
        "'handler_failed' WHERE rowid = new.rowid")),
    7: ("a direct turn runs a repeated request key again",
        {"do": "set", "blind": "inbox_replies", "after": "attempts = 1"}),
    8: ("a cancel leaves the timer", dropped(
        "UPDATE ON inbox_steps WHEN new.name = 'inbox.timers' AND "
        "json_array_length(new.result, '$.entries') = 0 AND "
        "json_extract(old.result, '$.entries[0].due') > new.started_at")),
    9: ("a state is reset", changed_state("'{}'")),
    10: ("mail does not wake its actor", dropped(
        "UPDATE OF run_at ON inbox_jobs WHEN new.queue = 'machines' AND "
        "old.status = 'pending' AND new.status = 'pending'")),
}
