"""The ten guarantees of durable actors. Each function checks one of them.

It yields the name of a broken rule, and what has happened.
"""

from collections import defaultdict
from itertools import combinations, pairwise
from math import inf

from messages import FINAL, SLOW_CLOCKS, STORED, Messages


def one_at_a_time(messages):
    history = messages.history
    for actor, rows in messages.rows_of.items():
        lives = defaultdict(list)
        for row in rows:
            lives[row["life"]].append(row["count"])
        for counts in lives.values():
            if counts != list(range(1, len(counts) + 1)):
                yield "state_differs", f"{actor!r} has counted {counts}"
        state = history.actors.get(actor, {"count": 0})
        if state["count"] not in (0, len(lives[state.get("life")])):
            yield "state_differs", f"{actor!r} ends as {state}"
    for row in messages.strays:
        yield "effect_without_commit", f"nobody has committed {row}"
    for script in messages.jobs:
        if len(history.jobs.get(script["id"], {})) != 1:
            yield "commit_without_effect", f"job {script['id']}"
    added = {script["id"] for script in messages.jobs}
    for number in history.jobs.keys() - added:
        if ("run", number) not in messages.all:
            yield "effect_without_commit", f"nobody has added job {number}"


def has_reader(message):
    """Whether its sender gets a refusal."""
    return message.way in ("send", "ask", "workflow") or any(
        sent["way"].startswith("ask_") for sent in message.sends)


def once(messages):
    for message in messages:
        if len(message.rows) > 1 and message.way != "repeat":
            if not any(sent["key"] for sent in message.sends):
                yield "ran_twice", str(message)
        if message.what != "run" or message.committed > messages.history.end:
            continue
        if messages.was_set_aside(message) or messages.removal(message):
            if message.rows or not message.resent:
                continue
        if message.rows:
            yield from promise_is_kept(messages, message)
        elif not is_accounted_for(messages, message):
            yield "vanished", str(message)


def is_accounted_for(messages, message):
    last_resend = max((one["began"] for one in message.resent), default=0)
    return (message.label in messages.history.set_aside
            or any(message.label in command["removed"]
                   for command in messages.history.commands
                   if command["began"] > last_resend)
            or messages.removal(message)
            or (message.is_deadline and messages.ending_row(message))
            or (message.script.get("end") == "refuse" and message.calls
                and has_reader(message) and not message.resent))


def keeping_row(messages, message):
    """The row that has answered the message's promise, and whether well."""
    for row in messages.later_rows(message.rows[0]):
        for step in row.get("steps", []):
            if step.get("promise") == message.id:
                is_ok = row["what"] == "run" or row["result"].startswith("ok")
                return row, is_ok and not step["fails"]
    return None, False


def failed_continuations(messages, message):
    """The ids of those that were set aside, each of which fails its promise."""
    return {step["then"]["id"] for step in message.script["steps"]
            if "then" in step and messages.was_set_aside(
                messages.all["answer", step["then"]["id"]])}


def promise_is_kept(messages, message):
    if message.script.get("name") == "defer" and not has_reader(message):
        if not (keeping_row(messages, message)[1]
                or messages.was_set_aside(message)
                or failed_continuations(messages, message)):
            yield "promise_failure_vanished", str(message)


def first_end(messages, request):
    """The command that has set it aside, unless it had failed before."""
    end = messages.taken_aside(request)
    if end and any(resend["began"] < end["began"] for resend in request.resent):
        return None
    return end


def arrivals(messages, actor):
    """The actor's messages in the order in which they took effect.

    Each has the times between which it has got its place.
    """
    for row in messages.rows_of[actor]:
        message = messages.all.get((row["what"], row["id"]))
        if not message or row is not next(iter(message.rows), None):
            continue
        if messages.removal(message, until=row["seen"]):
            continue  # A redrive has brought it back, or it had still waited.
        sent, committed, is_deadline = message.sent, message.committed, False
        if message.resent:
            # A timer is due again by the operator's clock, which is slow.
            sent = 0 if message.name else message.resent[-1]["began"]
            committed = message.resent[-1]["ended"]
        elif row["result"] == "timed_out" and row["now"] >= message.due:
            sent, is_deadline = message.due, True
            committed = max(message.due, message.origin["seen"])
        elif message.request and (end := first_end(messages, message.request)):
            sent, committed = end["began"], end["ended"]
        elif message.request:
            calls = message.request.calls
            sent = calls[0]["began"] if calls else sent
            committed = messages.ended_by(message.request)
        else:
            is_deadline = message.is_deadline
        yield message, sent, committed, is_deadline


def meets_slow_clock(messages, delayed):
    """Whether a sender has moved mail, and could not know that this was due."""
    times = [sent["began"] for sent in messages.history.sends
             if sent["way"] in SLOW_CLOCKS
             and sent["message"]["to"] == delayed.to]
    times += [command["began"] for command in messages.history.commands
              if command["command"].startswith("resend")]
    return any(delayed.due < time < delayed.rows[0]["began"] for time in times)


