#!/usr/bin/env python3
"""Times the web UI's lists and searches on a large standard table in Postgres.

    apps/bench/web_ui.py INBOXCTL POSTGRES_URL [JOBS]

JOBS is 1,000,000 by default. The script creates and drops the schema
bench_web_ui, and needs psql. It fails if a median is above 100 ms, or if
a response lacks jobs.
"""

import json
import math
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path
from typing import Any

SCHEMA = "bench_web_ui"
TABLE = f"{SCHEMA}.inbox_jobs"
TARGET_MS = 100
ROUNDS = 9

# The older half has finished, with one dead letter in 20,000. In the newer
# half, the first 20 jobs are running and the last 1,000 are delayed.
FILL = """
INSERT INTO {table} (queue, status, payload, run_at, locked_until, finished_at,
                     unique_key, partition_key, last_error)
SELECT 'q',
  CASE WHEN n <= half AND n % 20000 = 0 THEN 'failed' WHEN n <= half THEN 'done'
       WHEN n <= half + 20 THEN 'running' ELSE 'pending' END,
  '{{"order":' || n || ',"to":"customer@example.org"}}',
  CASE WHEN n > {jobs} - 1000 THEN now() + interval '1 day' ELSE at END,
  CASE WHEN n > half AND n <= half + 20 THEN now() + interval '1 day' END,
  CASE WHEN n <= half THEN at END, 'order-' || n, 'customer-' || n % 50000,
  CASE WHEN n % 100 = 0 THEN 'timeout after ' || n || ' ms' END
FROM generate_series(1, {jobs}) AS n,
  LATERAL (SELECT {jobs} / 2 AS half,
           now() - ({jobs} - n) * interval '50 ms' AS at) AS derived
"""


def sql(url: str, statement: str) -> None:
    subprocess.run(["psql", "-qX", "-v", "ON_ERROR_STOP=1", url, "-c",
                    statement], check=True)


def fetch(url: str) -> tuple[float, Any]:
    """Returns the milliseconds that a request took, and its response."""
    start = time.perf_counter()
    with urllib.request.urlopen(url) as response:
        body = response.read()
    return (time.perf_counter() - start) * 1000, json.loads(body)


def measure(api: str, name: str, query: str, total: int | None = None) -> float:
    """Returns the median time, or infinity if a response was incomplete.

    Like the page, it accepts a search that stopped with all `total` jobs.
    """
    runs = [fetch(f"{api}&{query}") for _ in range(ROUNDS)]
    median = statistics.median(took for took, _ in runs)
    is_complete = all(not page["timed_out"] or len(page["jobs"]) == total
                      for _, page in runs)
    print(f"{name:34} {median:7.1f} ms {len(runs[-1][1]['jobs']):4} jobs"
          + ("" if is_complete else ", stopped at the time limit"))
    return median if is_complete else math.inf


def measure_all(api: str, jobs: int) -> bool:
    queries = {f"list {state or 'all'}": f"state={state}" for state in
               ("", "ready", "in-work", "delayed", "processed", "dead")}
    for state in ("ready", "processed"):
        cursor = ""
        for _ in range(min(100, jobs // 4000)):
            cursor = fetch(f"{api}&state={state}&limit=1000"
                           f"&cursor={cursor}")[1]["next"]
        queries[f"list {state}, a late page"] = f"state={state}&cursor={cursor}"
    queries |= {"id": f"id={jobs // 3}",
                "unique key of a finished job": f"key=order-{jobs // 3}",
                "unique key of a waiting job": f"key=order-{jobs - 5000}",
                "partition key": "key=customer-17",
                "key that no job has": "key=none"}
    totals = {"list in-work": 20, "list dead": jobs // 2 // 20000}
    medians = [measure(api, name, query, totals.get(name))
               for name, query in queries.items()]
    print("Bounded by a time limit, without a target:")
    measure(api, "error text", "error=after%207700%20")
    measure(api, "error text, continued", "error=after%207700%20&deep=1")
    measure(api, "period without jobs", "from=2001-01-01&until=2001-01-02")
    return max(medians) <= TARGET_MS


def run(inboxctl: str, url: str, jobs: int, folder: str) -> bool:
    config = Path(folder) / "inboxctl.toml"
    config.write_text(f'[standard_table]\nname = "{TABLE}"\n')
    command = [inboxctl, "--config", str(config), "--db", url]
    subprocess.run([*command, "migrate"], check=True)
    sql(url, FILL.format(table=TABLE, jobs=jobs))
    sql(url, f"VACUUM ANALYZE {TABLE}")
    with subprocess.Popen([*command, "--json", "ui", "q", "--listen", "0"],
                          stdout=subprocess.PIPE) as ui:
        try:
            assert ui.stdout
            page = json.loads(ui.stdout.readline())["url"].split("#")[0]
            return measure_all(f"{page}api/jobs?queue=q", jobs)
        finally:
            ui.terminate()


def main() -> int:
    if len(sys.argv) not in (3, 4):
        print(__doc__, file=sys.stderr)
        return 2
    inboxctl, url = sys.argv[1:3]
    jobs = int(sys.argv[3]) if len(sys.argv) == 4 else 1_000_000
    sql(url, f"CREATE SCHEMA {SCHEMA}")
    try:
        with tempfile.TemporaryDirectory() as folder:
            return 0 if run(inboxctl, url, jobs, folder) else 1
    finally:
        sql(url, f"DROP SCHEMA {SCHEMA} CASCADE")


if __name__ == "__main__":
    sys.exit(main())
