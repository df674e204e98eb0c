#!/usr/bin/env bash
# Checks the commands that inspect and repair a durable actor.
#   mail.sh INBOXCTL
set -euo pipefail
inboxctl=$1
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

# expect CODE PATTERN ARGUMENT...: inboxctl exits with CODE, and a line matches.
expect() {
  local code=$1 pattern=$2 actual=0
  shift 2
  "$inboxctl" "$@" >output 2>&1 || actual=$?
  if [[ $actual != "$code" ]] || ! grep -qE -- "$pattern" output; then
    echo "FAILED: $* should exit with $code and print $pattern; got $actual" >&2
    cat output >&2
    exit 1
  fi
}
sql() { sqlite3 mail.db "$1"; }
first_aside() { "$inboxctl" mail bank | awk 'NR == 2 { print $3 }'; }

expect 0 . init sqlite:mail.db
for value in 11 22 33; do
  expect 0 . message bank bank/ada orders $value --by-key --start '{"cents":7}'
done
expect 0 '"cents":7' show bank ada --by-key
expect 0 'unread +2 +orders +22' show bank bank/ada --by-key
expect 0 '"workflow_mail":.*"value":"33"' show bank 1 --json
expect 1 'no job with the unique key "bob"' show bank bob --by-key
expect 0 '"number":2,.*"has_more":true' mail bank 1 --after 1 --limit 1 --json

expect 0 aside mail bank ada --by-key --set-aside 2 --reason 'a typo'
expect 0 'set_aside .* 22 +a typo' mail bank
expect 0 again mail bank 1 --resend "$(first_aside)"
expect 0 'unread +4 +orders +22' mail bank 1
expect 2 'requires ID' mail bank --discard 1

sql "UPDATE inbox_jobs SET run_at = '2999-01-01' || substr(run_at, 11);
  INSERT INTO inbox_steps (run_id, kind, name, state, position, started_at)
  SELECT run_id, 'message', 'next', 'waiting', 1, 1 FROM inbox_jobs"
expect 0 'would wake 1 workflow' wake bank --dry-run
expect 0 'woke 1 workflow' wake bank
expect 1 '1 is not waiting' wake bank --id 1

fail_job="UPDATE inbox_jobs SET status = 'failed', last_error = 'no',
  finished_at = '2001-01-01' || substr(created_at, 11)"
sql "$fail_job; UPDATE inbox_steps SET state = 'done', result = '5' WHERE name = 'next'"
expect 0 '1 message is set aside' redrive bank --id 1 --skip-message
sql "$fail_job"
expect 0 '3 messages are unread' doctor bank
expect 0 'stuck_messages.queue="bank",reason="dead_actor". 3' metrics
expect 0 'with 3 unread messages; 1 message is still' prune bank --dead --older-than 1d --dry-run
expect 0 '"unread_messages":3' prune bank --dead --older-than 1d --json
expect 0 discarded mail bank 1 --discard "$(first_aside)"
expect 0 'no messages' mail bank
