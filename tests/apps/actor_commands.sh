#!/usr/bin/env bash
# What each command does to typed actors. They are stored as 0.3.0 stores them,
# and no service runs.
#   actor_commands.sh INBOXCTL
set -euo pipefail
inboxctl=$1
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
sql() { sqlite3 bank.db "$1"; }

"$inboxctl" init sqlite:bank.db >/dev/null
for key in idle due failing dead; do
  "$inboxctl" message bank "bank/$key" call '{"deposit": 1}' --by-key --start '{}' >/dev/null 2>&1
done
sql "UPDATE inbox_jobs SET payload = '{\"cents\":100}', priority = -1;
  INSERT INTO inbox_steps (run_id, kind, name, state, position, started_at, result)
    SELECT run_id, 'message', 'next', 'waiting', 1, 1, '[\"call\",0,true]' FROM inbox_jobs;
  UPDATE inbox_jobs SET run_at = date('now', '+10 years') || substr(run_at, 11) WHERE id = 1;
  UPDATE inbox_jobs SET run_at = date('now', '+2 days') || substr(run_at, 11),
    last_error = 'no luck' WHERE id = 3;
  UPDATE inbox_jobs SET status = 'failed', finished_at = '2020' || substr(run_at, 5),
    last_error = 'no luck' WHERE id = 4;
  VACUUM INTO 'start.db'"

reset() { sql '.restore start.db'; }

# check CODE PATTERN LEFT COMMAND...: it exits with CODE and prints PATTERN, and
# the actors with the ids LEFT can still be reached.
check() {
  local code=$1 pattern=$2 wanted=$3 actual=0 left
  shift 3
  "$@" >output 2>&1 || actual=$?
  left=$(sql "SELECT group_concat(id, '') FROM (SELECT id FROM inbox_jobs WHERE queue = 'bank'
    AND status IN ('pending', 'failed') AND payload LIKE '%100%' ORDER BY id)")
  if [[ $actual != "$code" || $left != "$wanted" ]] || ! grep -qE -- "$pattern" output; then
    echo "FAILED: $* should exit with $code, print $pattern and leave $wanted;" \
      "got $actual and $left" >&2
    cat output >&2
    exit 1
  fi
}
next() { check "${@:1:3}" "$inboxctl" "${@:4}" </dev/null; }
row() { reset && next "$@"; }
# at_terminal ANSWER CODE PATTERN LEFT ARGUMENTS
at_terminal() { reset && check "${@:2:3}" script -qec "${inboxctl@Q} $5" /dev/null <<<"$1"; }

row 0 '"delayed":1,.*"idle_actors":1' 1234 stats bank --json
row 0 '^ *3 +bank +retrying' 1234 list bank --state delayed
if grep -q '^ *1 ' output; then
  echo "FAILED: an idle actor is listed as delayed" >&2
  exit 1
fi
row 0 '^ *1 +bank +idle' 1234 list bank --state waiting

row 0 'kept 1 durable actor' 1234 cancel bank --state delayed
row 0 'kept 1 durable actor' 1234 cancel bank --state delayed --dry-run
row 0 'kept 1 durable actor' 1234 cancel bank --state ready
row 0 'kept 1 durable actor' 1234 cancel bank --error luck
row 0 'kept 1 durable actor' 1234 cancel bank --until 0s
row 0 'would remove the state of 1 durable actor' 1234 cancel bank 1 --dry-run
row 0 'would remove the state of 3 durable actors' 1234 cancel bank --state unfinished --dry-run
row 0 '"actor":true' 234 cancel bank 1 --json
row 0 'removed the state of 1 .* redrive -- bank 3$' 124 cancel bank --state delayed --with-actors
next 0 'restores 1 durable actor' 1234 redrive -- bank 3
row 0 'removed the state of 1' 234 cancel bank --state waiting
row 0 'removed the state of 1' 134 cancel bank --unique bank/due
next 0 'would redrive 1 .* restores' 134 redrive bank --unique bank/due --dry-run
next 0 'restores 1' 1234 redrive bank --unique bank/due

