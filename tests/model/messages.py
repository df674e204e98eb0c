"""Works out from a history which messages were sent, when, and by whom."""

from collections import defaultdict
from dataclasses import dataclass, field
from math import inf

# These errors answer a request.
FINAL = {"constraint", "refused", "handler_failed", "job_failed", "gave_up"}
# After these errors of a request, it has been stored.
STORED = FINAL | {"timed_out"}
# Their sender has the host's clock, which is behind the test's.
SLOW_CLOCKS = {"admin", "ask_admin", "ask_handle", "step"}


@dataclass
class Message:
    what: str  # "run", "answer" (a continuation) or "failed" (a notice)
    id: int
    to: str
    way: str
    script: dict
    sent: float  # It was sent no earlier than this,
    committed: float  # and committed no later than this.
    origin: dict | None = None  # the journal's row of its sender
    place: tuple | None = None  # its sender or transaction, and its index
    due: float | None = None  # of a timer, or the time-out of an ask
    name: str | None = None  # of a timer
    request: "Message | None" = None  # that it answers
    has_slow_clock: bool = False
    sends: list = field(default_factory=list)  # of a program
    rows: list = field(default_factory=list)  # in which it took effect
    calls: list = field(default_factory=list)
    resent: list = field(default_factory=list)  # the operator's commands

    @property
    def label(self):
        return self.what, self.id

    @property
    def is_deadline(self):
        return self.way in ("timer", "repeat", "later")

    def __str__(self):
        return f"{self.what} {self.id} ({self.way}) to {self.to[-12:]!r}"


class Messages:
    def __init__(self, history):
        self.history = history
        self.all = {}
        self.jobs = []  # that actors have added: (script, row)
        self.rows_of = defaultdict(list)  # by actor
        for sent in history.sends:
            self.add_send(sent)
        for number, row in enumerate(history.rows):
            row["number"] = number
            self.rows_of[row["actor"]].append(row)
        self.strays = [row for row in self.in_causal_order()
                       if not self.add_row(row)]
        for call in history.calls:
            if message := self.all.get((call["what"], call["id"])):
                message.calls.append(call)
        for command in history.commands:
            for label in command["removed"] & self.all.keys():
                if command["command"].startswith("resend"):
                    self.all[label].resent.append(command)

    def __iter__(self):
        return iter(self.all.values())

    def in_causal_order(self):
        return sorted(self.history.rows, key=lambda row: row["began"])

    def add(self, message):
        return self.all.setdefault(message.label, message)

    def add_send(self, sent):
        if sent.get("rolled_back"):
            return
        script = sent["message"]
        message = self.add(Message("run", script["id"], script["to"],
                                   sent["way"], script, sent["began"], inf))
        if "batch" in sent and not message.sends:
            message.place = (sent["batch"], len(self.all))
        message.sends.append(sent)
        message.has_slow_clock |= sent["way"] in SLOW_CLOCKS
        if sent.get("error", "timed_out") in STORED:
            message.committed = min(message.committed, sent["ended"])

    def add_row(self, row):
        """Returns whether anybody has sent the row's message."""
        message = self.all.get((row["what"], row["id"]))
        if not message or message.to != row["actor"]:
            return False
        message.rows.append(row)
        row["steps"] = message.script.get("steps", [])
        if len(message.rows) == 1:
            for index, step in enumerate(row["steps"]):
                self.add_step(step, row, index)
        return True

    def add_step(self, step, row, index):
        what, script = step["do"], step.get("message")
        due = row["now"] + 1000 * step.get("delay", 0)
        request = None
        if what in ("send", "ask"):
            request = self.add(Message(
                "run", script["id"], script["to"], what, script, row["began"],
                row["seen"], row, ((row["actor"], row["life"]),
                                   (row["count"], index))))
        if what in ("timer", "repeat", "later"):
            self.add(Message("run", script["id"], row["actor"], what, script,
                             due, max(due, row["seen"]), row, due=due,
                             name=step.get("name")))
        if what in ("ask_job", "enqueue", "publish"):
            self.jobs.append(script)
        if what in ("ask", "ask_job"):
            request = request or Message("job", script["id"], "", what, script,
                                         row["began"], row["seen"], row)
            self.add(Message("answer", step["then"]["id"], row["actor"], what,
                             step["then"], row["began"], inf, row, due=due,
                             request=request))
        if what == "send":
            self.add(Message("failed", script["id"], row["actor"], what, {},
                             row["began"], inf, row, request=request))

    # What has become of actors and messages.

    def commands(self, actor, *names):
        return [command for command in self.history.commands
                if command["command"] in names and command["actor"] == actor
                and "error" not in command]

    def removal(self, message, until=inf):
        """The first command that may have removed it with its receiver."""
        since = message.origin["began"] if message.origin else message.sent
        return next((command
                     for command in self.commands(message.to, "erase", "cancel")
                     if since < command["ended"] and command["began"] < until),
                    None)

    def taken_aside(self, message):
        return next((command for command in self.history.commands
                     if command["command"] in ("set_aside", "cancel")
                     and message.label in command["added"]), None)

    def was_set_aside(self, message):
        return message.label in self.history.set_aside or any(
            message.label in command["removed"]
            for command in self.history.commands)

    def later_rows(self, row):
        return [other for other in self.rows_of[row["actor"]]
                if other["life"] == row["life"]
                and other["count"] >= row["count"]]

    def erasing_row(self, row):
        """The row with which the actor of this one has erased itself."""
        return next((other for other in self.later_rows(row)
                     if {"do": "erase"} in other.get("steps", [])), None)

    def ending_row(self, message):
        """The row that has cancelled, replaced or erased a deadline."""
        for row in self.later_rows(message.origin):
            steps = row.get("steps", [])
            if {"do": "erase"} in steps:
                return row
            if row is message.origin:
                steps = steps[1 + [step.get("message") for step in steps].index(
                    message.script):]
            if message.name and any(step.get("name") == message.name
                                    for step in steps):
                return row
        return None

    def quiet_after(self, time):
        return next((quiet for quiet in self.history.quiet_times
                     if quiet > time), inf)

    def ended_by(self, request):
        """A time by which a request's first outcome had been committed."""
        if request.what == "job":
            return min((job["seen"] for job in self.history.jobs.get(
                request.id, {}).values()), default=inf)
        if request.script.get("name") == "defer" or not request.calls:
            return inf
        if request.rows and not request.resent:
            return request.rows[0]["seen"]
        return self.quiet_after(request.calls[0]["began"])
