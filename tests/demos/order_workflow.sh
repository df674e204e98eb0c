#!/usr/bin/env bash
# Kills the order demo at every fault point of a workflow, and at 20 random
# ones. Every order must finish with each ledger entry written exactly once.
#   order_workflow.sh postgres|mysql|sqlite DEMO INBOXCTL
set -euo pipefail
database=$1
demo=$(realpath "$2")
inboxctl=$(realpath "$3")
seed=${INBOX_TEST_SEED:-${INBOX_TEST_FIRST_SEED:-1}}
folder=$(mktemp -d)
name=order_workflow_$$
cd "$folder"
touch output

fail() {
  echo "FAILED on $database with INBOX_TEST_SEED=$seed: $*" >&2
  cat output >&2
  exit 1
}

need() {
  [[ -z ${!1:-} ]] || return 0
  [[ -z ${CI:-} ]] || fail "$1 is not set"
  echo "SKIPPED: $1 is not set"
  rm -rf "$folder"
  exit 0
}

case $database in
  postgres)
    need INBOX_TEST_POSTGRES_URL
    url=$INBOX_TEST_POSTGRES_URL
    export PGOPTIONS="-c search_path=$name -c client_min_messages=warning"
    sql() { psql -qAtX "$url" -c "$1"; }
    sql "CREATE SCHEMA $name"
    trap 'sql "DROP SCHEMA $name CASCADE"; rm -rf "$folder"' EXIT
    ;;
  mysql)
    need INBOX_TEST_MYSQL_URL
    [[ $INBOX_TEST_MYSQL_URL =~ ^([a-z]+://([^@:]+)@[^/]*/)[^?]*(\?socket=([^&]*).*)$ ]] \
      || fail "INBOX_TEST_MYSQL_URL needs a user and a socket"
    url=${BASH_REMATCH[1]}$name${BASH_REMATCH[3]}
    client=(mariadb --no-defaults -NB -u "${BASH_REMATCH[2]}" -S "${BASH_REMATCH[4]}")
    sql() { "${client[@]}" "$name" -e "$1"; }
    "${client[@]}" -e "CREATE DATABASE $name"
    trap 'sql "DROP DATABASE $name"; rm -rf "$folder"' EXIT
    ;;
  *)
    url=sqlite:$folder/shop.db
    sql() { sqlite3 "$folder/shop.db" "$1"; }
    trap 'rm -rf "$folder"' EXIT
    ;;
esac

expect() {
  local found
  found=$(sql "$2")
  [[ $found == "$3" ]] || fail "$1: expected $3, found $found"
}

# kill_at POINT:COUNT. Of four new orders two time out, so each point is passed
# at least twice.
placed=0
kill_at() {
  local code=0
  (INBOX_FAULT=$1 "$demo" "$url" 4 || exit) >output 2>&1 || code=$?
  [[ $code == 137 ]] || fail "exit code $code instead of a kill at $1"
  placed=$((placed + 4))
  "$inboxctl" release orders >output 2>&1 || fail "release"
  "$inboxctl" release printing >output 2>&1 || fail "release"
}

"$inboxctl" init "$url" >output 2>&1 || fail "init"
points=(step_written step_committed children_added parking timed_out step_ran
  checkpoint workflow_returned)
for point in "${points[@]}"; do
  kill_at "$point:1"
done
RANDOM=$seed
for _ in {1..20}; do
  kill_at "${points[RANDOM % ${#points[@]}]}:$((RANDOM % 2 + 1))"
done

# One more order, with an even id, is approved from the command line.
last=1000000
sql "INSERT INTO inbox_jobs (id, queue, payload) VALUES ($last, 'orders', '{\"parcels\": []}')"
[[ $("$inboxctl" signal orders $last approved '{"by": "ada"}') == stored* ]] \
  || fail "an early signal is stored"
[[ $("$inboxctl" signal orders $last approved --json) == '{"result":"duplicate"}' ]] \
  || fail "a second signal is a duplicate"
! "$inboxctl" signal orders $last other 'no JSON' >output 2>&1 || fail "took text for JSON"
grep -q "not JSON" output || fail "the error names the cause"
! "$inboxctl" signal orders 999999 approved >output 2>&1 || fail "took an unknown id"
grep -q "no job with the id 999999" output || fail "the error names the id"

"$demo" "$url" 0 >output 2>&1 || fail "exit code $? of the last run"

jobs="SELECT count(*) FROM inbox_jobs WHERE"
expect "finished orders" "$jobs queue = 'orders' AND status = 'done'" $((placed + 1))
expect "labels" "$jobs queue = 'printing'" $((placed * 2))
both='label for lamp; label for desk;'
expect "results" "$jobs queue = 'orders' AND result = CASE id % 2 WHEN 1
  THEN '$both shipped' ELSE '$both refunded' END" $placed
sql "SELECT id FROM inbox_jobs WHERE queue = 'orders'" | while read -r id; do
  echo "charge $id"
  ((id % 2 == 1 || id == last)) || echo "refund $id"
done | sort >wanted
sql "SELECT payload FROM inbox_jobs WHERE queue = 'ledger'" | sort | diff wanted - >output \
  || fail "the ledger has missing or repeated entries"

! "$inboxctl" signal orders $last other >output || fail "a finished job took a signal"
"$inboxctl" show orders 2 >output
for line in 'charge +step +done' 'labels +children +done .* 2 done' \
  'approved +signal +timed_out' 'printing +[0-9]+ +done +label for desk'; do
  grep -Eq "^$line" output || fail "show lacks $line"
done
"$inboxctl" show orders 2 --json >output
[[ $(python3 -c 'import json, sys
print(*(step["name"] for step in json.load(sys.stdin)["workflow_steps"]))' <output) \
  == 'charge labels approved refund mail' ]] || fail "show --json lists other steps"
"$inboxctl" enqueue parts --payload x --count 2 --then whole >output
"$inboxctl" list whole >output 2>&1
grep -q ' waiting ' output || fail "list does not show a wait"
"$inboxctl" cancel whole "$(sql "SELECT id FROM inbox_jobs WHERE queue = 'whole'")" >output
"$inboxctl" list whole >output 2>&1
grep -Eq 'whole +cancelled ' output || fail "list does not show a cancelled job"
sql "INSERT INTO inbox_outbox (name, payload) VALUES ('placed', 'x')"
"$inboxctl" stats >output 2>&1
grep -Eq '^placed +1 ' output || fail "stats lacks an outbox without a section"
echo "$database: $placed orders survived 28 kills"
