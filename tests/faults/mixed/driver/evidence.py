"""What happened around a duplicate that no fault explains.

CI keeps only a run's output, so this is all that it can show of the cause.
"""

from collections.abc import Iterator
from pathlib import Path

from .history import History, Run
from .rules import Excuses, duplicates

SECONDS_AROUND = 8


def log_lines(process: str, since: float, until: float
              ) -> Iterator[tuple[float, str]]:
    """A workload's lines begin with their time. Others have none."""
    log = Path(f"{process}.log").read_text("utf-8", "replace")
    for line in log.splitlines():
        time, _, text = line.partition(" ")
        if time.replace(".", "", 1).isdigit() and since < float(time) < until:
            yield float(time), f"{process}: {text[:200]}"


def timeline(history: History, earlier: Run, later: Run) -> list[str]:
    """In seconds after the start of the earlier run."""
    events = [(later.start, f"{later.process}: the second run")]
    for fault in history.events["fault"]:
        if (fault["begun"] < later.start + SECONDS_AROUND
                and earlier.start - SECONDS_AROUND < fault["time"]):
            name = f"{fault['kind']} {fault['target']}".strip()
            events += [(fault["begun"], f"{name} begins"),
                       (fault["time"], f"{name} ends")]
    for process in {earlier.process, later.process}:
        events += log_lines(process, earlier.start - 1, later.start + 1)
    return [f"{time - earlier.start:+6.2f} s {text}"
            for time, text in sorted(events)]


def print_evidence(history: History) -> None:
    excuses = Excuses(history)
    for job, earlier, later in duplicates(history):
        if not excuses.for_duplicate(earlier, later):
            print(f"around the first run of {job}:",
                  *timeline(history, earlier, later), sep="\n  ")
            return
