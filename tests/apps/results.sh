#!/usr/bin/env bash
# Checks `enqueue --wait`, `enqueue --then` and `result` on jobs of the demo.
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
