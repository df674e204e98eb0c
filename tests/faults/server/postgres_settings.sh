#!/bin/bash
# Legal but unusual servers, roles and values.
#   postgres_settings.sh INBOXCTL
# shellcheck source=/dev/null
source "$(dirname "${BASH_SOURCE[0]}")/inboxctl_on_postgres.sh"

lease='locked_until = "locked_until"'
dead_table='max_attempts = 1
dead_letter = "dead"'

through_pgbouncer() { echo "${INBOX_TEST_PGBOUNCER_URL/DATABASE/$1}"; }

# A second run fails the job, which then stays in the dead-letter table.
a_handler_outlasts_the_limit_on_idle_transactions() {
  sql "ALTER ROLE inbox SET idle_in_transaction_session_timeout = '300ms'"
  for prepares in true false; do
    url=$(url_of inbox)
    $prepares || url=$(through_pgbouncer transaction)
    queue jobs "mkdir ran_$prepares && sleep 1" "$dead_table" \
      | configure "prepared_statements = $prepares"
    exits 0 enqueue jobs --payload x
    exits 0 --db "$url" serve --until-empty
    expect '0|0' 'SELECT (SELECT count(*) FROM jobs), count(*) FROM dead'
  done
  sql 'ALTER ROLE inbox RESET ALL'
}

# The function stands in for a server on Windows, which refuses this setting.
a_server_may_refuse_to_check_its_clients() {
  queue jobs true | configure
  sql "CREATE FUNCTION set_config(text, text, boolean) RETURNS text
       LANGUAGE plpgsql AS \$\$ BEGIN
         ASSERT \$1 <> 'client_connection_check_interval', 'must be 0 here';
         RETURN pg_catalog.set_config(\$1, \$2, \$3);
       END \$\$"
  PGOPTIONS=-csearch_path=public,pg_catalog exits 0 stats
}

bytes_that_are_not_utf8_hold_back_no_job() {
  sql "CREATE DATABASE ascii ENCODING SQL_ASCII TEMPLATE template0"
  local -x database=ascii
  queue jobs 'cat >>payloads' | configure
  sql "ALTER TABLE jobs ALTER body TYPE text;
       INSERT INTO jobs (body) VALUES (E'\\xfc'), ('a'), ('b')"
  exits 0 serve --until-empty
  [[ $(<payloads) == $'\xfc'ab ]] || die "payloads: $(<payloads)"
  exits 1 doctor
  said 'encoding is SQL_ASCII'
}

an_error_is_stored_in_any_encoding() {
  sql "CREATE DATABASE latin ENCODING LATIN1 TEMPLATE template0"
  local -x database=latin
  queue jobs 'printf "\342\200\234no\342\200\235" >&2; exit 1' "$dead_table" \
    "$lease"'
last_error = "why"' | configure
  exits 0 enqueue jobs --payload x
  exits 0 serve --until-empty
  expect 1 "SELECT count(*) FROM dead WHERE why LIKE '%?no?%' AND attempt = 2"
  exits 1 doctor
  said 'encoding is LATIN1'
}

columns_may_be_domains() {
  queue jobs 'cat >payload' '' "$lease" | configure
  sql 'CREATE DOMAIN bytes AS bytea; CREATE DOMAIN document AS bytes;
       CREATE DOMAIN moment AS timestamptz; CREATE DOMAIN tries AS int;
       ALTER TABLE jobs ALTER body TYPE document, ALTER due TYPE moment,
         ALTER locked_until TYPE moment, ALTER attempt TYPE tries'
  printf 'a\0\\x41\377' >sent
  exits 0 enqueue jobs --file sent --delay 1ms
  eventually returns 1 'SELECT count(*) FROM jobs WHERE due < now()'
  exits 0 serve --until-empty
  cmp sent payload
}

