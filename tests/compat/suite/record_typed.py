"""Has a release's own programs write the data that stored_typed.py checks."""

from .stored_typed import add, run_actors, send


def write_actors(system):
    """Leaves no request in inbox.signals but the timers."""
    add(system, "ada", "Zoë's coin", "--message-key", "paid")
    add(system, "ada", "forged", "--message-key", "refused")
    add(system, "ada", "fragile", "--message-key", "thrown")
    add(system, "bob", "coin")
    for days in (1, 30):
        send(system, "tim", {"remind": {"days": days}})
    # A request for a queue without jobs or a service would wait.
    system.inboxctl("message", "vaults", "vaults/sam", "call", "--by-key",
                    '{"add": {"item": "key"}}', "--start", "{}")
    for item in ("gold", "forged"):
        send(system, "sam", {"stow": {"item": item}})
    run_actors(system)


def write_mail(system):
    add(system, "bob", "first", "--message-key", "unread")
    add(system, "bob", "postponed")
    add(system, "bob", "last")
    add(system, "eve", "coin")  # to an actor that has not run yet
    mail = system.json("mail", "wallets", "bob", "--by-key")["messages"]
    system.inboxctl("mail", "wallets", "bob", "--by-key", "--set-aside",
                    mail[-2]["number"])


def write_rates(system):
    """The key has used up its rate, and a job waits."""
    system.enqueue("metered", b"counted", "--key", "ada")
    system.serve("metered")
    system.enqueue("metered", b"limited", "--key", "ada")


def write(system):
    write_actors(system)
    write_mail(system)
    write_rates(system)
