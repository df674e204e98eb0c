#!/bin/bash
# Tables that break a guarantee: doctor fails, names the cause, and prints a fix.
#   postgres_doctor.sh INBOXCTL
# shellcheck source=/dev/null
source "$(dirname "${BASH_SOURCE[0]}")/inboxctl_on_postgres.sh"

make_keyed_queue() {
  queue jobs true '' 'group = "name"
unique_key = "task"
processed_at = "done"' | configure
  exits 0 doctor
}

# is_found WORDS: one finding has them, and its fix makes the queue healthy.
is_found() {
  exits 1 --json doctor
  python3 -c '
import json, sys
found = []
json.load(open("said"), object_hook=lambda o: found.append(o) or o)
[one] = [o for o in found if "fix" in o and sys.argv[1] in o.get("text", "")]
print(one["fix"])' "$1" >fix.sql || die "not one finding with \"$1\": $(<said)"
  sql <fix.sql
  exits 0 doctor
}

unlogged_tables() {
  queue jobs true 'max_attempts = 2
dead_letter = "dead"' | configure
  for table in dead jobs; do
    sql "ALTER TABLE $table SET UNLOGGED"
    exits 0 serve --until-empty
    said "$table is UNLOGGED"
    is_found "$table is UNLOGGED"
  done
  sql 'ALTER TABLE jobs RENAME TO old;
       CREATE TABLE jobs (LIKE old INCLUDING ALL) PARTITION BY RANGE (id);
       CREATE UNLOGGED TABLE part PARTITION OF jobs DEFAULT'
  is_found 'part is UNLOGGED'
}

inexact_names() {
  make_keyed_queue
  sql "CREATE EXTENSION citext; CREATE DOMAIN label AS citext;
       CREATE COLLATION any_case (provider = icu, deterministic = false,
                                  locale = '@colStrength=secondary')"
  for column in name task; do
    for type in citext label 'text COLLATE any_case'; do
      sql "ALTER TABLE jobs ALTER $column TYPE $type"
      is_found "\"$column\" of jobs is compared by"
    done
  done
}

unusable_claim_indexes() {
  make_keyed_queue
  sql "UPDATE pg_index SET indisvalid = false
       WHERE indexrelid = 'jobs_claim'::regclass"
  is_found 'jobs_claim: it is invalid'
  for predicate in 'done IS NOT NULL' 'done IS NULL AND attempt < 5'; do
    sql "DROP INDEX jobs_claim;
         CREATE INDEX jobs_claim ON jobs (name, due, id) WHERE $predicate"
    is_found 'jobs_claim: it covers only'
  done
  sql 'CREATE INDEX for_reports ON jobs (name, due) WHERE done IS NOT NULL'
  exits 0 doctor
}

unusable_key_indexes() {
  local change words
  make_keyed_queue
  sql 'DROP INDEX jobs_unique; CREATE INDEX ON jobs (task)'
  exits 1 doctor
  said 'has no unique index'
  while IFS='|' read -r words change; do
    make_keyed_queue
    sql "DROP INDEX jobs_unique; $change"
    is_found "$words"
    exits 0 enqueue jobs --payload x --unique once --count 2
    expect 1 'SELECT count(*) FROM jobs'
  done <<'CASES'
is deferrable|ALTER TABLE jobs ADD UNIQUE (task) DEFERRABLE
covers only|CREATE UNIQUE INDEX ON jobs (task) WHERE attempt = 1
is invalid|CREATE UNIQUE INDEX k ON jobs (task); UPDATE pg_index SET indisvalid = false WHERE indexrelid = 'k'::regclass
CASES
}