row 0 'removed' 234 cancel bank 1
next 0 . 234 message bank bank/idle call '{"deposit": 1}' --by-key --start '{}'
next 1 'job 5 has its key' 234 redrive bank 1
next 0 'would delete 1 finished job of bank, with the state of 1' 234 prune bank --older-than 0s --dry-run
next 0 'deleted 1 finished job of bank, with the state of 1' 234 prune bank --older-than 0s

at_terminal n 1 'Remove the state of 1 durable actor \("idle"\)\?' 1234 'cancel bank 1'
at_terminal y 0 'Remove the state of 1 durable actor \("idle"\)\?' 234 'cancel bank 1'
at_terminal n 0 'has removed' 234 'cancel bank 1 --yes'
at_terminal n 1 'Move 1 durable actor \("idle"\)\?' 1234 'move bank 1 --to other'

row 0 'kept 1 durable actor' 1234 prune bank --dead --older-than 1s
row 0 'would delete 0' 1234 prune bank --dead --older-than 1s --dry-run
row 0 'with the state of 1 durable actor' 123 prune bank --dead --older-than 1s --with-actors
row 0 'kept 3 durable actors' 1234 move bank --to other
row 0 'kept 3 durable actors' 1234 move bank --to other --dry-run
row 0 'until it is moved back' 234 move bank 1 --to other
next 0 'cancelled 0' 234 cancel other --state delayed
next 0 'removed the state of 1' 234 cancel other 1
next 0 'with the state of 1' 234 prune other --older-than 0s --dry-run
next 0 'restores 1' 234 redrive other 1
next 0 'moved 1' 1234 move other --to bank
row 0 'kept 1 durable actor' 1234 redrive bank --to other
row 0 'redrove 1' 1234 redrive bank
row 0 'woke 1' 1234 wake bank
row 0 'released 0' 1234 release bank
row 0 'aside' 1234 mail bank 3 --set-aside 1
row 0 . 1234 migrate
row 2 'cannot be replaced' 1234 enqueue bank --payload '{}' --unique bank/idle --on-duplicate replace
row 2 'holds durable actors' 1234 serve bank --until-empty --exec true

row 0 '^ *2 +bank +ready +due +1 ' 1234 list bank
row 0 '"actor":\{"key":"failing","status":"retrying","unread":1' 1234 list bank --json
row 0 'cancelled 2 .the actor "due"' 134 cancel bank 2
next 0 'restores 1' 1234 redrive bank --unique due
row 0 'removed the state of 1' 234 cancel bank --unique idle
row 1 'the actor "idle" has no result' 1234 result bank 1
row 0 '^actor +idle$' 1234 show bank idle --by-key
row 0 '^ *2 +unread +1 +due +\{"deposit": 1\}' 1234 mail bank due --by-key
row 2 'add --by-key' 1234 show bank idle
row 0 'actor "failing" tries again at .* after an error: no luck' 1234 doctor bank
row 0 'mailbox of the actor "due"' 1234 message bank due call '{"deposit": 1}' --by-key --start '{}'
next 0 '^inbox_table_unread_messages.queue="bank". 3$' 1234 metrics bank
next 0 '^bank +due +- +2 ' 1234 stats bank
next 1 'no process reports a hanging message' 1234 mail bank due --by-key --set-aside-hanging
next 0 'aside' 1234 mail bank due --by-key --set-aside 1 --reason 'Time out'
next 0 'set_aside .* due .* Time out' 1234 mail bank --error 'time OUT'
next 0 'inboxctl actor mail' 1234 list bank --error 'time out'
next 2 'requires --error' 1234 mail bank --resend-all
next 0 'would send 1 message again' 1234 mail bank --error time --resend-all --dry-run
sql "CREATE TRIGGER frozen BEFORE DELETE ON inbox_messages BEGIN
  SELECT RAISE(ABORT, 'frozen'); END"
next 1 'could not change 2: .*frozen' 1234 mail bank --error time --resend-all
sql 'DROP TRIGGER frozen'
next 0 '"resent":1,"kept":0' 1234 mail bank --error time --resend-all --json

