"""Plans faults from a seed, and causes them."""

import concurrent.futures
import dataclasses
import errno
import os
import shutil
import signal
import threading
import time
from pathlib import Path

from . import front, processes
from .configuration import LEASE
from .history import record
from .servers import DISK, pause, run

SERVICES = processes.WORKERS + processes.PROGRAM_HOSTS
SPARE_BYTES = 64 << 20  # more than the servers write while their disk shrinks


@dataclasses.dataclass
class Fault:
    kind: str
    target: str = ""  # a process, if the fault has one
    seconds: float = 0  # how long it lasts
    delay: float = 0  # after the fault before it
    variant: bool = False  # see the method of its kind


def plan_round(chance, database, number):
    """Four series that run at the same time, with each kind at least once.

    Faults of the whole database begin late. They could explain any duplicate,
    so each round has a part without them, and begins without any fault.
    """
    connected = [name for name in processes.ALL if database.ports
                 or name in processes.WORKERS + processes.NODES]
    lock_seconds = LEASE * (10 if number % 8 == 7 else 1.25)

    def series(delay, *kinds):
        faults = [Fault(kind, chance.choice(targets or [""]),
                        seconds * chance.uniform(0.75, 1.25),
                        chance.uniform(0.3, 1.5), chance.random() < 0.5)
                  for kind, targets, seconds in kinds]
        chance.shuffle(faults)
        faults[0].delay += delay
        return faults

    return [
        series(4, ("kill_relay", processes.WORKERS, 1),
               ("kill", processes.ALL, 0),
               ("kill", processes.ALL, 0), ("drain", SERVICES, 0),
               ("kill_program", None, 0),
               ("freeze", SERVICES, 1.5 * LEASE), ("cut", connected, 1),
               ("silence", connected, 1.5 * LEASE)),
        series(17, *((kind, None, 0) for kind in database.faults),
               ("fill_disk", None, 2), ("lock_rows", None, lock_seconds),
               *[("lock_table", None, lock_seconds)] * bool(database.ports),
               ("shift_clock", processes.WORKERS, 2)),
        series(3, ("restart_broker", None, 2), ("hold_snapshot", None, 15)),
        [Fault(kind, target, seconds, chance.uniform(2, 3),
               chance.random() < 0.5)
         for kind, target, seconds in front.plan_series(chance)]]


def watch_for_stalls():
    """A machine too busy to run this thread can also miss a lease."""
    while True:
        begun = time.monotonic()
        pause(0.1)
        if time.monotonic() - begun > LEASE / 4:
            record("fault", kind="stall", target="", begun=begun)


class Injector:
    """Has a method for each kind of fault, which returns when that is over."""

    def __init__(self, database, broker, running):
        self.database, self.broker, self.running = database, broker, running
        threading.Thread(target=watch_for_stalls, daemon=True).start()

    def run_round(self, plan):
        with concurrent.futures.ThreadPoolExecutor(len(plan)) as threads:
            list(threads.map(self.run_series, plan))

    def run_series(self, faults):
        for fault in faults:
            pause(fault.delay)
            begun = time.monotonic()
            if getattr(self, fault.kind)(fault) is not False:
                record("fault", kind=fault.kind, target=fault.target,
                       begun=begun)

    def kill(self, fault):
        self.running[fault.target].end(signal.SIGKILL, -signal.SIGKILL)

    def kill_relay(self, fault):
        """Each worker relays. Its broker falls silent, so it holds records."""
        network = self.running[fault.target].network
        network.signal(signal.SIGSTOP, only=self.broker.port)
        pause(fault.seconds)
        begun = time.monotonic()
        self.kill(fault)
        record("fault", kind=fault.kind, target=fault.target, begun=begun)
        network.cut()
        network.start()
        return False

    def drain(self, fault):
        self.running[fault.target].end(signal.SIGTERM, 0)

    def kill_program(self, fault):
        """The program records the fault; see program.py."""
        Path("kill_program").touch()
        return False

    def freeze(self, fault):
        child = self.running[fault.target].child
        child.send_signal(signal.SIGSTOP)
        pause(fault.seconds)
        child.send_signal(signal.SIGCONT)

    def cut(self, fault):
        network = self.running[fault.target].network
        network.cut()
        pause(fault.seconds)
        network.start()

    def silence(self, fault):
        """The bytes that were held back arrive late. In the variant, never."""
        network = self.running[fault.target].network
        network.signal(signal.SIGSTOP)
        pause(fault.seconds)
        if fault.variant:
            network.cut()
            network.start()
        else:
            network.signal(signal.SIGCONT)

    def crash(self, _fault):
        self.database.crash()

    def promote(self, _fault):
        self.database.promote()

    def fill_disk(self, fault):
        """Shrinks it, and takes the rest and all that the server frees."""
        size, used, _ = shutil.disk_usage(DISK)
        run("mount", "-o", f"remount,size={used + SPARE_BYTES}", DISK)
        deadline = time.monotonic() + fault.seconds
        with open(DISK / "ballast", "ab", buffering=0) as ballast:
            while time.monotonic() < deadline:
                try:
                    os.posix_fallocate(
                        ballast.fileno(), os.fstat(ballast.fileno()).st_size,
                        max(1, shutil.disk_usage(DISK).free))
                except OSError as error:
                    if error.errno != errno.ENOSPC:
                        raise
                    pause(0.01)
        os.unlink(DISK / "ballast")
        run("mount", "-o", f"remount,size={size}", DISK)
        self.database.recover()

    def lock_rows(self, fault):
        """Locks running jobs, directly and by a foreign key, and a unique key.

        Most jobs are short, so it looks for running ones many times. Each look
        scans the table. Those that would begin late do nothing, or a large
        table would keep the server scanning for a minute.
        """
        deadline = int(time.time()) + 3
        with self.database.transaction(self.database.begin_locking) as send:
            for _ in range(20):
                send(self.database.lock_rows.format(deadline=deadline))
                pause(0.05)
            send(self.database.lock_key)
            pause(fault.seconds)

    def lock_table(self, fault):
        """As an index build or a dump does. SQLite has only the one lock."""
        with self.database.transaction(self.database.lock_table):
            pause(fault.seconds)

    def hold_snapshot(self, fault):
        with self.database.transaction(self.database.begin_snapshot):
            pause(fault.seconds)

    def shift_clock(self, fault):
        """Forward by two leases. In the variant, back."""
        processes.set_clock(fault.target, LEASE * (-2 if fault.variant else 2))
        pause(fault.seconds)
        processes.set_clock(fault.target, 0)

    def restart_broker(self, fault):
        self.broker.control("kill")
        pause(fault.seconds)
        self.broker.control("start")
