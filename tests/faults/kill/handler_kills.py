"""Kills a process 20 times while jobs run; every job must be settled once.

Usage: handler_kills.py CASE. It needs tests/apps/programs in
PYTHONPATH. A case is a function that returns its victims: for each, a name and
a function that kills it and starts it again. Its handler appends "job ID" to
the file "events" whenever it starts a job.
"""

import os
import random
import signal
import sys

from project import LONG_RUNNING, Project, free_port, is_running

KILLS = 20
JOBS_PER_KILL = 40
WORKERS = ["--workers", "8"]
ONE_SHOT = ["--exec", "sh", "-c", 'echo "\fjob $INBOX_ID" >> events']

AUDIT = """
CREATE TABLE audit (id INTEGER);
CREATE TRIGGER audit AFTER UPDATE OF finished_at ON inbox_jobs
WHEN NEW.finished_at IS NOT NULL BEGIN INSERT INTO audit VALUES (NEW.id); END
"""


def restartable(start, process=None):
    """Starts a process, and returns the function that kills and replaces it."""
    process = process or start()

    def restart():
        nonlocal process
        assert process.poll() is None, process.log()
        process.kill()
        process.wait()
        process = start()
    return restart


def program_killer(project):
    def kill():
        pid = project.wait_until(lambda: [
            pid for pid in project.events("start")[-1:] if is_running(pid)])
        os.kill(int(pid[0]), signal.SIGKILL)
    return kill


def long_running(project):
    return {"service": restartable(lambda: project.start(
                "serve", "q", *WORKERS, *LONG_RUNNING)),
            "program": program_killer(project)}


def cluster(project, handler):
    service, address = project.start_service(port=free_port())
    return {"service": restartable(
                lambda: project.start_service(port=address)[0], service),
            "node": restartable(lambda: project.start(
                "node", "q", "--join", address, *WORKERS, *handler))}


def http(project):
    server, port = project.start_endpoint()
    with open(project.folder / "inboxctl.toml", "a") as configuration:
        configuration.write(f'url = "http://127.0.0.1:{port}"\n')
    return {"service": restartable(
                lambda: project.start("serve", "q", *WORKERS)),
            "server": restartable(
                lambda: project.start_endpoint(port)[0], server)}


CASES = {
    "http": http,
    "long_running": long_running,
    "node": lambda project: cluster(project, ONE_SHOT),
    "node_long_running": lambda project: {
        **cluster(project, LONG_RUNNING), "program": program_killer(project)},
}


def kill_during_jobs(project, kill, chance):
    """Adds jobs, and kills once a random number of them has started."""
    known = len(project.jobs("id"))
    count = chance.randrange(1, JOBS_PER_KILL // 2)
    project.enqueue(*["work"] * JOBS_PER_KILL)
    project.wait_until(lambda: count <= sum(
        int(job) > known for job in project.events("job")))
    kill()


def check(project):
    ids = list(range(1, KILLS * JOBS_PER_KILL + 1))
    runs = [int(job) for job in project.events("job")]
    settled = project.database.execute("SELECT id FROM audit ORDER BY id")
    assert project.jobs("id, status", "status != 'done'") == []
    assert [job for job, in settled] == ids, "a job was not settled once"
    assert sorted(set(runs)) == ids, "a job was settled without a run"
    assert len(runs) > len(ids), "no kill interrupted a job"
    print(f"{len(ids)} jobs settled once, {len(runs) - len(ids)} extra runs")


def main(case):
    seed = (os.environ.get("INBOX_TEST_SEED")
            or os.environ.get("INBOX_TEST_FIRST_SEED", "1"))
    print(f"case {case}, INBOX_TEST_SEED={seed}")
    chance = random.Random(seed)
    with Project() as project:
        project.configure('lease = "1s"', "max_attempts = 100")
        project.database.executescript(AUDIT)
        victims = list(CASES[case](project).values())
        for number in range(KILLS):
            kill_during_jobs(project, victims[number % len(victims)], chance)
        project.wait_for_jobs()
        check(project)
        for process in project.processes:
            process.kill()
        project.wait_until(
            lambda: not any(map(is_running, project.events("start"))))


if __name__ == "__main__":
    main(*sys.argv[1:])
