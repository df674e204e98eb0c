"""No statement reads far more than it needs, unless allowed.py says why."""

import pathlib
import re
import sys
import tempfile

import tables
from allowed import ALLOWED
from databases import DATABASES, shape
from deployment import Deployment
from features import FAIR, FEATURES, ORDERED, serve_some

# A statement may read this many rows, and ten for each row that it uses.
FREE_ROWS = 3_000


def is_acceptable(database, action, cost):
    if cost.is_compiled:
        return False
    return cost.read <= FREE_ROWS + 10 * cost.used or any(
        cost.read <= entry.most_rows(database.name)
        and re.match(entry.action, action)
        and re.search(entry.statement, shape(cost.text)) for entry in ALLOWED)


def run_features(app, statistics):
    """Prints the statements that read too much, and returns their number."""
    app.costs.clear()
    for feature in FEATURES:
        if feature.__name__ in sys.argv[2:] or not sys.argv[2:]:
            app.configure()
            feature(app)
    worst = {(action, shape(cost.text)): cost for action, cost
             in sorted(app.costs, key=lambda pair: pair[1].read)
             if not is_acceptable(app.database, action, cost)}
    print(f"{statistics} statistics: {len(app.costs)} statements ran")
    for (action, text), cost in sorted(worst.items()):
        print(f"FAILED {action}: read {cost.read} rows for {cost.used}"
              f"{', and was compiled' * cost.is_compiled} ({cost.plan})\n"
              f"  {text}", flush=True)
    return len(worst)


def create_tables(app):
    both = f"{FAIR}\n{ORDERED}"
    app.configure(mails=both, tasks=both)
    for statement in app.output("ddl tasks").split(";\n"):
        if statement.strip():
            app.database.sql(statement)
    app.run("migrate")


def check_large_prune(app):
    """More jobs match than one scan returns."""
    done = ("SELECT count(*) FROM inbox_jobs "
            "WHERE queue = 'mails' AND status = 'done'")
    assert app.value(done) > 100_000
    app.output("prune mails --older-than 0s")
    assert app.value(done) == 0


def check_claims_are_not_compiled(app):
    """A low threshold has the effect of a much larger backlog."""
    app.database.sql("ALTER SYSTEM SET jit_above_cost = 20")
    app.database.sql("SELECT pg_reload_conf()")
    app.costs.clear()
    serve_some(app, "mails", [FAIR])
    claims = [cost for _, cost in app.costs if "WITH claimed" in cost.text]
    assert claims and not any(cost.is_compiled for cost in claims)


def main(folder):
    database = DATABASES[sys.argv[1]](folder)
    app = Deployment(database, folder)
    create_tables(app)
    tables.add_history(database)
    database.analyze()
    tables.add_backlog(database)
    failures = run_features(app, "outdated")
    database.analyze()
    failures += run_features(app, "current")
    if database.name == "sqlite":  # which never analyzes by itself
        database.sql("DROP TABLE sqlite_stat1")
        failures += run_features(app, "no")
        check_large_prune(app)
    if database.name == "postgres":
        check_claims_are_not_compiled(app)
    return min(failures, 1)


with tempfile.TemporaryDirectory() as name:
    sys.exit(main(pathlib.Path(name)))
