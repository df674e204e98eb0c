#!/usr/bin/env bash
# No scenario of the benchmark leaves a snapshot or a table to later ones. An
# event trigger records what exists whenever a scenario creates the jobs table.
#   isolation.sh BENCH
set -euo pipefail
bench=$1
# shellcheck source=/dev/null
source "$(dirname "${BASH_SOURCE[0]}")/../../support/postgres.sh"

fail() {
  echo "$*" >&2
  exit 1
}

server=${INBOX_TEST_POSTGRES_URL:-}
if [[ -z $server ]]; then
  [[ -z ${CI:-} ]] || fail "INBOX_TEST_POSTGRES_URL is not set"
  echo "SKIPPED: INBOX_TEST_POSTGRES_URL is not set"
  exit 0
fi

sql() { "$(postgres_bin)/psql" -XAtq -v ON_ERROR_STOP=1 "$@"; }

database=bench_isolation_$$
address=${server%%\?*}
url=${address%/*}/$database${server#"$address"}
sql "$server" -c "CREATE DATABASE $database"
trap 'sql "$server" -c "DROP DATABASE $database"' EXIT

sql "$url" <<'SQL'
CREATE VIEW leftovers AS
  SELECT 'table ' || tablename AS what FROM pg_tables WHERE tablename LIKE 'inbox%'
  UNION ALL
  SELECT 'snapshot of ' || query FROM pg_stat_activity
  WHERE datname = current_database() AND state = 'idle in transaction'
    AND backend_xmin IS NOT NULL;
CREATE TABLE seen (found text);
CREATE FUNCTION record_leftovers() RETURNS event_trigger LANGUAGE plpgsql AS $$
BEGIN
  IF current_query() LIKE 'CREATE TABLE inbox_bench (%' THEN
    INSERT INTO seen SELECT string_agg(what, ', ') FROM leftovers;
  END IF;
END $$;
CREATE EVENT TRIGGER record_leftovers ON ddl_command_start
  WHEN TAG IN ('CREATE TABLE') EXECUTE FUNCTION record_leftovers();
SQL

"$bench" --url "$url" --rows 120 --rounds 1 \
  --scenario postgres.lease.k100.w4.ff50.held \
  --scenario postgres.row_lock.commit_every \
  --scenario postgres.transactions. --scenario postgres.fifo24 \
  --scenario postgres.outbox.relay --scenario postgres.backlog.k100 >/dev/null

[[ $(sql "$url" -c 'SELECT count(*) FROM seen') -gt 0 ]] \
  || fail "the trigger saw no scenario begin"
found=$(sql "$url" -c 'SELECT found FROM seen WHERE found IS NOT NULL
                       UNION SELECT what FROM leftovers')
[[ -z $found ]] || fail "left behind by a scenario: $found"
