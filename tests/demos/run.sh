#!/usr/bin/env bash
# Runs each demo as its reader would and looks at its table afterwards.
#   run.sh FOLDER_OF_PROGRAMS FOLDER_OF_SOURCES
set -euo pipefail
programs=$1
sources=$2
folder=$(mktemp -d)
running=
trap '[ -z "$running" ] || kill -9 "$running" 2>/dev/null || true; rm -rf "$folder"' EXIT
db=$folder/shop.db

fail() {
  echo "FAILED: $*" >&2
  cat "$folder/output" >&2 || true
  exit 1
}

# ask SQL: its answer. Waits for the service's writes.
ask() {
  sqlite3 -cmd ".timeout 5000" "$db" "$1"
}

fresh() {
  rm -f "$db"*
  sqlite3 "$db" <"$sources/01_first_queue.sql"
}

start() {
  "$programs/$1" "$db" >"$folder/output" 2>&1 &
  running=$!
}

# Waits up to 20 s until the SQL answers what is expected.
until_answer() {
  for _ in $(seq 200); do
    [ "$(ask "$1")" != "$2" ] || return 0
    sleep 0.1
  done
  fail "$1 answers $(ask "$1") instead of $2"
}

# Waits until the running demo has created the standard table.
until_migrated() {
  until_answer "SELECT count(*) FROM sqlite_master WHERE name = 'inbox_processes'" 1
}

# A first signal drains, and the program ends by itself with 0.
drain() {
  kill -TERM "$running"
  local code=0
  wait "$running" || code=$?
  running=
  [ "$code" = 0 ] || fail "exit $code after SIGTERM"
}

fresh
start 01_first_queue
until_answer "SELECT (SELECT count(*) FROM orders), (SELECT count(*) FROM mail_jobs)" "1|0"
drain
grep -q 'To ada@example.org: thank you, attempt 1' "$folder/output" || fail "no mail sent"
echo "01_first_queue: passed"

fresh
start 02_retries
until_migrated
ask "INSERT INTO inbox_jobs (queue, payload) VALUES
  ('mails', '{\"to\": \"ada@example.org\"}'), ('mails', '{\"to\": \"\"}'),
  ('mails', '{\"to\": \"x@slow.example\"}'), ('mails', 'no JSON'),
  ('mails', '{\"to\": \"ada\"}')"
until_answer "SELECT group_concat(status, ' ') FROM
  (SELECT status FROM inbox_jobs ORDER BY id)" "done discarded failed failed discarded"
drain
grep -q 'sent to ada@example.org' "$folder/output" || fail "no mail sent"
echo "02_retries: passed"

fresh
ask "INSERT INTO mail_jobs (queue, body) VALUES ('mails', 'to the actor')"
"$programs/03_actor_handler" "$db" >"$folder/output" 2>&1 || fail "exit $?"
grep -q 'mails 1: to the actor' "$folder/output" || fail "the actor got nothing"
[ "$(ask "SELECT count(*) FROM mail_jobs")" = 0 ] || fail "a row is left"
echo "03_actor_handler: passed"

fresh
ask "INSERT INTO mail_jobs (queue, body) VALUES
  ('mails', '{\"to\": \"ada@example.org\"}'), ('mails', 'no JSON'),
  ('mails', '{\"to\": \"busy@example.org\"}')"
start 04_batches
until_answer "SELECT group_concat(id) FROM mail_jobs" "2,3"
drain
grep -q 'a connection for 2 mails' "$folder/output" || fail "no batch of two"
echo "04_batches: passed"

fresh
"$programs/05_enqueue" "$db" >"$folder/output" 2>&1 || fail "exit $?"
[ "$(ask "SELECT (SELECT count(*) FROM orders), count(finished_at) FROM inbox_jobs")" = "2|3" ] \
  || fail "orders or mails are missing"
[ "$(grep '^to ' "$folder/output" | sort | tr '\n' ' ')" = \
  'to ada@example.org to bob@example.org to eve@example.org ' ] \
  || fail "other mails were sent"
echo "05_enqueue: passed"

fresh
ask "INSERT INTO mail_jobs (queue, body) VALUES
  ('mails', '{\"to\": \"ada@example.org\"}'), ('mails', 'no JSON')"
start 06_custom_statements
until_answer "SELECT group_concat(id) FROM mail_jobs" 2
drain
[ "$(ask "SELECT id, body, sent_at > '2020' FROM sent_mails")" = \
  '1|{"to": "ada@example.org"}|1' ] || fail "other mails are kept as sent"
echo "06_custom_statements: passed"

