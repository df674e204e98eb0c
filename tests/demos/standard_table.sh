#!/usr/bin/env bash
# Runs a demo of the standard table in an empty folder.
#   standard_table.sh first_job|fair_turns|guide|shopping_cart PROGRAM
set -euo pipefail
program=$2
demos=$(realpath "$(dirname "$0")/../../apps/demos")
folder=$(mktemp -d)
worker=
schema=

clean_up() {
  [[ -z $worker ]] || kill -9 "$worker" 2>/dev/null || true
  [[ -z $schema ]] || psql -qX "$DATABASE_URL" -c "DROP SCHEMA $schema CASCADE" 2>/dev/null
  rm -rf "$folder"
}
trap clean_up EXIT
cd "$folder"
touch output

fail() {
  echo "FAILED: $*" >&2
  cat output >&2
  exit 1
}

# work_until TEXT ARGUMENT...: runs the program until it prints TEXT, then
# stops it.
work_until() {
  local text=$1
  shift
  : >output
  "$program" "$@" >>output 2>&1 &
  worker=$!
  until grep -q "$text" output; do
    kill -0 "$worker" 2>/dev/null || fail "the program ended early"
    sleep 0.05
  done
  kill -TERM "$worker"
  wait "$worker" || fail "exit code $? after SIGTERM"
  worker=
}

first_job() {
  work_until 'mail to ada@example.org'
  work_until 'mail to ada@example.org'
  [[ $(sqlite3 jobs.db "SELECT count(*), status, payload FROM inbox_jobs GROUP BY 2, 3") \
    == '2|done|{"to":"ada@example.org"}' ]] || fail "two jobs should be done"
  sqlite3 jobs.db "ALTER TABLE inbox_jobs DROP COLUMN errors"
  ! "$program" >output 2>&1 || fail "a broken table was served"
  grep -q 'no column "errors"' output || fail "the error of run() is not printed"
}

fair_turns() {
  "$program" >output 2>&1 || fail "exit code $?"
  grep -qxE 'job 20001 ran in place [0-9]{1,3}' output || fail "it did not overtake"
}

shopping_cart() {
  "$program" sqlite:jobs.db >output 2>&1 &
  worker=$!
  stock() {
    sqlite3 -cmd '.timeout 30000' jobs.db \
      "SELECT payload FROM inbox_jobs WHERE queue = 'stock' ORDER BY 1" 2>/dev/null
  }
  until_true() {
    until "$@" >/dev/null; do
      kill -0 "$worker" 2>/dev/null || fail "the program ended early"
      sleep 0.05
    done
  }
  has_ended() { [[ $(stock | grep -cv reserved) -ge 2 ]]; }
  until_true test -s jobs.db
  until_true stock
  python3 -B "$demos/shopping_cart.py" sqlite:jobs.db
  until_true has_ended
  [[ $(stock | grep -v reserved | xargs) == 'ada sold lamp desk bob released lamp desk' ]] \
    || fail "the stock is $(stock)"
}

guide() {
  if [[ -z ${INBOX_TEST_POSTGRES_URL:-} ]]; then
    [[ -z ${CI:-} ]] || fail "INBOX_TEST_POSTGRES_URL is not set"
    echo "SKIPPED: INBOX_TEST_POSTGRES_URL is not set"
    return
  fi
  schema=guide_$$
  export DATABASE_URL=$INBOX_TEST_POSTGRES_URL PGOPTIONS="-c search_path=$schema"
  psql -qX "$DATABASE_URL" -c "CREATE SCHEMA $schema"
  "$program" welcome "o'hara" >output 2>&1 || fail "exit code $?"
  work_until "mail to o'hara: welcome" work
  [[ $(psql -AtX "$DATABASE_URL" -c "SELECT status FROM inbox_jobs") == "done" ]] \
    || fail "the job should be done"
}

case $1 in
  first_job) first_job ;;
  fair_turns) fair_turns ;;
  shopping_cart) shopping_cart ;;
  guide) guide ;;
  *) fail "unknown demo $1" ;;
esac
