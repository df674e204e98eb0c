#!/usr/bin/env bash
# Checks `enqueue --wait`, `enqueue --then` and `result` on jobs of the demo,
# and on a table that a configuration file describes. Also checks how commands
# show waits, children and outboxes without a section.
#   results.sh INBOXCTL DEMO
set -euo pipefail
inboxctl=$1
folder=$(mktemp -d)
worker=
trap '[[ -z $worker ]] || kill "$worker"; wait; rm -rf "$folder"' EXIT
cd "$folder"

# expect CODE TEXT COMMAND...: the command exits with CODE and prints TEXT.
expect() {
  local code=$1 text=$2 actual=0
  shift 2
  "$@" >output 2>&1 || actual=$?
  if [[ $actual != "$code" ]] || ! grep -qF -- "$text" output; then
    echo "FAILED: $* should exit with $code and print $text; got $actual" >&2
    cat output >&2
    exit 1
  fi
}

# printed PATTERN: a line of the last command's output matches.
printed() {
  grep -qE -- "$1" output || { echo "FAILED: no line matches $1" >&2; cat output >&2; exit 1; }
}
standard() { sqlite3 -cmd '.timeout 30000' results.db "$1"; }

expect 0 '6 in all' "$2"
"$inboxctl" init sqlite:results.db >output 2>&1
expect 0 4 "$inboxctl" result pages 1
expect 0 '"state":"done","result":"4"' "$inboxctl" result pages 1 --json
expect 1 'job 4 is dropped: the page is empty' "$inboxctl" result pages 4
expect 0 'the page is empty' "$inboxctl" result books 2 --children
expect 0 '{"queue":"pages","id":3,' "$inboxctl" result books 2 --children --json
expect 0 '{"queue":"pages","id":3,' "$inboxctl" show books 2 --json
expect 1 'no job with the id 99' "$inboxctl" result pages 99

expect 1 'job 6 is unfinished' \
  "$inboxctl" enqueue idle --payload x --wait --timeout 10ms
expect 2 'takes one job' "$inboxctl" enqueue idle --payload x --count 2 --wait
expect 2 'takes up to 100000' \
  "$inboxctl" enqueue idle --payload x --count 100001 --then later
expect 0 'enqueued 3 jobs in idle, followed by id 7 in later' \
  "$inboxctl" enqueue idle --payload x --count 3 --then later
expect 1 'job 7 is waiting for 3 children' "$inboxctl" result later 7
expect 0 waiting "$inboxctl" list later
printed '^ *7 +later +waiting +0 +- '
expect 0 '"waiting_for":"3 children"' "$inboxctl" list later --json
printed '"state":"delayed"'
expect 0 'cancelled 7' "$inboxctl" cancel later 7
expect 1 'job 10 is cancelled' "$inboxctl" result idle 10
expect 0 later "$inboxctl" list later
printed '^ *7 +later +cancelled '
expect 0 '"state":"processed"' "$inboxctl" list later --json

# The only failure is beyond the 100 children that `show --json` lists.
expect 0 'id 11 in large' "$inboxctl" enqueue parts --payload x --count 150 --then large
standard "UPDATE inbox_children SET state = CASE job_id WHEN '140' THEN 'dead' ELSE 'done' END
  WHERE queue = 'parts'"
expect 0 '149 done, 1 dead' "$inboxctl" show large 11
printed '^parts +140 +dead'
printed '^and 140 more'
expect 0 '"children_by_state":{"done":149,"dead":1},"children":[{"queue":"parts","id":140,' \
  "$inboxctl" show large 11 --json
expect 0 'cancelled 11' "$inboxctl" cancel large 11

# This workflow has read the early signal "paid", and waits for "approved".
standard "INSERT INTO inbox_jobs (id, queue, payload, run_id, run_at)
    VALUES (200, 'orders', '', 'r', datetime('now', '+3650 days'));
  INSERT INTO inbox_steps (run_id, kind, name, state, position, started_at)
    VALUES ('r', 'signal', 'paid', 'done', 0, 1), ('r', 'signal', 'approved', 'waiting', 2, 2)"
expect 1 'job 200 is waiting for signal "approved"' "$inboxctl" result orders 200
expect 0 'the job is waiting for signal "approved"' "$inboxctl" signal orders 200 aproved
expect 0 'waiting for signal "approved"' "$inboxctl" show orders 200
printed '^aproved +signal +stored'
printed '^paid +signal +done'
# A failed replay delays the job, although its wait is still open.
standard "UPDATE inbox_jobs SET run_at = datetime('now', '+1 hour') WHERE id = 200"
expect 0 delayed "$inboxctl" list orders
standard "UPDATE inbox_steps SET due_at = 1000000 * unixepoch('now', '+59 minutes')
  WHERE name = 'approved'"
expect 1 'waiting for signal "approved" until 2' "$inboxctl" result orders 200
expect 0 delivered "$inboxctl" message carts ada events 1 --by-key --start '{}' --message-key a
expect 0 'not stored' "$inboxctl" message carts ada events 1 --by-key --message-key a
expect 1 "check the queue's name" "$inboxctl" message crats ada events 1 --by-key --start '{}'
expect 1 'no job with the unique key' "$inboxctl" signal carts bob go --by-key
expect 0 '{"unread":{"events":1}}' "$inboxctl" show carts 201
expect 2 'add --by-key' "$inboxctl" signal carts ada go
standard "UPDATE inbox_jobs SET run_at = datetime('now', '+100 years') WHERE id = 201;
  UPDATE inbox_steps SET result = 'events' WHERE kind = 'mailbox';
  INSERT INTO inbox_steps (run_id, kind, name, state, position, started_at)
    SELECT run_id, 'message', 'next', 'waiting', 1, 0 FROM inbox_jobs WHERE id = 201"
