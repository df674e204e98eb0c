"""Draws scenarios: lists of operations that depend only on a seed.

A message is a script. It has an id, a receiver (`to`), effects (`steps`), and
the way in which its handler ends (`end`). Steps hold further messages.
"""

import itertools
import random

MINUTE = 60_000

# The keys of one family are easily mistaken for each other.
KEY_FAMILIES = [
    ["ada", "bob", "cy"],
    ["ada", "bob"],
    ["ada", "ADA", "ada "],
    ["a\tb", "a\nb", "a?b"],
    ["x" * 245 + "1", "x" * 245 + "2"],
    ["Ада 名", "7>x", "o'\"\\%_"],
]
ISOLATIONS = ["READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE", None]
ENDS = {"ok": 60, "refuse": 5, "throw": 4, "flaky": 3, "outage": 8,
        "reject": 3, "overflow": 0.5}
WAYS = {"admin": 2, "service": 2, "insert": 5, "job": 2, "step": 1,
        "workflow": 2, "ask_admin": 2, "ask_service": 6, "ask_handle": 2}
KEYED_WAYS = ["admin", "service", "insert", "ask_admin", "ask_service",
              "ask_service", "ask_handle"]
STEPS = {"send": 6, "ask": 4, "ask_job": 2, "timer": 6, "repeat": 1,
         "later": 3, "cancel": 3, "enqueue": 1, "publish": 1, "erase": 1.5}
COMMANDS = {"set_aside": 4, "cancel": 2, "redrive": 2, "erase": 2,
            "release": 1, "wake": 1, "retry_now": 1, "prune": 1}


