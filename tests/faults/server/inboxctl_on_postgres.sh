# shellcheck shell=bash
# Sourced by a test that runs inboxctl, its first argument, against a Postgres
# server of its own. The test then works in a temporary folder.
set -euo pipefail
inboxctl=$(realpath "$1")
support=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../../support")
# shellcheck source=/dev/null
for part in say postgres pgbouncer; do source "$support/$part.sh"; done
folder=$(mktemp -d)
cd "$folder"

clean_up() {
  stop_pgbouncer
  stop_postgres
  rm -rf "$folder"
}
trap clean_up EXIT

# url_of ROLE [DATABASE]
url_of() { echo "postgres://$1@/${2:-inbox}?${INBOX_TEST_POSTGRES_URL#*\?}"; }

# sql [STATEMENT]: in the database $database. Reads stdin without an argument.
sql() {
  PGCLIENTENCODING=UTF8 "$(postgres_bin)/psql" -XqAt -v ON_ERROR_STOP=1 \
    "$(url_of inbox "${database:-}")" ${1+-c "$1"}
}

# queue NAME PROGRAM [SETTINGS [COLUMNS]]: prints a queue in the table NAME.
queue() {
  cat <<TOML
[queue.$1]
table = "$1"
poll_interval = "50ms"
exec = ["sh", "-c", '''$2''']
${3-}
[queue.$1.columns]
id = "id"
retry_after = "due"
attempt = "attempt"
payload = "body"
generated = ["id", "due", "attempt"]
${4-}
TOML
}

# configure [SETTINGS]: writes the queues on stdin, and creates their tables.
configure() {
  {
    printf '[database]\nurl = "%s"\n%s\n' "$(url_of inbox "${database:-}")" "${1-}"
    cat
  } >inboxctl.toml
  sql 'SET client_min_messages = error; DROP SCHEMA public CASCADE;
       CREATE SCHEMA public'
  "$inboxctl" ddl | sql
}

# exits CODE ARGUMENT...: inboxctl does. Its output is in the file "said".
exits() {
  local code=0
  timeout -k 5 60 "$inboxctl" "${@:2}" >said 2>&1 </dev/null || code=$?
  [[ $code -eq $1 ]] || die "inboxctl ${*:2}: exit code $code: $(<said)"
}

said() { grep -qE -- "$1" said || die "no \"$1\" in: $(<said)"; }

# returns VALUE QUERY
returns() { [[ $(sql "$2") == "$1" ]]; }
expect() { returns "$@" || die "$2: $(sql "$2") instead of $1"; }

# eventually COMMAND...: waits a minute at most for it to succeed.
eventually() {
  local round
  for ((round = 0; round < 600; ++round)); do
    "$@" && return 0
    sleep 0.1
  done
  die "never true: $*"
}

# run_cases NAME...: runs these functions, or only those in INBOX_TEST_CASES.
run_cases() {
  local name
  for name in ${INBOX_TEST_CASES:-$*}; do
    say "${name//_/ }"
    "$name"
  done
}