expect 0 'a message for "next" (topic "events")' "$inboxctl" message carts ada evnts 1 --by-key
printed 'inboxctl wake carts --id 201'
standard "UPDATE inbox_jobs SET status = 'failed' WHERE id = 201"
expect 0 'inboxctl redrive carts --id 201' "$inboxctl" message carts 201 evnts
standard "UPDATE inbox_jobs SET status = 'pending' WHERE id = 201"
ask=("$inboxctl" message carts ada total --by-key --wait --message-key)
expect 1 'may still run' "${ask[@]}" open --timeout 10ms
standard "INSERT INTO inbox_replies
    (job_table, actor_key, request_key, reply, error, error_code, expires_at, nonce)
  VALUES ('inbox_jobs', 'ada', 'open', '[7]', NULL, NULL, 1 << 60, 1),
    ('inbox_jobs', 'ada', 'bad', NULL, 'no', 'invalid_setting', 1 << 60, 2)"
expect 0 '[7]' "${ask[@]}" open
expect 1 '{"reply":null,"error":"no","error_code":"invalid_setting","refusal_code":null,"fate":"ended"}' "${ask[@]}" bad --json
expect 2 by-key "$inboxctl" message carts 201 total --wait
# The file's `wal` is for its own database.
expect 1 "$folder" "$inboxctl" stats carts --db "postgres:///jobs?host=$folder"
expect 0 enqueued "$inboxctl" enqueue previews --payload a --unique p --delay 1h --expires 2h
expect 0 replaced "$inboxctl" enqueue previews --payload b --unique p --on-duplicate replace
expect 2 unique "$inboxctl" enqueue previews --payload b --on-duplicate replace
expect 0 'cancelled 200' "$inboxctl" cancel orders 200
expect 0 cancelled "$inboxctl" show orders 200
printed '^\(state\) +cancelled'
printed '^approved +signal +cancelled'

standard "INSERT INTO inbox_outbox (name, payload) VALUES ('order.placed', 'x')"
expect 0 '"outbox":[{"name":"order.placed","waiting":1,' "$inboxctl" stats --json
expect 0 'add [outbox."order.placed"]' "$inboxctl" doctor
printed '^outbox order.placed .*: no problems, but warnings'
# Only some versions of SQLite get this note, and only once.
mv output findings
! grep -q WAL-reset findings || { expect 0 1 grep -c 'WAL checkpoint' findings; printed '^1$'; }
echo '[outbox."order.placed"]' >>inboxctl.toml
expect 0 'outbox order.placed (inbox_outbox): healthy' "$inboxctl" doctor

"$inboxctl" serve work --exec true >log 2>&1 &
worker=$!
expect 0 '"state":"done"' \
  "$inboxctl" enqueue work --payload x --count 3 --then work --wait --json

cat >custom.toml <<'END'
[database]
url = "sqlite:custom.db"

[queue.tasks]
table = "tasks"
poll_interval = "50ms"
max_attempts = 1
exec = ["sh", "-c", 'read -r word; [ "$word" != fails ] && echo "result <$word>" >&3']

[queue.tasks.columns]
id = "task_id"
payload = "body"
status = "state"
retry_after = "due"
attempt = "tries"
locked_until = "lease"
last_error = "problem"
unique_key = "name"
replaces = true
result = "answer"
progress = "how_far"
run_id = "run"
parent = "owner"
generated = ["task_id", "answer", "how_far"]
END
custom() { "$inboxctl" --config custom.toml "$@"; }
sql() { sqlite3 -cmd '.timeout 30000' custom.db "$1"; }
store_result() {
  sql "UPDATE tasks SET answer = 'old', how_far = '{\"done\":1,\"total\":2,\"message\":\"\"}'
    WHERE task_id = $1"
}
expect_no_result() {
  expect 0 '[]' sql "SELECT '[' || coalesce(answer, how_far, '') || ']' FROM tasks
    WHERE task_id = $1"
}
custom ddl | sqlite3 custom.db

custom enqueue tasks --payload first --unique k >output
store_result 1
expect 1 'job 1 is unfinished (1 of 2)' custom result tasks 1
custom enqueue tasks --payload second --unique k >output
expect_no_result 1

sed 's/^max_attempts/delete_when_done = true\n&/' custom.toml >deleting.toml
expect 2 'no job was enqueued' \
  "$inboxctl" --config deleting.toml enqueue tasks --payload a --wait --timeout 1s

kill "$worker"
wait
"$inboxctl" --config custom.toml serve tasks >log 2>&1 &
worker=$!
expect 0 '<second>' custom result tasks 1 --wait
expect 0 '<last>' custom enqueue tasks --payload fails --then tasks --then-payload last --wait
expect 0 '"id":3,"state":"dead"' custom result tasks 2 --children --json
expect 0 2,3 sql "SELECT p.task_id || ',' || c.task_id FROM tasks p, tasks c
  WHERE p.run IS NOT NULL AND c.owner IS NOT NULL"
expect 0 '<last>' custom enqueue tasks --payload a --then tasks --then-payload last --wait
expect 0 '"id":5,"state":"done","result":"<a>"' custom result tasks 4 --children --json
kill "$worker"
wait
worker=

store_result 3
custom redrive tasks >output
expect_no_result 3
