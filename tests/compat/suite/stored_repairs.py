"""Today's code continues the retries, set-aside mail, removed actors, queued
mail, request keys and schedules that a release stored."""

import json
from datetime import datetime, timedelta, timezone

from .deployment import utc_today
from .process import expect, wait_until
from .stored_calls import expect_logs
from .stored_durable import results


def send(system, actor, name, fields, *flags):
    system.inboxctl("actor", "send", *actor.split("/"), name,
                    json.dumps(fields), *flags)


def note(system, actor, text, *flags):
    send(system, actor, "note", {"text": text}, *flags)


def add_to_basket(system, item, *flags):
    system.inboxctl("message", "baskets", "basket", "items", json.dumps(item),
                    "--by-key", *flags)


def run_actors(system):
    """Returns each actor's log, once no actor or request is due."""
    soon = datetime.now(timezone.utc) + timedelta(hours=1)
    lines = []

    def run_once():
        lines[:] = system.program("repairs")
        return not system.database.sql(
            "SELECT id FROM inbox_jobs WHERE finished_at IS NULL "
            "AND queue IN ('tills', 'booths', 'baskets', 'inbox.signals') "
            f"AND run_at < '{soon:%F %T}'")

    wait_until("the actors to be idle", run_once)
    return dict(line.split(" ", 1) for line in lines)


def set_aside(system, queue):
    """Returns the messages that are set aside, by their actors' keys."""
    return {one["actor"]: one for one
            in system.json("actor", "mail", queue)["messages"]}


def check_removed_actor(system):
    expect("the status of a cancelled actor",
           system.json("actor", "show", "tills", "removed")["actor"]["status"],
           "removed")
    system.inboxctl("redrive", "tills", "--unique", "removed")


def check_first_run(system):
    """Only what was unread, due or in a retry runs."""
    note(system, "tills/ended", "again", "--request-key", "last")
    note(system, "tills/ended", "successor")
    note(system, "tills/waiting", "again", "--request-key", "inserted")
    expect_logs("after the first run", run_actors(system), {
        "booths/recovering": "+first+fragile+last",
        # With its stored try, the message has had both. Otherwise it would
        # hold back the last message for another day.
        "booths/failing": "+first+last",
        "tills/removed": "+first+unread+timer", "tills/ended": "+successor",
        "tills/waiting": "+first+second+third+inserted+timer+later",
        "tills/new": "+Zoë", "tills/mail": "+first", "tills/internal": "",
        "tills/timer": "", "tills/continuation": "",
        "tills/promise": "+linger"})
    expect("the message that has used up its tries",
           list(set_aside(system, "booths")), ["failing"])


def check_bulk_resend(system):
    """The origin of each message decides whether it is sent again, and how."""
    system.inboxctl("actor", "resend", "tills", "--error", "e")
    expect_logs("after a bulk resend", run_actors(system), {
        "tills/mail": "+first+fragile", "tills/internal": "+fragile",
        "tills/timer": "+fragile", "tills/outdated": "",
        "tills/continuation": "+fragile reply +echo", "tills/echo": "+echo",
        "tills/promise": "+linger", "tills/told": "+first",
        "tills/sender": "+returned fragile"})
    expect("the messages that a bulk resend keeps",
           sorted(set_aside(system, "tills")), ["outdated", "promise", "told"])
    for key, name, fields, reply in [
            ("mail", "note", '{"text": "again"}', "+first+fragile"),
            ("continuation", "forward", "{}", "+fragile reply +echo")]:
        expect(f"the reply to the request key of tills/{key}", json.loads(
            system.inboxctl("actor", "ask", "tills", key, name, fields,
                            "--request-key", "resent").stdout), reply)


def check_single_resends(system):
    for key, message in set_aside(system, "tills").items():
        result = system.inboxctl("actor", "resend", "tills", key,
                                 message["number"], check=False)
        expect(f"the resend to tills/{key} is refused: {result.stderr}",
               result.returncode != 0, key == "outdated")
    # A workflow's message has no origin.
    system.inboxctl("mail", "baskets", "--error", "postponed", "--resend-all")
    add_to_basket(system, "end")
    expect_logs("after the resends by number", run_actors(system), {
        "tills/outdated": "", "tills/promise": "+linger+linger",
        "tills/told": "+first+fragile", "tills/sender": "+returned fragile"})
    expect("the workflow with a resent message", results(system, "baskets"),
           ["basket, lamp, desk, vase"])


def check_request_keys(system):
    """A repeat returns the stored job, and only a longer list adds one."""
    ids = "SELECT id FROM inbox_jobs WHERE queue = 'checkouts' ORDER BY id"
    stored = system.database.sql(ids)
    expect("the jobs of repeated requests", system.program("request"),
           [f"{number} known" for number in stored]
           + [f"{system.database.sql(ids)[-1]} new"])
    expect("the checkouts that were unfinished",
           sorted(job.payload for job in system.serve("checkouts")),
           [b"delayed", b"third"])


def slots(system, schedule):
    """Returns the times for which a schedule has added a job, in order."""
    return [datetime.fromisoformat(json.loads(headers)["x-schedule-slot"])
            for headers in system.database.sql(
                "SELECT headers FROM inbox_jobs WHERE queue = 'digests' "
                f"AND payload = '{schedule}' ORDER BY id")]


def check_schedules(system):
    """Each continues after its last slot, and repeats none."""
    stored, daily = slots(system, "all"), slots(system, "once")
    period = timedelta(hours=12)
    count = (datetime.now(timezone.utc) - stored[0]) // period + 1
    midnight = datetime.fromisoformat(f"{utc_today()}T00:00Z")
    with system.start("serve", "digests"):
        wait_until("the schedules to catch up",
                   lambda: len(slots(system, "all")) >= count
                   and slots(system, "once") != daily)
    system.take_deliveries()
    expect("the slots of a schedule with run_all", slots(system, "all")[:count],
           [stored[0] + number * period for number in range(count)])
    expect("the slots of a schedule with run_once", slots(system, "once"),
           [*daily, midnight])


def check(system):
    check_removed_actor(system)
    check_first_run(system)
    check_bulk_resend(system)
    check_single_resends(system)
    check_request_keys(system)
    check_schedules(system)