class Generator:
    def __init__(self, seed):
        self.dice = random.Random(seed)
        self.ids = itertools.count(1)
        self.actors = self.dice.choice(KEY_FAMILIES)
        self.keyed = []  # the messages that may be repeated
        self.hours = 0

    def chance(self, percent):
        return self.dice.random() * 100 < percent

    def pick(self, weights):
        return self.dice.choices(list(weights), list(weights.values()))[0]

    def delay(self):
        return self.dice.randrange(10 * MINUTE, 50 * MINUTE)

    def script(self, depth, steps=None):
        """A message to the actor that runs it."""
        count = self.dice.choice([0, 0, 1, 1, 2, 3]) if depth else 0
        if steps is None:
            steps = [self.step(depth - 1) for _ in range(count)]
        return {"id": next(self.ids), "end": self.pick(ENDS), "steps": steps}

    def message(self, depth=2, to=None, may_defer=True):
        message = self.script(depth)
        message["to"] = to or self.dice.choice(self.actors)
        if may_defer and self.chance(10):
            self.defer(message)
        return message

    def plain(self, to, *steps):
        return {"id": next(self.ids), "to": to, "end": "ok",
                "steps": list(steps)}

    def defer(self, message):
        keep = {"do": "keep", "promise": message["id"],
                "fails": self.chance(25)}
        then = self.script(0, [keep])
        message.update(name="defer", delay=self.delay())
        message["steps"] += self.dice.choice([
            [],
            [{"do": "timer", "name": f"keep {message['id']}",
              "delay": self.delay(), "message": then}],
            [{"do": "ask", "delay": self.delay(), "then": then,
              "message": self.message(0)}]])

    def step(self, depth, what=None):
        what = what or self.pick(STEPS)
        step = {"do": what}
        if what in ("timer", "repeat", "cancel"):
            step["name"] = self.dice.choice(["t", "u"])
        if what in ("timer", "repeat", "later", "ask", "ask_job"):
            step["delay"] = self.delay()
        if what in ("ask", "ask_job"):
            step["then"] = self.script(0)
        if what in ("send", "ask"):
            step["message"] = self.message(depth)
        elif what in ("timer", "later"):
            step["message"] = self.script(depth)
        elif what == "ask_job":
            step["message"] = self.script(0)
        elif what in ("repeat", "enqueue", "publish"):
            step["message"] = {"id": next(self.ids), "end": "ok", "steps": []}
        return step

    def send(self, way=None, message=None):
        way = way or self.pick(WAYS)
        has_one_type = way in ("step", "workflow", "ask_handle")
        sent = {"op": "send", "way": way,
                "message": message or self.message(may_defer=not has_one_type)}
        if way == "workflow":
            sent["delay"] = self.delay()
        if not has_one_type and not message and self.chance(4):
            sent["message"] = {**self.message(may_defer=False),
                               "name": "novel"}
        if way not in ("job", "step", "workflow") and self.chance(40):
            sent["key"] = f"key {sent['message']['id']}"
            self.keyed.append(sent)
        return sent

    def transaction(self, to=None):
        sends = [self.send("queued" if self.chance(25) else "transaction",
                           self.message(to=to))
                 for _ in range(self.dice.choice([1, 1, 2, 3]))]
        return {"op": "transaction", "sends": sends,
                "isolation": self.dice.choice(ISOLATIONS),
                "commits": self.chance(85)}

    def serve(self, routes=None):
        versions = self.dice.choice([[1], [1], [2], [2], [1, 2]])
        routes = self.chance(70) if routes is None else routes
        return {"op": "serve", "services": [
            {"version": version, "routes": routes, "direct": self.chance(80),
             "workers": self.dice.choice([1, 1, 3])} for version in versions]}

    def advance(self):
        self.hours += 1  # A request key lasts for a day.
        most = 60 if self.hours < 12 else 2
        return {"op": "advance", "by": self.dice.randint(1, most) * MINUTE}

    def operate(self, command=None, actor=None):
        command = command or self.pick(COMMANDS)
        actor = actor or self.dice.choice(self.actors)
        if command == "erase":  # It deletes the replies too.
            self.keyed = [sent for sent in self.keyed
                          if sent["message"]["to"] != actor]
        return {"op": "operate", "command": command, "actor": actor}

    def repair(self):
        return {"op": "repair", "command": self.dice.choice(
            ["resend_all", "resend_all", "resend", "discard"])}

    # Each episode returns some operations. The larger ones only make a meeting
    # of two features likely, and their details are drawn too.

    def one_send(self):
        return [self.send()]

    def one_transaction(self):
        return [self.transaction()]

    def time_passes(self):
        return [self.advance()]

    def quiet(self):
        return [{"op": "settle"}]

    def deployment(self):
        return [self.serve()]

    def one_command(self):
        return [self.operate() if self.chance(60) else self.repair()]

    def repeat_of_key(self):
        if not self.keyed:
            return []
        sent = self.dice.choice(self.keyed)
        ways = KEYED_WAYS[:-1] if "name" in sent["message"] else KEYED_WAYS
        again = {**sent, "way": self.dice.choice(ways)}
        return self.quiet() * self.dice.randint(0, 1) + [again]

    def some_sends(self, to):
        return [self.transaction(to) if self.chance(25) else self.send(
            message=self.message(1, to, may_defer=False))
            for _ in range(self.dice.randint(1, 3))]

    def stop_across_deadline(self):
        actor = self.dice.choice(self.actors)
        steps = [self.step(0, self.dice.choice(
            ["timer", "timer", "later", "later", "ask_job", "ask"]))
            for _ in range(self.dice.randint(1, 4))]
        pauses = self.chance(25)
        stop = ([self.operate("pause")] if pauses
                else [{"op": "serve", "services": []}])
        start = ([self.operate("resume")] if pauses
                 else [self.serve(routes=self.chance(40))])
        return [self.serve(routes=self.chance(50)),
                self.send("ask_service", self.plain(actor, *steps)),
                *self.quiet(), *stop, *self.some_sends(actor), self.advance(),
                *self.some_sends(actor), self.advance(), *start,
                *self.quiet()]

    def old_snapshot(self):
        actor = self.dice.choice(self.actors)
        return [self.serve(routes=False),
                {"op": "begin", "isolation": self.dice.choice(ISOLATIONS)},
                *[op for op in self.some_sends(actor) if op["op"] == "send"],
                self.send(self.dice.choice(["insert", "job"]),
                          self.message(1, actor)),
                self.transaction(actor)]

    def locked_actor(self):
        actor = self.dice.choice(self.actors)
        sends = [self.transaction(actor),
                 self.send("insert", self.message(1, actor))]
        for sent in sends[0]["sends"]:  # With a key it would wait.
            sent["way"] = "queued" if "key" in sent else sent["way"]
        self.dice.shuffle(sends)
        return [{"op": "locked", "actor": actor, "ops": sends},
                *self.some_sends(actor)]

    def backlog(self):
        actor = self.dice.choice(self.actors)
        count = self.dice.choice([5, 20, 20, 270])
        return [{"op": "backlog",
                 "messages": [self.plain(actor) for _ in range(count)]},
                *self.some_sends(actor)]

    def failed_delivery(self):
        actor = self.dice.choice(self.actors)
        return [self.serve(routes=True), *self.quiet(),
                {**self.send("insert", self.plain(actor)), "stalls": True},
                *self.some_sends(actor)]

    def outage(self):
        actor = self.dice.choice(self.actors)
        steps = [self.step(0, self.dice.choice(["timer", "ask", "send"]))
                 for _ in range(2)]
        first = self.plain(actor, *steps)
        if self.chance(50):
            self.defer(first)
        for step in first["steps"]:
            step.get("then", step["message"])["end"] = "outage"
        failing = {**self.message(0, may_defer=False), "end": "outage"}
        return [self.serve(routes=True), {"op": "outage", "on": True},
                self.send("ask_admin", first), self.send(message=failing),
                self.advance(), {"op": "outage", "on": False},
                *self.some_sends(actor), self.repair()]

    def operator_meets_mail(self):
        """The receiver has the newer state, which the older code leaves."""
        asker, receiver = self.dice.sample(self.actors, 2)
        step = self.step(0, self.dice.choice(["ask", "send"]))
        step["message"] = self.plain(receiver)
        if self.chance(50):
            step["message"]["name"] = "novel"
        sent = (self.send("workflow", self.plain(receiver)) if self.chance(30)
                else self.send(message=self.plain(asker, step)))
        serve = {"op": "serve", "services": [{"version": 2, "routes": True}]}
        older = {"op": "serve", "services": [{"version": 1, "routes": True}]}
        command = self.dice.choice(["set_aside", "cancel", "erase"])
        return [serve, self.send("ask_admin", self.plain(receiver)), older,
                sent, self.operate(command, receiver),
                *self.one_command(), self.serve()]

    def crowd(self):
        return [{"op": "crowd", "actor": f"new {next(self.ids)}"}]

    def scenario(self):
        episodes = {
            self.one_send: 30, self.one_transaction: 8, self.time_passes: 8,
            self.quiet: 5, self.deployment: 3, self.one_command: 8,
            self.repeat_of_key: 12, self.stop_across_deadline: 7,
            self.old_snapshot: 4, self.locked_actor: 3, self.backlog: 2,
            self.failed_delivery: 1, self.outage: 4,
            self.operator_meets_mail: 4, self.crowd: 0.3}
        operations = [self.serve()]
        for _ in range(12):
            operations += self.pick(episodes)()
        return operations


def scenario_of(seed):
    return Generator(seed).scenario()
