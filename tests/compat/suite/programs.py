"""Builds a release's demos against the installed package, and runs them."""

import os

from . import databases
from .process import (Failure, background, empty_folder, free_port, run,
                      wait_until)
from .release import SUITE


def build(release, options):
    source = release.unpack(empty_folder(options.work) / "source")
    folder = options.work / "build"
    run(["cmake", "-S", SUITE / "programs", "-B", folder, "-G", "Ninja",
         f"-DCMAKE_PREFIX_PATH={options.prefix}",
         f"-DCMAKE_CXX_COMPILER={options.compiler}", *options.cmake,
         f"-DRELEASE={source}",
         f"-DRELEASE_VERSION={release.manifest['version']}",
         f"-DLEFT_OUT={';'.join(release.manifest['unlinked_demos'])}"])
    # Other tests run at the same time.
    jobs = os.environ.get("CMAKE_BUILD_PARALLEL_LEVEL", "2")
    run(["cmake", "--build", folder, "--parallel", jobs], timeout=1500)


def run_own_dialect(demos, database):
    database.sql("CREATE TABLE mail_jobs (id bigserial PRIMARY KEY, queue text "
                 "NOT NULL, body text NOT NULL); INSERT INTO mail_jobs "
                 "(queue, body) VALUES ('mails', 'hello')")
    with background([demos / "13_own_dialect", database.url]):
        wait_until("13_own_dialect to finish its job",
                   lambda: not database.sql("SELECT id FROM mail_jobs"))


def run_cluster(demos, database):
    with background([demos / "cluster", "serve", database.url, free_port()]):
        wait_until("the demo to create its tables", lambda: database.sql(
            "SELECT 1 FROM pg_tables WHERE tablename = 'inbox_processes'"))
    database.sql("INSERT INTO inbox_jobs (queue, payload) "
                 """VALUES ('jobs', '{"number": 1}')""")
    unfinished = "SELECT id FROM inbox_jobs WHERE status <> 'done'"
    port = free_port()
    with (background([demos / "cluster", "serve", database.url, port]),
          background([demos / "cluster", "work", "node", port])):
        wait_until("the worker node to finish its jobs",
                   lambda: not database.sql(unfinished))


def check(release, options):
    """Runs what `build` has left in the same work folder."""
    source, demos = options.work / "source", options.work / "build/demos"
    if not demos.exists():
        raise Failure(f"{demos} does not exist; run the part 'build' first")
    for command in release.manifest["demo_commands"]:
        run(["bash", "-o", "pipefail", "-c", command], cwd=demos, timeout=300,
            env={**os.environ, "SOURCE": str(source)})
    for run_demo in (run_own_dialect, run_cluster):
        with databases.scratch("postgres", options.work) as database:
            run_demo(demos, database)
    empty_folder(options.work)