fresh
start 07_transactions
until_migrated
ask "INSERT INTO inbox_jobs (queue, payload) VALUES ('mails', 'ada'), ('mails', 'bob')"
until_answer "SELECT count(finished_at), (SELECT count(*) FROM sent_mails) FROM inbox_jobs" "4|2"
drain
grep -q 'Ten tips for ada' "$folder/output" || fail "no tip followed"
echo "07_transactions: passed"

fresh
ask "INSERT INTO mail_jobs (queue, body) VALUES ('signups', '{\"email\": \"ada\"}')"
start 08_publishing
until_answer "SELECT count(*) FROM mail_jobs" "0"
drain
grep -q 'welcome, ada' "$folder/output" || fail "no message followed"
echo "08_publishing: passed"

fresh
start 09_outbox
until_answer "SELECT count(*), count(processed_at) FROM outbox" "1|1"
drain
grep -q 'parcel: ada' "$folder/output" || fail "no parcel"
ask "UPDATE outbox SET processed_at = NULL"
start 09_outbox
until_answer "SELECT count(*), count(processed_at) FROM outbox" "2|2"
drain
[ "$(grep -c 'parcel: ada' "$folder/output")" = 2 ] \
  || fail "what nobody had processed was not sent again"
echo "09_outbox: passed"

fresh
ask "INSERT INTO mail_jobs (queue, body) VALUES ('carts', 'ada'), ('carts', 'bob')"
start 10_recorded_order
until_answer "SELECT (SELECT count(*) FROM orders), count(*), count(processed_at) FROM outbox" "2|2|2"
drain
[ "$(grep -c '^parcel: ' "$folder/output")" = 2 ] || fail "no two parcels"
echo "10_recorded_order: passed"

fresh
ask "INSERT INTO orders (id, customer) VALUES (7, 'ada')"
ask "INSERT INTO parcel_jobs (queue, tenant, order_id) VALUES ('parcels', 'acme', 7)"
start 11_row_mode
until_answer "SELECT count(*) FROM parcel_jobs" "0"
drain
grep -q 'acme packs for ada' "$folder/output" || fail "nobody packed"
echo "11_row_mode: passed"

"$programs/12_testing" >"$folder/output" 2>&1 || fail "exit $?"
echo "12_testing: passed"

rm -f "$db"*
sqlite3 "$db" <"$sources/own_table.sql"
ask "INSERT INTO jobs (kind, args) VALUES
  ('mail', '{\"to\": \"ada\"}'), ('invoice', '{\"order\": 7}')"
start own_table
until_answer "SELECT count(*), count(done_at) FROM jobs" "2|2"
drain
grep -q 'mail to "ada"' "$folder/output" || fail "no mail sent"
grep -q 'invoice 7' "$folder/output" || fail "no invoice written"
echo "own_table: passed"

rm -f "$db"*
sqlite3 "$db" <"$sources/traces.sql"
ask "INSERT INTO jobs (queue, headers, body) VALUES ('orders',
  '{\"traceparent\": \"00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01\"}', 'ada')"
start traces
until_answer "SELECT max(seq), (SELECT count(*) FROM jobs) FROM sqlite_sequence" "2|0"
drain
[ "$(grep -c '^4bf92f3577b34da6a3ce929d0e0e4736 ' "$folder/output")" = 2 ] \
  || fail "no two spans of the trace"
echo "traces: passed"

rm -f "$db"*
sqlite3 "$db" <"$sources/unique_tasks.sql"
start unique_tasks
until_answer "SELECT max(seq), (SELECT count(*) FROM preview_jobs) FROM sqlite_sequence" "1|0"
drain
[ "$(grep -c 'waits already' "$folder/output")" = 2 ] || fail "other tasks were there"
[ "$(grep 'preview of' "$folder/output")" = 'preview of the text' ] \
  || fail "other previews were made"
echo "unique_tasks: passed"

fresh
ask "INSERT INTO mail_jobs (queue, body) VALUES ('mails', 'a mail')"
start 14_by_hand
until_answer "SELECT (SELECT count(*) FROM mail_jobs), count(processed_at) FROM outbox" "0|1"
drain
grep -q 'got a mail' "$folder/output" || fail "no mail"
grep -q 'got an order' "$folder/output" || fail "no order"
echo "14_by_hand: passed"

# As if nobody had run it for some days.
fresh
ask "CREATE TABLE inbox_control (kind TEXT, name TEXT, value TEXT, PRIMARY KEY (kind, name))"
ask "INSERT INTO inbox_control VALUES ('schedule', 'reports', '2026-01-02T00:00:00Z')"
start 15_schedules
until_migrated
until_answer "SELECT value > '2026-01-03', (SELECT count(finished_at) FROM inbox_jobs)
  FROM inbox_control WHERE kind = 'schedule'" "1|1"
drain
[ "$(grep -c 'a report for the board' "$folder/output")" = 1 ] || fail "no single report"
echo "15_schedules: passed"