row 2 'job 1 is the actor "idle"' 1234 erase bank 1
row 1 'nothing is stored' 1234 erase bank 1 --by-key
row 1 'nothing is stored' 1234 erase other bank/idle --by-key
row 0 'would erase the actor "idle" .*unread messages: 1' 1234 erase bank idle --by-key --dry-run
row 0 '"actor":"dead"' 123 erase bank dead --by-key --json
at_terminal n 1 'Erase the actor "idle" .* for good\?' 1234 'erase bank idle --by-key'
at_terminal y 0 'erased the actor "idle"' 234 'erase bank idle --by-key'

# A key that looks like another actor's whole key.
row 0 . 1234 message bank bank/bank/idle call '{"deposit": 1}' --by-key --start '{}'
next 0 'erased the actor "bank/idle"' 1234 erase bank bank/idle --by-key
next 2 'job 1 is the actor "idle"' 1234 erase bank bank/idle --by-key

row 0 . 1234 enqueue bank --payload '{"cents":5}' --unique bank/imported
next 2 'erase it by that whole key' 1234 erase bank imported --by-key
next 0 'jobs: 1' 1234 erase bank bank/imported --by-key
row 0 'use inboxctl actor send' 1234 message new ada call '{"deposit": 1}' --by-key --start '{}'
next 0 . 1234 message new new/ada call '{"deposit": 1}' --by-key --start '{}'
next 0 'jobs: 2, unread messages: 2' 1234 erase new ada --by-key

# Another actor gets the id of one whose message is set aside.
row 0 aside 1234 mail bank due --by-key --set-aside 1
sql "UPDATE inbox_jobs SET unique_key = 'bank/zoe' WHERE id = 2"
next 0 'no messages' 1234 mail bank zoe --by-key
next 0 '\(jobs: 1\)' 134 erase bank zoe --by-key
next 0 'set aside: 1' 134 erase bank due --by-key

# The trigger stands for a router that starts the actor during the erase.
row 0 . 1234 enqueue inbox.signals --payload '{"queue": "bank", "key": "bank/zoe", "topic": "call"}'
sql "CREATE TRIGGER router AFTER DELETE ON inbox_jobs WHEN old.id = 5
  BEGIN UPDATE inbox_jobs SET unique_key = 'bank/zoe' WHERE id = 2; END"
next 0 'erased the actor "zoe"' 134 erase bank zoe --by-key

# The commands for actors take exactly the program's key.
row 0 '^failing +retrying +1 ' 1234 actor list bank
row 0 '"actors":\[\{"key":"idle","status":"idle".*"id":1' 1234 actor list bank --after failing --json
row 0 'There may be more' 1234 actor list bank --limit 1
row 0 'no actors' 1234 actor list bank --prefix z
row 0 '^status +idle$' 1234 actor show bank idle
row 1 'no actor with the key "bank/idle"' 1234 actor show bank bank/idle
row 1 'no actor with the key "1"' 1234 actor show bank 1
row 0 'mailbox of the actor "bank/idle"' 1234 actor send bank bank/idle deposit '{"n": 0.12345678901234567890}'
next 0 '^ *5 +unread .*\{"deposit":\{"n": 0.12345678901234567890\}\}' 1234 actor mail bank bank/idle
row 0 'mailbox of the actor "-x"' 1234 actor send --request-key k -- new -x list
next 0 'not stored' 1234 actor send --request-key k -- new -x list
row 1 'the request may still run' 1234 actor ask bank due balance --timeout 100ms
row 2 'not valid JSON' 1234 actor send bank due deposit '{"cents": 5,}'
row 2 'not valid JSON' 1234 actor send bank due deposit '1, "close": 2'
row 2 'NAME must be' 1234 actor send bank due inbox.from '"caller"'
row 2 'there is no command "tell"; see inboxctl actor --help' 1234 actor tell bank due
row 2 'NAME is required; see inboxctl actor ask --help' 1234 actor ask bank due
row 0 . 1234 enqueue mails --payload hello
next 2 'no durable actors' 1234 actor send mails ada deposit

