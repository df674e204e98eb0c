#!/bin/bash
# A server with a small packet size, limits on idle transactions and the default
# TCP keepalive.
#   mysql_server_limits.sh INBOXCTL
# shellcheck source=/dev/null
source "$(dirname "${BASH_SOURCE[0]}")/mysql_own_server.sh"

start_server --max-allowed-packet=1M --idle-transaction-timeout=1 \
  --idle-write-transaction-timeout=1 --idle-readonly-transaction-timeout=1
configure "$(url)"
create_tables

say "a handler may take longer than an idle transaction"
echo 'echo run >>runs; sleep 2' >handler
expect 0 enqueue mails --payload slow
expect 0 serve --until-empty
[[ $(<runs) == run ]] || die "the job ran more than once"
returns 'SELECT count(*) FROM mails' 0

say "many jobs may be larger than a packet together"
for number in {1..100}; do printf '%060000d\n' "$number"; done >lines
expect 0 enqueue mails --lines <lines
returns 'SELECT count(*), count(DISTINCT id - CAST(body AS INT)) FROM mails' \
  $'100\t1'

say "doctor names the keepalive settings"
expect 0 doctor
prints "about 131 minutes"
sql -e "$(grep -o 'SET GLOBAL tcp_keepalive.*' output)"
expect 0 doctor
prints "released after 60 s"