# names_holder WORDS LABELS: after much work, doctor and the metrics name what
# holds vacuum back.
names_holder() {
  sql "INSERT INTO jobs (name, body) SELECT '', '' FROM generate_series(1, 2000);
       DELETE FROM jobs"
  sql 'DO $$ BEGIN FOR n IN 1..10001 LOOP PERFORM txid_current(); COMMIT;
       END LOOP; END $$'
  eventually is_vacuum_held
  said "$1 has held vacuum back"
  exits 0 metrics
  said "^inbox_vacuum_lag_transactions\{$2.*\} [1-9][0-9]{4}"
}

is_vacuum_held() { exits 0 doctor && grep -q 'dead rows' said; }

# The fix that doctor prints must be the one that helps.
run_printed_fix() {
  exits 0 doctor
  sql "$(grep -oE "$1" said)" >/dev/null
  eventually is_vacuum_free
}

is_vacuum_free() {
  exits 0 metrics && grep -q '^inbox_vacuum_lag_transactions 0' said
}

held_vacuum() {
  make_keyed_queue
  is_vacuum_free || die "$(<said)"
  PGAPPNAME=report sql 'BEGIN ISOLATION LEVEL REPEATABLE READ;
                        SELECT pg_sleep(100)' 2>/dev/null &
  eventually returns 1 "SELECT count(*) FROM pg_stat_activity
    WHERE application_name = 'report' AND backend_xmin IS NOT NULL"
  names_holder 'the transaction with pid [0-9]+ \(report, user inbox\)' \
    'kind="transaction",holder="[0-9]+",client="report'
  sql 'CREATE ROLE plain LOGIN; GRANT ALL ON jobs TO plain;
       GRANT USAGE ON SCHEMA public TO plain'
  exits 0 --db "$(url_of plain)" doctor
  said 'its age is hidden from users without the role pg_read_all_stats'
  run_printed_fix 'SELECT pg_terminate_backend[^;]*'
  wait $! || true
  sql "BEGIN; SELECT txid_current(); PREPARE TRANSACTION 'lost'" >/dev/null
  names_holder 'the prepared transaction lost \(user inbox\)' \
    'kind="prepared transaction",holder="lost"'
  run_printed_fix "ROLLBACK PREPARED '[a-z]*'"
}

# One row in 400 stays, and so keeps a page of the primary key.
sparse_primary_key() {
  queue jobs true | configure
  sql "INSERT INTO jobs (body) SELECT '' FROM generate_series(1, 440000);
       ANALYZE jobs"
  exits 0 doctor
  ! grep REINDEX said || die "a full index counts as sparse"
  sql 'DELETE FROM jobs WHERE id % 400 <> 0'
  sql 'VACUUM ANALYZE jobs'
  exits 0 doctor
  said 'the primary key jobs_pkey takes 9 MB for about 1100 rows'
  sql "$(grep -oE 'REINDEX INDEX CONCURRENTLY [^;]*' said)"
  exits 0 doctor
  ! grep REINDEX said || die "the fix has not helped"
}

# Two spellings of one schema, and a user who may not read the heartbeats.
heartbeats() {
  { queue jobs true; queue mails true; } | configure
  sed -i 's/^table = "mails"/table = "public.mails"/' inboxctl.toml
  echo '[standard_table]' >>inboxctl.toml
  exits 0 migrate
  "${inboxctl:?}" serve jobs mails 2>/dev/null &
  eventually returns 2 'SELECT count(*) FROM inbox_processes'
  exits 0 doctor jobs mails
  kill $!
  wait $!
  ! grep 'no process' said || die "a served queue counts as not served"
  sql 'CREATE ROLE worker LOGIN; GRANT ALL ON jobs TO worker;
       GRANT SELECT ON inbox_control TO worker;
       GRANT USAGE ON SCHEMA public TO worker'
  exits 0 --db "$(url_of worker)" doctor jobs
  said 'let the user select.* in inbox_processes'
  said 'locked and rejected jobs cannot be listed: .*permission denied'
}

start_postgres max_prepared_transactions=1
run_cases unlogged_tables inexact_names unusable_claim_indexes \
  unusable_key_indexes held_vacuum sparse_primary_key heartbeats