row 2 'or --hanging' 1234 actor set-aside bank due
row 1 'no process reports a hanging message' 1234 actor set-aside bank due --hanging
row 2 'no message 7 .* inboxctl actor mail' 1234 actor set-aside bank due 7
row 0 aside 1234 actor set-aside bank due 1 --reason 'Time out'
aside() { "$inboxctl" actor mail bank | awk '/Time out/ { print $3 }'; }
next 0 'inboxctl actor mail -- bank' 1234 doctor bank
next 0 "set_aside +$(aside) +due .* Time out" 1234 actor mail bank --error time
next 2 'or --error' 1234 actor resend bank due
next 2 'the actor "idle" has no message' 1234 actor discard bank idle "$(aside)"
next 0 'would send 1 message again' 1234 actor resend bank --error time --dry-run
next 0 'sent the message again' 1234 actor resend bank due "$(aside)"
next 0 'no messages' 1234 actor mail bank
row 0 aside 1234 actor set-aside bank due 1 --reason 'Time out'
sql 'DELETE FROM inbox_jobs WHERE id = 2' # The message outlives its job.
next 0 discarded 134 actor discard bank due "$(aside)"
row 0 'would erase the actor "idle"' 1234 actor erase bank idle --dry-run
at_terminal n 1 'Erase the actor "idle" .* for good\?' 1234 'actor erase bank idle'
row 0 'erased the actor "idle"' 234 actor erase bank idle

# The commands for jobs store nothing that no actor would read.
refused() {
  row 2 "$1" 1234 "${@:2}"
  next 0 '^inbox_table_unread_messages.queue="bank". 2$' 1234 metrics bank
  [[ $(sql 'SELECT count(*) FROM inbox_jobs UNION ALL SELECT count(*) FROM inbox_messages') == $'4\n4' ]]
}
advice="inboxctl actor send -- bank idle deposit '\\{\"cents\": 5\\}'"
refused "$advice" message bank idle deposit '{"cents": 5}' --by-key --start '{}'
refused "$advice" message bank bank/idle deposit '{"cents": 5}' --by-key
refused "$advice" message bank 1 deposit '{"cents": 5}'
refused "$advice" signal bank idle deposit '{"cents": 5}' --by-key
refused 'actor send -- bank new deposit' message bank new deposit --by-key --start '{}'
refused 'holds durable actors' enqueue bank --payload '{"deposit": 1}'
refused 'holds durable actors' enqueue bank --payload '{}' --unique idle --wait
long=$(printf 'k%.0s' {1..251})
refused 'not a valid key' message bank "$long" call '{"deposit": 1}' --by-key --start '{}'
refused 'not a valid key' actor send bank "$long" deposit
row 0 delivered 1234 actor send bank "${long:1}" deposit

row 0 delivered 1234 actor send bank 1 deposit
next 0 'warning this number is taken as a job.s id' 1234 cancel bank 1 --dry-run

# An imported state is no actor yet, and hides none.
row 0 . 1234 enqueue bank --payload '{"cents":5}' --unique bank/0
next 0 '"key":"due".*"has_more":true' 1234 actor list bank --limit 1 --json
next 2 'never read' 1234 message bank idle deposit --by-key --start '{}'
row 2 'not in range' 1234 actor list bank --limit 1001

# A workflow can have such a key and topic, and takes other mail too.
row 0 . 1234 message orders orders/1 call '{"x": 1}' --by-key --start '{}'
next 0 'warning this queue may be for durable actors' 1234 signal orders orders/1 go --by-key
next 0 delivered 1234 message orders cart-7 items 1 --by-key --start '{}'
next 0 'enqueued 1 job' 1234 enqueue orders --payload hello --unique ada
next 1 'but a job with that unique key' 1234 actor erase orders ada
row 1 'the status of "failing" is retrying \(no luck\)' 1234 actor ask bank failing balance --timeout 1ms
