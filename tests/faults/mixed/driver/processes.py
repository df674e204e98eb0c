"""The processes of the workload, each behind proxies of its own."""

import itertools
import os
import signal
import struct
import subprocess
import threading
from pathlib import Path

from .configuration import STANDARD_QUEUES, described_queues
from .history import record
from .servers import free_port, pause

WORKERS = ["worker-0", "worker-1", "worker-2"]
NODES = ["node-0", "node-1"]
PRODUCERS = ["producer-0", "producer-1", "shopper"]
NODE_SERVICES = WORKERS[:2]
PROGRAM_HOSTS = ["programs", *NODES]
ALL = WORKERS + PROGRAM_HOSTS + PRODUCERS

HERE = Path(__file__).resolve().parents[1]
# Debian's Python has Debian's database drivers.
SHOPPER = ["env", f"PYTHONPATH={HERE.parents[2] / 'apps/demos'}",
           "/usr/bin/python3", "-B", HERE / "shopper.py"]


def set_clock(process, seconds):
    file = os.open(f"{process}.clock", os.O_WRONLY | os.O_CREAT, 0o644)
    os.write(file, struct.pack("i", seconds))
    os.close(file)


class Network:
    """Forwards a process's connections, so that they can be cut or silenced."""

    def __init__(self, targets):
        self.ports = {target: free_port() for target in targets}
        self.proxies = []
        self.start()

    def start(self):
        self.proxies = [subprocess.Popen(
            ["socat", f"TCP-LISTEN:{port},bind=127.0.0.1,fork,reuseaddr,"
             "nodelay,backlog=200", f"TCP:127.0.0.1:{target},nodelay"],
            stderr=subprocess.DEVNULL, start_new_session=True)
            for target, port in self.ports.items()]

    def signal(self, number, only=None):
        for target, proxy in zip(self.ports, self.proxies):
            if only in (None, target):
                os.killpg(proxy.pid, number)

    def cut(self):
        self.signal(signal.SIGKILL)
        for proxy in self.proxies:
            proxy.wait()


class Process:
    """Starts a process again whenever it ends, and records each exit."""

    def __init__(self, name, commands, variables, network, seed):
        self.name, self.network, self.variables = name, network, variables
        self.commands = itertools.cycle(commands)
        self.seeds = itertools.count(seed)
        self.expected_exit = None
        self.is_wanted = True
        self.child = self.launch(next(self.commands))
        self.watcher = threading.Thread(target=self.watch, daemon=True)
        self.watcher.start()

    def launch(self, command):
        record("launch", process=self.name, program=str(command[0]))
        with open(f"{self.name}.log", "ab") as log:
            return subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env={**os.environ, **self.variables, "FAULT_PROCESS": self.name,
                     "FAULT_SEED": str(next(self.seeds))})

    def last_line(self):
        log = Path(f"{self.name}.log").read_text("utf-8", "replace")
        return log.rstrip().rpartition("\n")[2]

    def watch(self):
        while True:
            code = self.child.wait()
            expected, self.expected_exit = self.expected_exit, None
            record("exit", process=self.name, code=code, expected=expected,
                   last_line="" if code == expected else self.last_line())
            if not self.is_wanted:
                return
            pause(0.3)
            # A failed start must not change which versions meet.
            self.child = self.launch(
                self.child.args if expected is None else next(self.commands))

    def end(self, number, expected_exit):
        child = self.child
        if child.poll() is not None:
            return
        self.expected_exit = expected_exit
        child.send_signal(number)
        try:
            child.wait(90)
        except subprocess.TimeoutExpired:
            record("hang", process=self.name)
            child.kill()


def queues_of(worker, database):
    names = [name for name in STANDARD_QUEUES
             if name not in ("program", "remote", "sales")]
    names += described_queues(database.forms)
    if database.ports or worker == WORKERS[0]:
        return names
    # SQLite keeps these locks in the memory of one process.
    return [name for name in names
            if not name.startswith(("advisory", "limited", "paced"))]


def start_all(builds, database, broker, seed):
    """With several builds, a process changes its build at each restart."""
    node_ports = {name: free_port() for name in NODE_SERVICES}
    processes = {}
    for number, name in enumerate(ALL):
        network = Network(
            node_ports.values() if name in NODES else
            [*database.ports, *([broker.port] if name in WORKERS else [])])
        ports = network.ports
        variables = {
            "FAULT_URL": database.url([ports.get(p) for p in database.ports]),
            "FAULT_BROKER": f"redis://127.0.0.1:{ports.get(broker.port, 1)}",
            "FAULT_QUEUES": " ".join(queues_of(name, database)),
            "FAULT_NODE_PORT": str(node_ports.get(name, "")),
            "FAULT_INGESTS": "yes" if name == WORKERS[-1] else ""}
        if name in NODES:
            role = ["inboxctl", "node", "remote",
                    *(f"--join=127.0.0.1:{port}" for port in ports.values())]
        elif name in PROGRAM_HOSTS:
            role = ["inboxctl", "serve", "program", "--wait"]
        else:
            role = ["workload", "serve" if name in WORKERS else "produce"]
        commands = [[build[role[0]], *role[1:]]
                    for build in builds[::1 if number % 2 else -1]]
        if name == "shopper":
            commands = [SHOPPER]
        set_clock(name, 0)
        processes[name] = Process(name, commands, variables, network,
                                  seed + 1000 * number)
    return processes
