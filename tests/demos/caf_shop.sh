#!/bin/bash
# caf_shop.sh PROGRAM: runs the shop's three nodes as the manual does.
set -euo pipefail
program=$(realpath "$1")
folder=$(mktemp -d)
cd "$folder"
trap 'jobs -p | xargs -r kill -9 || true; rm -rf "$folder"' EXIT

fail() {
  echo "FAILED: $*" >&2
  tail ./*.log >&2
  exit 1
}

sql() { sqlite3 -cmd '.timeout 30000' shop.db "$1"; }

# expect NODE PATTERN: waits for a line of that node's output.
expect() {
  for _ in $(seq 600); do
    ! grep -qs "$2" "$1.log" || return 0
    sleep 0.1
  done
  fail "the $1 did not print $2"
}

! "$program" >usage.log 2>&1 || fail "the shop starts without a database"
expect usage 'pass --inbox.url'

"$program" --inbox.url=sqlite:shop.db --port=0 \
  --inbox.queue.orders.max_attempts=1 >shop.log 2>&1 &
shop=$!
expect shop 'port: '
read -r _ port < <(grep -o 'port: .*' shop.log)
"$program" --printer --port="$port" >printer.log 2>&1 &
printer=$!

# The first order ends the clerk, and its replacement takes the second.
"$program" --port="$port" --buy=nothing --count=0 >customer.log 2>&1
expect customer 'the job is dead'
"$program" --port="$port" --buy=book --count=2 >customer.log 2>&1
expect customer 'paid 500 cents'
expect printer 'label: 2 x book'
expect shop 'sold: \[500\]'

# This order is postponed, so its customer waits for it across a restart of the shop.
sql "CREATE TRIGGER postpone AFTER INSERT ON inbox_jobs BEGIN
  UPDATE inbox_jobs SET run_at = '2999' || substr(run_at, 5) WHERE id = new.id; END"
"$program" --port="$port" --buy=pen >customer.log 2>&1 &
until [[ $(sql 'SELECT count(*) FROM inbox_jobs') == 4 ]]; do sleep 0.1; done

for node in "$printer" "$shop"; do
  kill -TERM "$node"
  wait "$node" || fail "exit code $? after SIGTERM"
done
customer=$!
sql "UPDATE inbox_jobs SET run_at = created_at WHERE id = 4"
"$program" --inbox.url=sqlite:shop.db --port="$port" >shop.log 2>&1 &
expect customer 'paid 250 cents'
wait "$customer"
rows=$(sql 'SELECT queue, status FROM inbox_jobs WHERE id < 4 ORDER BY id' | xargs)
[[ $rows == 'orders|failed orders|done labels|done' ]] || fail "the jobs are $rows"
