#!/bin/bash
# A backup blocks commits. One that times out is rolled back by the server, and
# must not be taken for a success.
#   mysql_backup.sh INBOXCTL
# shellcheck source=/dev/null
source "$(dirname "${BASH_SOURCE[0]}")/mysql_own_server.sh"

start_server
configure "$(url)" 'workers = 2' 'locked_until = "locked_until"'
create_tables

# The second job starts the backup, and ends while that blocks commits.
cat >handler <<SH
job=\$(cat)
echo "\$job" >>runs
[ "\$job" = 2 ] || exit 0
touch may_back_up
until [ -e blocked ]; do sleep 0.05; done
SH
seq 12 >lines
expect 0 enqueue mails --lines <lines
(
  until [[ -e may_back_up ]]; do sleep 0.05; done
  sql -e 'BACKUP STAGE START; BACKUP STAGE BLOCK_COMMIT;
system touch blocked
SELECT SLEEP(2); BACKUP STAGE END' >/dev/null
) &
backup=$!
expect 0 serve --until-empty
wait "$backup"
[[ $(sort -n runs) == "$(<lines)" ]] || die "these jobs ran: $(xargs <runs)"
returns 'SELECT count(*) FROM mails' 0
