"""The processes, faults and rules for workload/front.cpp.

A process changes its version at each restart, so that every kill is also a
step of a roll-out or a rollback.
"""

import collections
import json
import os

from .processes import Network, Process
from .servers import free_port, run

FRONT = "front"
SERVICES = ["box-office-0", "box-office-1"]
LOST_AFTER = 2


def start_all(program, database):
    run(program, "migrate", "1",
        env={**os.environ, "FAULT_URL": database.url(database.ports),
             "FAULT_BROKER": "redis://127.0.0.1"})
    node_ports = [free_port() for _ in SERVICES]
    running = {}
    for name, port, versions in zip(SERVICES, node_ports, ("12", "21")):
        network = Network(database.ports)
        running[name] = Process(
            name, [[program, "serve", version] for version in versions],
            {"FAULT_URL": database.url(list(network.ports.values())),
             "FAULT_BROKER": "redis://127.0.0.1", "FAULT_NODE_PORT": str(port)},
            network, 0)
    network = Network(node_ports)
    running[FRONT] = Process(
        FRONT, [[program, "ask", version] for version in "12"],
        {"FAULT_SERVICES": " ".join(
            f"127.0.0.1:{port}" for port in network.ports.values())},
        network, 0)
    return running


def plan_series(chance):
    """Kind, target and seconds. The services end with different versions."""
    first, second = chance.sample(SERVICES, 2)
    return [("kill", first, 0), ("cut", FRONT, 0.5), ("drain", second, 0),
            ("kill", FRONT, 0), ("silence", FRONT, 1.5 * LOST_AFTER),
            ("freeze", chance.choice(SERVICES), 2 * LOST_AFTER)]


def read_runs(database):
    """The numbers of each queue and key as they ran, each with a detail."""
    runs = {}
    for queue, actor, key, payload, job in database.sql(
            "SELECT queue, coalesce(unique_key, '-'), "
            "coalesce(partition_key, '-'), payload, id FROM front_jobs "
            "WHERE queue IN ('halls', 'letters') ORDER BY id;"):
        if queue == "halls":
            runs[queue, actor.split("/")[1]] = [
                tuple(hold) for hold in json.loads(payload).get("holds", [])]
        else:
            runs.setdefault((queue, key), []).append((int(payload), int(job)))
    return runs


def replies(history):
    return {(reply["queue"], reply["key"], reply["number"]): reply
            for reply in history.events["front_reply"]}


def front_requests_run_once(_history, tables):
    for address, runs in tables.front.items():
        counted = collections.Counter(number for number, _ in runs)
        yield from (f"{address}: {number} ran {count} times"
                    for number, count in counted.items() if count > 1)


def front_replies_are_true(history, tables):
    for (queue, key, number), reply in replies(history).items():
        runs = tables.front.get((queue, key), [])
        if "place" in reply:
            at = runs[reply["place"]:reply["place"] + 1]
            is_true = [ran for ran, _ in at] == [number]
        elif "job" in reply:
            is_true = (number, reply["job"]) in runs
        else:
            is_true = (reply["fate"] == "may_have_run"
                       or number not in dict(runs))
        if not is_true:
            yield f"the tables contradict {reply}"


def front_requests_keep_order(history, tables):
    """A request may run late only if its sender was told that it may."""
    known = replies(history)
    for (queue, key), runs in tables.front.items():
        numbers = [number for number, _ in runs
                   if "error" not in known.get((queue, key, number), {})]
        if numbers != sorted(numbers):
            yield f"{queue} {key} ran in the order {numbers}"


def front_requests_are_answered(history, _tables):
    """Only the end of the front node leaves a request without a result."""
    known = replies(history)
    killed = {request["pid"] for request in history.events["front_request"]
              } - {history.events["front_request"][-1]["pid"]}
    for request in history.events["front_request"]:
        for queue in ("halls", "letters"):
            reply = known.get((queue, request["key"], request["number"]))
            if "error" in reply if reply else request["pid"] not in killed:
                yield f"{queue} gave {reply} for {request}"


def enough_rollouts(history, tables):
    versions = {request["key"]: request["version"]
                for request in history.events["front_request"]}
    met = {(versions[key], version) for (queue, key), runs
           in tables.front.items() if queue == "halls" for _, version in runs}
    for pair in {(1, 2), (2, 1)} - met:
        yield f"no front node and service had the versions {pair}"


def change_runs(tables, change):
    tables.front = {key: change(runs) for key, runs in tables.front.items()}


def repeat_a_front_request(_history, tables):
    change_runs(tables, lambda runs: runs + runs[-1:])
    return front_requests_run_once


def lose_a_front_request(_history, tables):
    change_runs(tables, lambda runs: runs[1:])
    return front_replies_are_true


def swap_front_requests(_history, tables):
    change_runs(tables, lambda runs: runs[1::-1] + runs[2:])
    return front_requests_keep_order


def lose_a_front_reply(history, _tables):
    history.events["front_reply"].pop()
    return front_requests_are_answered


def run_one_version(_history, tables):
    change_runs(tables, lambda runs: [(number, 1) for number, _ in runs])
    return enough_rollouts


RULES = [front_requests_run_once, front_replies_are_true,
         front_requests_keep_order, front_requests_are_answered,
         enough_rollouts]
MISTAKES = [repeat_a_front_request, lose_a_front_request, swap_front_requests,
            lose_a_front_reply, run_one_version]