def overtakings(messages):
    for actor in messages.rows_of:
        for first, second in combinations(arrivals(messages, actor), 2):
            early, sent, _, is_deadline = first
            late, _, committed, meets_deadline = second
            is_plain = not early.resent and not late.resent
            has_one_sender = (is_plain and early.place and late.place
                              and early.place[0] == late.place[0])
            if late.way == "later" and meets_slow_clock(messages, late):
                continue
            if committed < sent or (has_one_sender
                                    and late.place[1] < early.place[1]):
                yield early, late, is_deadline, meets_deadline


def in_order(messages):
    for early, late, *deadlines in overtakings(messages):
        if not any(deadlines):
            yield "overtaken", f"{early} came before {late}"


def has_slow_clock(messages, message):
    """An operator's clock also stamps the error that its command causes."""
    return message.has_slow_clock or message.resent or (
        message.request and operator_end(messages, message.request))


def deadlines_in_order(messages):
    for early, late, is_deadline, meets_deadline in overtakings(messages):
        if is_deadline:
            yield "deadline_overtook", f"{early} came before {late}"
        elif meets_deadline and not has_slow_clock(messages, early):
            yield "deadline_overtaken", f"{early} came before {late}"
    for message in messages:
        if message.is_deadline and message.rows:
            if message.rows[0]["now"] < message.due:
                yield "fired_early", str(message)
    for request, result, due in outcomes(messages):
        if result == "timed_out" and messages.ended_by(request) < due:
            if not (messages.removal(request) or request.resent):
                yield "timely_reply_timed_out", str(request)


def outcomes(messages):
    """Each request of an actor or a workflow, its result and its deadline."""
    for message in messages:
        if message.what == "answer" and message.rows:
            yield message.request, message.rows[0]["result"], message.due
        if message.way == "workflow":
            sent = message.sends[0]
            jobs = messages.history.jobs.get(message.id, {}).values()
            yield (message, next((job["result"] for job in jobs), None),
                   sent["began"] + 1000 * sent["delay"])


def is_alive(messages, message):
    """Whether the actor that waits for a continuation or a notice still is."""
    return (not messages.erasing_row(message.origin)
            and not messages.removal(message))


def operator_end(messages, request):
    """The command that has ended a request before it ran."""
    until = request.calls[0]["began"] if request.calls else inf
    taken = messages.taken_aside(request)
    removal = messages.removal(request, until)
    return taken or (removal if not request.calls else None)


def was_told(messages, message, time):
    """Whether a sender without a request key had a final error by then."""
    if message.what != "run" or (
            message.resent and message.resent[0]["began"] < time):
        return False
    errors = [row for other in messages if other.request is message
              for row in other.rows if row["began"] < time
              and (other.what == "failed" or row["result"] in FINAL)]
    return errors or any(
        sent.get("fate") == "ended" and not sent["key"] and sent["ended"] < time
        for sent in message.sends)


def sender_learns(messages):
    for request, result, due in outcomes(messages):
        command = operator_end(messages, request)
        if result is None:
            yield "not_told", str(request)
        elif result == "timed_out" and command and command["ended"] < due:
            yield "operator_end_not_told", f"{command['command']} of {request}"
        elif not fits(messages, request, result):
            yield "wrong_outcome", f"{request} gave {result}"
    for message in messages:
        if message.what == "answer" and not message.rows:
            if is_alive(messages, message) and not message.calls \
                    and not messages.was_set_aside(message):
                yield "not_told", str(message)
        if message.what == "failed":
            yield from notice_fits(messages, message)
        for command in message.resent:
            if command["command"] == "resend_all" and was_told(
                    messages, message, command["began"]):
                yield "told_message_resent", str(message)
        if message.rows and not message.resent and was_told(
                messages, message, message.rows[0]["began"]):
            yield "told_message_ran", str(message)


def fits(messages, request, result):
    if request.what == "job":
        is_done = request.script["end"] == "ok"
        return result in ("timed_out",
                          f"ok {request.id}" if is_done else "job_failed")
    if result.startswith("ok"):
        return result == f"ok {request.id}" and request.rows
    return (result == "timed_out" or not request.rows or request.resent
            or request.script.get("name") == "defer"
            or messages.removal(request))


def notice_fits(messages, notice):
    sent = notice.request
    if sent.script.get("name") == "defer" and sent.rows:
        return
    has_failed = not sent.rows or sent.resent
    if notice.rows and not has_failed:
        yield "wrong_outcome", f"{sent} ran, and its sender got a failure"
    if notice.rows or not has_failed or messages.was_set_aside(notice):
        return
    if operator_end(messages, sent) or messages.removal(sent):
        if is_alive(messages, notice):
            yield "operator_end_not_told", str(sent)
    elif is_alive(messages, notice):
        yield "not_told", str(sent)
    elif any("inbox.failed" in letter["value"]
             for letter in messages.history.dead_letters):
        yield "notice_for_erased_sender", str(sent)
    elif not (messages.was_set_aside(sent) or messages.removal(notice)):
        yield "refusal_vanished", str(sent)


