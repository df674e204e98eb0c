"""Builds a release's programs against the installed package and runs them."""

import os

from . import databases
from .process import (Failure, background, empty_folder, expect, free_port, run,
                      wait_until)
from .release import SUITE


def build(project, folder, options, *settings):
    run(["cmake", "-S", project, "-B", empty_folder(folder), "-G", "Ninja",
         f"-DCMAKE_PREFIX_PATH={options.prefix}",
         f"-DCMAKE_CXX_COMPILER={options.compiler}", *options.cmake, *settings])
    # Other tests run at the same time.
    jobs = os.environ.get("CMAKE_BUILD_PARALLEL_LEVEL", "2")
    run(["cmake", "--build", folder, "--parallel", jobs], timeout=1500)


def build_package_user(source, options):
    # clang warns about an inbox_table in an unnamed namespace, because only
    # its return type is used.
    flags = "-Wall -Wextra -Werror -Wno-unneeded-internal-declaration"
    build(source / "tests/package/user", options.work / "user", options,
          "-DCOMPONENTS=actors;sqlite", f"-DCMAKE_CXX_FLAGS={flags}")


def run_demos(release, source, demos):
    """Runs the release's own tests of its demos."""
    script = source / "tests/demos/run.sh"
    text = script.read_text()
    for old, new in release.manifest.get("corrected_results", []):
        if text.count(old) != 1:
            raise Failure(f"{script} must contain this once: {old}")
        text = text.replace(old, new)
    script.write_text(text)
    run([script, demos, source / "apps/demos"], timeout=600)
    run([source / "tests/demos/quickstart.sh", demos / "quickstart"],
        timeout=600)
    for command in release.manifest.get("demo_commands", []):
        run(["bash", "-o", "pipefail", "-c", command], cwd=demos,
            env={**os.environ, "SOURCE": str(source)})


def run_orders(demos, database):
    run([demos / "orders", database.file, 20])
    expect("parcels", database.sql("SELECT count(*) FROM parcels"), ["20"])


def run_own_dialect(demos, database):
    database.sql("CREATE TABLE mail_jobs (id bigserial PRIMARY KEY, queue text "
                 "NOT NULL, body text NOT NULL); INSERT INTO mail_jobs "
                 "(queue, body) VALUES ('mails', 'hello')")
    with background([demos / "13_own_dialect", database.url]):
        wait_until("13_own_dialect to finish its job",
                   lambda: not database.sql("SELECT id FROM mail_jobs"))


def run_cluster(demos, database):
    database.sql("CREATE TABLE jobs (id bigserial PRIMARY KEY, body jsonb NOT "
                 "NULL, due timestamptz NOT NULL DEFAULT now(), attempt int "
                 "NOT NULL DEFAULT 1, locked_until timestamptz, done "
                 "timestamptz); INSERT INTO jobs (body) VALUES ('1'), ('2')")
    run_nodes(demos, database, "SELECT id FROM jobs WHERE done IS NULL")


def run_standard_cluster(demos, database):
    with background([demos / "cluster", "serve", database.url, free_port()]):
        wait_until("the demo to create its tables", lambda: database.sql(
            "SELECT 1 FROM pg_tables WHERE tablename = 'inbox_processes'"))
    database.sql("INSERT INTO inbox_jobs (queue, payload) "
                 """VALUES ('jobs', '{"number": 1}')""")
    run_nodes(demos, database,
              "SELECT id FROM inbox_jobs WHERE status <> 'done'")


def run_nodes(demos, database, unfinished):
    port = free_port()
    with (background([demos / "cluster", "serve", database.url, port]),
          background([demos / "cluster", "work", "node", port])):
        wait_until("the worker node to finish its jobs",
                   lambda: not database.sql(unfinished))


def other_demos(release):
    """Returns the demos that a release's tests/demos/run.sh leaves out."""
    is_standard = release.has("standard_cluster")
    return [("orders", "sqlite", run_orders),
            ("13_own_dialect", "postgres", run_own_dialect),
            ("cluster", "postgres",
             run_standard_cluster if is_standard else run_cluster)]


def build_all(release, options):
    source = release.extract(empty_folder(options.work) / "source")
    # Proves that each C++ snippet of the README is part of a demo.
    run([source / "tests/checks/readme.sh", source])
    build_package_user(source, options)
    headers = ";".join(release.manifest.get("precompiled", []))
    build(SUITE / "programs", options.work / "build", options,
          f"-DRELEASE={source}", f"-DPRECOMPILED={headers}")


def check(release, options):
    """Runs what `build_all` has left in the same work folder."""
    source, demos = options.work / "source", options.work / "build/demos"
    if not demos.exists():
        raise Failure(f"{demos} does not exist; run the part 'build' first")
    run([options.work / "user/user", options.work / "user/rows.sqlite"])
    run_demos(release, source, demos)
    for name, kind, run_demo in other_demos(release):
        if (source / f"apps/demos/{name}.cpp").exists():
            with databases.scratch(kind, options.work) as database:
                run_demo(demos, database)
    empty_folder(options.work)
