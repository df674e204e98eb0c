# shellcheck shell=bash disable=SC2317 # the page's script calls the functions
# Sourced with a page's name: sets up what the page assumes that its reader has.
# By default, that is the Postgres database "shop" after `inboxctl init`.

# program NAME...: creates handlers that succeed.
program() {
  local name
  for name; do
    printf '#!/bin/sh\ncat >/dev/null\n' >"$name"
    chmod +x "$name"
  done
}

# next_id ID [TABLE]
next_id() { sql "SELECT setval('${2:-inbox_jobs}_id_seq', $1, false)"; }

# job QUEUE ID [ASSIGNMENTS]
job() {
  next_id "$2"
  sql "INSERT INTO inbox_jobs (queue, payload) VALUES ('$1', '{}');
       UPDATE inbox_jobs SET ${3:-attempts = 0} WHERE id = $2"
}

has_row() { [[ -n $(sql "SELECT 1 FROM $1") ]]; }

start_bank() { start '^[0-9]+$' bank --database="$DATABASE_URL"; }

# Later pages copy the first page's tables, which is faster than `init`.
create_shop() {
  if [[ -e /tmp/initialized.toml ]]; then
    createdb --template initialized shop
    cp /tmp/initialized.toml inboxctl.toml
  else
    createdb shop
    inboxctl init "$DATABASE_URL"
    createdb --template shop initialized
    cp inboxctl.toml /tmp/initialized.toml
  fi
}

dead="status = 'failed', finished_at = now(), last_error = 'timeout'"
export DATABASE_URL=postgres://app@db/shop
program send send-mail handle-order publish-order
dropdb --if-exists --force shop 2>/dev/null
case $1 in
  README | actors | adopting | standard-table) ;;
  *) create_shop ;;
esac

case $1 in
  actor-mail)
    start_bank
    inboxctl actor ask accounts ada deposit '{"cents": 5}' --request-key first
    stop_services
    # As if a workflow had received a message, and then failed.
    job carts 18 "$dead, run_id = 'cart'"
    sql "INSERT INTO inbox_steps (run_id, kind, name, state, position, result, started_at)
         SELECT 'cart', kind, name, 'done', position, '{}', started_at
         FROM inbox_steps WHERE kind = 'message'" ;;
  actors)
    # A reader waits for the shop before starting its clients.
    is_open() { [[ -n $(ss -Hltn 'sport = 4711') ]]; }
    caf_shop() {
      [[ $1 == --inbox.url=* ]] || await is_open
      command caf_shop "$@"
    }
    after_blocks() {
      grep -q 'paid 500 cents' output.log
      await grep -q 'label: 2 x book' output.log
    } ;;
  adopting)
    createdb app
    psql -X app -c 'CREATE TABLE jobs (id bigserial PRIMARY KEY,
      payload text NOT NULL, processed_at timestamptz)' ;;
  backup)
    # shellcheck source=/dev/null
    source "${here:?}/backup.sh" ;;
  brokers) configure '[outbox.orders]' ;;
  command-line) echo '{}' | tee mail.json >mails.jsonl ;;
  connecting) export DB_PASSWORD=example ;;
  custom-statements)
    sqlite3 emails.db "PRAGMA journal_mode = WAL;
      CREATE TABLE email_jobs (id INTEGER PRIMARY KEY AUTOINCREMENT,
        name TEXT, payload TEXT, added TEXT);
      CREATE TABLE locks (name TEXT PRIMARY KEY)"
    echo 'database.url = "sqlite:emails.db"
      [queue.emails]
      table = "email_jobs"
      lock_key = "email-{id}"
      columns = {id = "id", group = "name", payload = "payload", generated = ["id"]}
      ' >inboxctl.toml
    check_settings() {
      inboxctl enqueue emails --payload hello
      inboxctl serve emails --until-empty --exec ./send
    } ;;
  debezium)
    # The page creates the table after it has shown the settings.
    check_settings() { inboxctl statements; }
    after_blocks() {
      configure 'outbox.events.sequence = "seq"'
      inboxctl doctor
    } ;;
  durable-actors)
    start_bank
    after_blocks() {
      await has_row "inbox_replies WHERE request_key = 'order-18' AND reply IS NOT NULL"
    } ;;
  erasing)
    start_bank
    inboxctl actor ask accounts zoe deposit '{"cents": 5}' --request-key first
    job mails 17 "$dead"
    after_blocks() { ! has_row inbox_jobs && ! has_row inbox_replies; } ;;
  failure) job mails 17 "$dead" ;;
  http-handlers)
    MAIL_JOBS_SECRET=whsec_$(printf '%032d' 0 | base64)
    export MAIL_JOBS_SECRET ;;
  managing)
    job mails 17
    job mails 19 "$dead"
    job mails 23 "status = 'running', locked_until = now() + interval '1 hour'" ;;
  monitoring | operations) configure 'queue.mails.exec = ["./send-mail"]' ;;
  outbox)
    next_id 17 inbox_outbox
    sql "INSERT INTO inbox_outbox (name, payload, run_at)
         VALUES ('orders', '{}', now() + interval '1 hour')"
    # The page's TOML blocks are alternatives.
    initial=$(<inboxctl.toml)
    configure() {
      printf '%s\n' "$initial" "$1" >inboxctl.toml
      [[ $1 != *'table = '* ]] || sql "$(inboxctl ddl orders)"
    } ;;
  privileges)
    configure 'queue.mails.most_a_minute = 60
      ingest.orders.from = "nats://localhost"'
    inboxctl migrate
    grep -oP '^GRANT .* TO \K\w+' "${here:?}/../../config/site/privileges.md" \
      | sort -u | sed 's/.*/CREATE ROLE &;/' | psql -Xq shop ;;
  results)
    next_id 17
    printf 'to be\nor not\n' >pages.txt
    inboxctl serve pages --exec sh -c 'echo result 2 >&3' ;;
  runbooks)
    configure 'outbox.orders.url = "nats://localhost"
      ingest.orders.from = "nats://localhost"'
    inboxctl migrate
    job mails 19 "$dead"
    job reports 23
    job imports 31 "run_at = now() + interval '1 hour'"
    # Roles outlive the database, so an earlier page may have created this one.
    has_row "pg_roles WHERE rolname = 'worker'" || sql 'CREATE ROLE worker'
    sql "ALTER ROLE worker LOGIN;
         GRANT ALL ON ALL TABLES IN SCHEMA public TO worker;
         INSERT INTO inbox_outbox (name, payload) VALUES ('orders', '{}')"
    inboxctl pause mails
    inboxctl serve mails --monitor 9188 --exec ./send-mail ;;
  scaling) sql 'CREATE SCHEMA acme; CREATE SCHEMA globex' ;;
  schema-changes) sql 'CREATE TABLE jobs (id serial PRIMARY KEY)' ;;
  tables)
    check_settings() {
      sql "DROP TABLE IF EXISTS jobs; $(inboxctl ddl mail)"
      inboxctl doctor
    } ;;
  worker-protocol)
    sed -n '/^#!/,/^`/p' "$here/../../config/site/worker-protocol.md" \
      | head -n -1 >worker.py
    chmod +x worker.py
    after_blocks() { inboxctl enqueue mails --payload hello --wait; } ;;
  workflows) job expenses 17 ;;
esac
