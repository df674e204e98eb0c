#!/usr/bin/env bash
# Checks `enqueue --wait`, `enqueue --then` and `result` on jobs of the demo,
# and on a table that a configuration file describes.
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
expect 0 'cancelled 7' "$inboxctl" cancel later 7
expect 1 'job 10 is cancelled' "$inboxctl" result idle 10

"$inboxctl" serve work --exec true >log 2>&1 &
worker=$!
expect 0 '"state":"done"' \
  "$inboxctl" enqueue work --payload x --count 3 --then work --wait --json

cat >custom.toml <<'END'
[database]
url = "sqlite:custom.db"

[queue.tasks]
table = "tasks"
poll_interval = "10ms"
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