due_times_may_be_infinite() {
  for form in '' "$lease"; do
    queue jobs true '' "$form" | configure
    sql "INSERT INTO jobs (due, body) VALUES ('infinity', ''), ('-infinity', '')"
    exits 0 --json stats
    said '"ready": ?1'
    said '"delayed": ?1'
    exits 0 metrics
    exits 0 doctor
    exits 0 list jobs
    said 'ready .*-infinity'
    said 'delayed .* infinity'
    exits 0 --json show jobs 1
    said '"infinity"'
    exits 0 serve --until-empty
    expect infinity 'SELECT due FROM jobs'
  done
  queue jobs 'touch ran' 'expires_after = "1h"' "$lease" | configure
  sql "INSERT INTO jobs (due, body) VALUES ('-infinity', '')"
  exits 0 serve --until-empty
  [[ -e ran ]] || die 'a job without an age has expired'
}

# as ROLE ARGUMENT...: inboxctl succeeds with the rights of that role.
as() { exits 0 --db "$(url_of "$1")" "${@:2}"; }

# These are the grants that the manual lists.
each_role_needs_only_the_rights_of_its_work() {
  sql 'CREATE ROLE producer LOGIN; CREATE ROLE worker LOGIN;
       CREATE ROLE viewer LOGIN; CREATE ROLE operator LOGIN'
  for form in row_lock lease advisory; do
    local settings=$dead_table columns='unique_key = "task"'
    [[ $form != lease ]] || columns+=$'\n'$lease
    [[ $form != advisory ]] || settings+=$'\nlock_key = "job-{id}"'
    queue jobs 'grep -q good' "$settings" "$columns" | configure
    exits 0 pause jobs # creates inbox_control
    sql 'GRANT USAGE ON SCHEMA public TO producer, worker, viewer, operator;
         GRANT INSERT, SELECT (id, task) ON jobs TO producer;
         GRANT SELECT, UPDATE, DELETE ON jobs TO worker;
         GRANT INSERT ON dead TO worker;
         GRANT SELECT ON inbox_control TO worker;
         GRANT SELECT ON jobs, dead, inbox_control TO viewer;
         GRANT SELECT, INSERT, UPDATE, DELETE ON jobs, dead, inbox_control
           TO operator'
    [[ $form != row_lock ]] || sql 'GRANT UPDATE (attempt) ON jobs TO viewer'
    as operator resume jobs
    as producer enqueue jobs --payload good
    as producer enqueue jobs --payload bad --unique once --count 2
    as viewer stats
    as viewer list jobs
    as viewer show jobs 1
    as worker serve --until-empty
    expect '0|1' 'SELECT (SELECT count(*) FROM jobs), count(*) FROM dead'
    as operator redrive jobs
    as operator cancel jobs 2
    as operator prune jobs --dead --older-than 1d
    as operator pause jobs
    as operator resume jobs
    as operator doctor
  done
}

pgbouncer_refuses() {
  ! "$(postgres_bin)/psql" -Xw "$(through_pgbouncer session)" -c '' 2>/dev/null
}

a_login_that_pgbouncer_refuses_ends_the_wait() {
  local files=${postgres_directory:?}/pgbouncer
  queue jobs true | configure
  echo '"inbox" "right"' | as_postgres tee "$files/users" >/dev/null
  as_postgres sed -i "s|^auth_type.*|auth_type = md5\nauth_file = $files/users|" \
    "$files/ini"
  kill -HUP "$(<"$files/pid")"
  eventually pgbouncer_refuses
  PGPASSWORD=wrong exits 1 --db "$(through_pgbouncer session)" serve --wait
  said 'authentication failed.*check user, password'
  PGPASSWORD=right exits 1 --db "$(through_pgbouncer unknown)" serve --wait
  said 'no such database.*check user, password and database'
}

start_postgres
start_pgbouncer
run_cases a_handler_outlasts_the_limit_on_idle_transactions \
  a_server_may_refuse_to_check_its_clients \
  bytes_that_are_not_utf8_hold_back_no_job an_error_is_stored_in_any_encoding \
  columns_may_be_domains due_times_may_be_infinite \
  each_role_needs_only_the_rights_of_its_work \
  a_login_that_pgbouncer_refuses_ends_the_wait
