"""Begins the trips of workload/trips.hpp, and checks their log."""

import collections
import itertools
import threading
from collections.abc import Callable, Iterator

from .history import History, Tables, record
from .servers import pause

TICKS = ["tick1", "tick2", "tick3"]
EVENTS = sorted(["fee-1", "quote-1", *TICKS,
                 *(f"billed-{item}" for item in ["fee", "quote", *TICKS])])


def begin_trips(inboxctl: Callable[..., dict],
                is_ending: threading.Event) -> None:
    """Repeats each request until it has its reply."""
    for number in itertools.count():
        name = f"trip-{number}"
        while not (result := inboxctl(
                "message", "trips", f"trips/{name}", "call", '{"begin": {}}',
                "--by-key", "--start", "{}", "--message-key", name, "--wait",
                "--timeout", "3s")).get("reply"):
            record("trip_unanswered", name=name, result=result)
            pause(0.2)
        record("trip", name=name, reply=result["reply"])
        if is_ending.wait(0.5):
            return


def effects_happen_once(history: History, tables: Tables) -> Iterator[str]:
    logged = collections.defaultdict(list)
    for name, event in tables.trip_log:
        logged[name].append(event)
    for trip in history.events["trip"]:
        name = trip["name"]
        if sorted(logged[name]) != EVENTS or name not in trip["reply"]:
            yield f"{trip} has logged {logged[name]}"
    if not history.events["trip"]:
        yield "no trip has begun"


def bill_a_tick_twice(_history: History, tables: Tables) -> Callable:
    tables.trip_log = [*tables.trip_log, ("trip-0", "billed-tick2")]
    return effects_happen_once


def lose_a_reply(_history: History, tables: Tables) -> Callable:
    tables.trip_log = [row for row in tables.trip_log if row[1] != "quote-1"]
    return effects_happen_once


RULES = [effects_happen_once]
MISTAKES = [bill_a_tick_twice, lose_a_reply]
