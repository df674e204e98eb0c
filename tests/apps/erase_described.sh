#!/usr/bin/env bash
# `erase` in described tables, wherever they keep their dead letters.
#   erase_described.sh INBOXCTL
set -euo pipefail
inboxctl=$1
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

# check DEAD_LETTER COLUMNS
check() {
  rm -f jobs.db*
  cat >inboxctl.toml <<TOML
database.url = "sqlite:jobs.db"
[queue.mails]
table = "jobs"
max_attempts = 1
dead_letter = "$1"
[queue.mails.columns]
id = "id"
attempt = "attempt"
locked_until = "locked_until"
payload = "body"
generated = ["id"]
$2
TOML
  "$inboxctl" ddl | sqlite3 jobs.db
  printf '%s\n' SECRET stays | "$inboxctl" enqueue mails --lines
  "$inboxctl" serve mails --until-empty --exec false
  printf '%s\n' SECRET stays | "$inboxctl" enqueue mails --lines
  "$inboxctl" erase mails 1 --dry-run
  [[ $(sqlite3 jobs.db .dump | grep -Eci 'SECRET|534543524554') == 2 ]]
  "$inboxctl" erase mails 1
  "$inboxctl" erase mails 3
  [[ $(sqlite3 jobs.db .dump | grep -Eci 'SECRET|534543524554') == 0 ]]
  [[ $(sqlite3 jobs.db .dump | grep -Eci 'stays|7374617973') == 2 ]]
}

check dead_jobs ''
check dead_jobs 'processed_at = "done_at"'
check mails.dead 'group = "name"'
check mails.dead $'group = "name"\nprocessed_at = "done_at"'

# A dead letter and another customer's job have the same id.
check dead_jobs 'unique_key = "customer"'
sqlite3 jobs.db "UPDATE jobs SET customer = 'bob'; UPDATE dead_jobs SET id = 4, customer = 'zoe'"
[[ $("$inboxctl" erase mails 4 2>&1) == *'both a job and a dead letter'* ]]
"$inboxctl" erase mails zoe --by-key
[[ $(sqlite3 jobs.db 'SELECT customer FROM jobs UNION SELECT customer FROM dead_jobs') == bob ]]
