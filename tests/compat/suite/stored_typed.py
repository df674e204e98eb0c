"""Today's code continues the typed actors that a release stored, with their
mail, timers and replies, and counts its rates."""

import json
from datetime import timedelta

from .deployment import utc_today
from .process import expect, wait_until

THREE_DAYS = 3 * 86400 * 10**6  # in microseconds


def send(system, key, message, *flags):
    return system.inboxctl(
        "message", "wallets", f"wallets/{key}", "call", json.dumps(message),
        "--by-key", "--start", "{}", *flags, check="--wait" not in flags)


def add(system, key, item, *flags):
    return send(system, key, {"add": {"item": item}}, *flags)


def run_actors(system):
    """Returns each actor's state, once no served actor or request is due."""
    queues = "'wallets', 'inbox.signals'"
    if "RECORDING" not in system.environment:
        queues += ", 'vaults'"
    states = []

    def run_once():
        states[:] = system.program("typed")
        return not system.database.sql(
            f"SELECT id FROM inbox_jobs WHERE queue IN ({queues}) "
            "AND finished_at IS NULL "
            f"AND run_at < '{utc_today() + timedelta(days=1)}'")

    wait_until("the actors to be idle", run_once)
    return dict(line.split(" ", 1) for line in states)


def shift_rates(system, microseconds):
    for number in system.database.sql("SELECT id FROM inbox_rates"):
        times, = system.database.sql(
            f"SELECT free_at FROM inbox_rates WHERE id = {number}")
        shifted = " ".join(str(int(time) + microseconds)
                           for time in times.split())
        system.database.sql(
            f"UPDATE inbox_rates SET free_at = '{shifted}', "
            f"all_free_at = all_free_at + {microseconds}, "
            f"prune_at = prune_at + {microseconds} WHERE id = {number}")


def keep_current(system):
    """The dump is two days old, so any service would prune these rows."""
    system.database.sql(
        f"UPDATE inbox_replies SET expires_at = expires_at + {THREE_DAYS}")
    shift_rates(system, THREE_DAYS)


def check_states(system):
    expect("the actors' states", run_actors(system), {
        "wallets/ada": "+Zoë's coin", "wallets/bob": "+coin+first+last",
        "wallets/eve": "+coin", "wallets/tim": "+timer 1",
        "wallets/sam": "+returned forged", "vaults/sam": "+key+gold"})


def check_replies(system):
    """A repeated request gets the stored reply, and does not run."""
    with system.start_program("ask"):
        for actor, key, code, text in [
                ("ada", "paid", 0, "+Zoë's coin"),
                ("ada", "refused", 1, "Zoë refuses it"),
                ("ada", "thrown", 1, "it broke"),
                ("bob", "unread", 0, "+coin+first")]:
            reply = add(system, actor, "again", "--message-key", key, "--wait",
                        "--timeout", "1m")
            expect(f'the reply to "{key}": {reply.stdout}{reply.stderr}',
                   (reply.returncode, text in reply.stdout + reply.stderr),
                   (code, True))


def check_set_aside_mail_and_timer(system):
    for key in ("ada", "bob"):
        command = ("mail", "wallets", key, "--by-key")
        # From a76fbd40 on, the refused message is set aside too.
        number, = [one["number"] for one in system.json(*command)["messages"]
                   if one["state"] == "set_aside"
                   and "forged" not in one["value"]]
        system.inboxctl(*command, "--resend", number, "--topic", "call")
    system.database.sql(
        "UPDATE inbox_jobs SET run_at = '2020-01-01 00:00:00' "
        "WHERE queue = 'inbox.signals' AND finished_at IS NULL")
    states = run_actors(system)
    expect("the states after the resends and the last timer",
           [states[f"wallets/{key}"] for key in ("ada", "bob", "tim")],
           ["+Zoë's coin+fragile", "+coin+first+last+postponed",
            "+timer 1+timer 30"])


def check_rates(system):
    system.enqueue("metered", b"free", "--key", "bob")
    with system.start("serve", "metered"):
        system.wait_for_rows("SELECT id FROM inbox_jobs WHERE queue = 'metered'"
                             " AND partition_key = 'bob' AND status = 'done'")
    expect("the jobs that the stored rate allows",
           [job.payload for job in system.take_deliveries()], [b"free"])
    shift_rates(system, -THREE_DAYS)
    system.inboxctl("release", "metered")
    expect("the job whose key has its permit back",
           [job.payload for job in system.serve("metered")], [b"limited"])


def check(system):
    check_states(system)
    check_replies(system)
    check_set_aside_mail_and_timer(system)
    check_rates(system)
