# shellcheck shell=bash disable=SC2317 # the page's script calls the functions
# Sourced by given.sh: a bank on SQLite, which the page moves to Postgres.

export PGTZ=Asia/Tokyo # The copy must not depend on the time zone.
on_sqlite() { inboxctl --config sqlite.toml "$@"; }

# call PROGRAM ACCOUNT MESSAGE REQUEST_KEY [OPTION...]
call() {
  "$1" message accounts "accounts/$2" call "$3" --by-key --start '{}' \
    --message-key "${@:4}"
}

# run_mail FILE OPTION...: stores the key and the payload that a handler gets.
run_mail() {
  inboxctl "${@:2}" serve mails --until-empty --exec \
    sh -c "printenv INBOX_IDEMPOTENCY_KEY >$1 && cat >>$1"
}

sql_on MariaDB "INSERT INTO inbox_jobs (queue) VALUES ('mails')"
mariadb() { command mariadb --no-defaults --skip-ssl -h 127.0.0.1 -u inbox "$@"; }
mariadb-dump() { command mariadb-dump --no-defaults --skip-ssl -h 127.0.0.1 -u inbox "$@"; }

sql_on SQLite "INSERT INTO inbox_outbox (name) VALUES ('orders');
  CREATE TABLE scans (body BLOB); INSERT INTO scans VALUES (x'00ff5c0a')"
start '^[0-9]+$' bank --database=sqlite:shop.db
call on_sqlite ada '{"deposit": {"cents": 500}}' paid --wait
stop_services
call on_sqlite ada '{"transfer": {"to": "bob", "cents": 30}}' unread
# A delayed message, which is how send_later stores a timer.
on_sqlite enqueue inbox.signals --delay 1h --payload '{"queue": "accounts",
  "key": "accounts/bob", "topic": "call", "start": {}, "message_key": "timer",
  "value": {"deposit": {"cents": 7}}}'
printf 'tab\t"é"\r\n\\.\n\\N' | on_sqlite enqueue mails

# The bank runs with only the grants that the manual lists for it.
check_balances() {
  has_row "inbox_jobs WHERE queue = 'inbox.signals' AND
    run_at BETWEEN now() AND now() + interval '1 hour'"
  sql "UPDATE inbox_jobs SET run_at = now() WHERE queue = 'inbox.signals'"
  sql "CREATE USER bank; $(sed -n 's/ TO actors;$/ TO bank;/p; s/ TO migrator;$/ TO bank;/p' \
    "${here:?}/../../config/site/privileges.md")"
  DATABASE_URL=postgres://bank@db/shop start_bank
  await has_row "inbox_replies HAVING count(*) FILTER
    (WHERE request_key IN ('unread', 'timer')) = 2"
  call inboxctl ada '{"deposit": {"cents": 500}}' paid --wait | grep ':500}'
  call inboxctl ada '{"deposit": {"cents": 0}}' audit --wait | grep ':470}'
  await has_row "inbox_jobs WHERE unique_key = 'accounts/bob' AND payload LIKE '%:37}%'"
}

check_idempotency_keys() {
  run_mail moved.txt
  run_mail restored.txt --db sqlite:restored.db
  cmp moved.txt restored.txt
  for file in shop restored; do # Both new jobs get the same id.
    inboxctl --db "sqlite:$file.db" enqueue mails --payload new --priority 1
    run_mail "$file.txt" --db "sqlite:$file.db"
  done
  if cmp shop.txt restored.txt; then false; fi
}

check_binary_payloads() {
  sql "CREATE TABLE scans (body bytea); $(python3 export.py shop.db scans)"
  has_row "scans WHERE body = '\\x00ff5c0a'"
  sql_on SQLite "UPDATE inbox_outbox SET id = 9, payload = x'610062'"
  if sql "$(python3 export.py shop.db inbox_outbox)"; then false; fi
}

after_blocks() {
  inboxctl --db mysql://inbox@127.0.0.1/restored show mails 1
  check_balances
  check_idempotency_keys
  check_binary_payloads
}
