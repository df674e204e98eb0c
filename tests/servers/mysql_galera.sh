#!/bin/bash
# A Galera node serves leases, and refuses what needs locks.
#   mysql_galera.sh INBOXCTL
# shellcheck source=/dev/null
source "$(dirname "${BASH_SOURCE[0]}")/mysql_own_server.sh"

provider=/usr/lib/galera/libgalera_smm.so
[[ -e $provider ]] || die "galera-4 is not installed"
start_server --wsrep-on=ON "--wsrep-provider=$provider" --binlog-format=ROW \
  --wsrep-cluster-address=gcomm:// --wsrep-node-address=127.0.0.1 \
  '--wsrep-provider-options=gmcast.listen_addr=tcp://127.0.0.1:0;gcache.size=4M'
lease='locked_until = "locked_until"'
echo true >handler

serves_a_job() {
  expect 0 doctor
  expect 0 enqueue mails --payload hello
  expect 0 serve --until-empty
  returns 'SELECT count(*) FROM mails' 0
}

# needs_single_writer FEATURE [QUEUE_KEYS [COLUMNS]]
needs_single_writer() {
  configure "$(url)" "${@:2}"
  create_tables
  expect 1 doctor
  prints "Galera cluster, and $1"
  expect 0 enqueue mails --payload hello
  expect 1 serve --until-empty
  prints single_writer=true
  returns 'SELECT count(*) FROM mails' 1
  configure "$(url single_writer=true)" "${@:2}"
  serves_a_job
}

needs_single_writer "the row lock form"
needs_single_writer "the advisory form" 'lock_key = "{id}"'
needs_single_writer "a FIFO group" '' "$lease"$'\nfifo = true'
needs_single_writer most_at_once 'most_at_once = 1' \
  "$lease"$'\nretry_after = "due"'

say "a rate limit needs its table"
configure "$(url)" 'most_a_minute = 60' "$lease"$'\nretry_after = "due"'
create_tables
serves_a_job
sql -e 'DROP TABLE inbox_rates'
expect 1 serve --until-empty
prints "inboxctl migrate"

say "the lease form needs no setting"
configure "$(url)" '' "$lease"
create_tables
serves_a_job

say "a worker leaves a node that rejects queries"
expect 0 enqueue mails --payload hello
admin="mariadb --no-defaults --socket=${mariadb_directory:?}/socket --user=root"
echo "$admin -e 'SET GLOBAL wsrep_reject_queries = ALL'" >handler
timeout 60 "${inboxctl:?}" serve --until-empty >output 2>&1 &
worker=$!
until grep -q 1047 output; do
  kill -0 "$worker" || die "the worker ended: $(<output)"
  sleep 0.1
done
echo true >handler
mariadb_client -e 'SET GLOBAL wsrep_reject_queries = NONE'
wait "$worker" || die "the worker failed: $(<output)"
prints "is not ready"
omits refuse
returns 'SELECT count(*) FROM mails' 0
