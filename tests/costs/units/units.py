"""The units of work, as commands of workload.cpp."""

import dataclasses


@dataclasses.dataclass
class Unit:
    command: str  # "{n}" is the number of the repetition
    size: int = 1  # the units of work in one command
    serves: str = ""  # the queue that the commanded process serves
    other_serves: str = ""  # the queue that a second process serves
    alternates: bool = False  # The two take the commands in turn.
    setup: str = ""  # runs before all repetitions, and may have "{n}" too

    @property
    def has_service(self):
        return bool(self.serves or self.other_serves)


def jobs(queue, count, keys=0):
    return Unit(f"enqueue {queue} {count} {keys}", count, serves=queue)


def request(words, **options):
    return Unit(f"ask {words}", **{"serves": "counters"} | options)


UNITS = {
    "enqueue in a transaction": Unit("enqueue_in_transaction"),
    "send in a transaction": Unit("send_in_transaction idle{n}",
                                  setup="ask idle{n} none"),
    "job, 500 at a time": jobs("plain", 500),
    "job, one at a time": jobs("plain", 1),
    "job with one attempt": jobs("one_attempt", 20),
    "transactional job": jobs("transactional", 20),
    "ordered job, 100 keys": jobs("ordered", 100, keys=100),
    "ordered job, 10 keys": jobs("ordered", 100, keys=10),
    "ordered job, 1 key": jobs("ordered", 20, keys=1),
    "request": request("plain none"),
    "request with a key": request("keyed none key{n}"),
    "request with execute": request("executing execute"),
    "request with set_timer": request("watchdog set_timer"),
    "request beside 1,000 timers": request("timers none",
                                           setup="ask timers add_timers"),
    "request with send": request("sender send"),
    "request with ask": request("asker ask"),
    "request of two processes": request("shared none", alternates=True,
                                        other_serves="counters"),
    "request by the database": request("remote none", serves="",
                                       other_serves="counters"),
}