def errors_mean_one_thing(messages):
    for sent in messages.history.sends:
        allowed = STORED | {"conflict"}
        if sent.get("follows_cut"):
            allowed = allowed | {"connection_lost"}
        if sent.get("error", "conflict") not in allowed:
            yield "error_without_fault", f"{sent['way']}: {sent['text']}"
        if sent["way"].startswith("ask") and "error" in sent and (
                sent["fate"] == "ended") != (sent["error"] in FINAL):
            yield "wrong_fate", f"{sent['error']} is {sent['fate']}"
    for message in messages:
        errors = [sent.get("error") for sent in message.sends]
        if message.rows and errors and all(
                error and error not in STORED | {"outcome_unknown"}
                for error in errors):
            yield "unsent_request_ran", f"{message} gave {errors}"
        for sent in message.sends:
            error = sent.get("error")
            if error == "timed_out" and sent.get("is_last"):
                yield "final_failure_as_timed_out", str(message)
            if error in STORED - {"timed_out"} and message.rows and not (
                    message.resent or message.script.get("name") == "defer"
                    or messages.removal(message)):
                yield "failed_request_ran", f"{message} gave {error}"


def key_runs_once(messages):
    for message in messages:
        asks = [sent for sent in message.sends if sent["way"].startswith("ask")]
        if len(message.rows) > 1 and any(sent["key"] for sent in message.sends):
            yield "key_ran_twice", str(message)
        for sent in asks:
            if "value" in sent and not (
                    message.rows and sent["value"] == f"ok {message.id}"):
                yield "wrong_answer", f"{message} gave {sent['value']}"
        if not (asks and asks[-1].get("is_last") and message.rows):
            continue
        error = asks[-1].get("error")
        if message.script.get("name") != "defer":
            if error:
                yield "wrong_answer", f"{message} ran, but gave {error}"
        elif error == "handler_failed":
            row, is_kept = keeping_row(messages, message)
            failed = failed_continuations(messages, message)
            if is_kept and failed <= {row["id"]}:
                yield "key_answer_outdated", str(message)


def ended_timers_stay_silent(messages):
    for message in messages:
        if not message.is_deadline or not message.rows:
            continue
        row, ending = message.rows[-1], messages.ending_row(message)
        if row["life"] != message.origin["life"] or (
                ending and ending["count"] < row["count"]):
            rule = "resent" if message.resent else "fired"
            yield f"ended_timer_{rule}", str(message)


def states_stay(messages):
    history = messages.history
    for actor, rows in messages.rows_of.items():
        removals = messages.commands(actor, "erase", "cancel")
        gone = {"life": None, "seen": inf}
        final = {**gone, **history.actors.get(actor, {})}
        for row, following in pairwise([*rows, final]):
            between = [command["command"] for command in removals
                       if row["began"] < command["ended"]
                       and command["began"] < following["seen"]]
            erases = {"do": "erase"} in row.get("steps", [])
            if following["life"] != row["life"] and not (erases or between):
                yield "state_lost", f"{actor!r} after {row['id']}"
            if following["life"] == row["life"] and erases:
                yield "state_came_back", f"{actor!r} after {row['id']}"
        for command in messages.commands(actor, "erase"):
            lives = {row["life"] for row in rows
                     if row["seen"] < command["began"]}
            if any(row["life"] in lives for row in [*rows, final]
                   if row.get("began", inf) > command["ended"]):
                yield "state_came_back", f"{actor!r} after an erase"
    for actor, state in history.actors.items():
        # An unknown message fails without a call, and keeps its actor.
        if state["count"] == 0 and all(
                message.script.get("end") == "refuse" and (
                    message.calls or not messages.was_set_aside(message))
                for message in messages if message.to == actor):
            yield "refusal_left_actor", repr(actor)


def everyone_gets_a_turn(messages):
    history = messages.history
    for stall in history.stalls:
        yield "stalled", stall
    for actor in history.starved:
        yield "starved", f"{actor!r} did not start beside late ticks"
    for actor in {call["actor"] for call in history.calls}:
        calls = [(call["what"], call["id"]) for call in history.calls
                 if call["actor"] == actor]
        for first, second, third in zip(calls, calls[1:], calls[2:]):
            message = messages.all.get(first)
            if first == second == third and message and not message.resent \
                    and message.script.get("end") == "overflow":
                yield "hopeless_message_retried", str(message)


GUARANTEES = [one_at_a_time, once, in_order, deadlines_in_order, sender_learns,
              errors_mean_one_thing, key_runs_once, ended_timers_stay_silent,
              states_stay, everyone_gets_a_turn]


def judge(history):
    """Returns an example for each broken rule, such as "3 overtaken"."""
    messages = Messages(history)
    broken = {}
    for number, check in enumerate(GUARANTEES, 1):
        if number == 10 or not history.stalls:  # The rest would follow.
            for rule, example in check(messages):
                broken.setdefault(f"{number} {rule}", example)
    return broken
