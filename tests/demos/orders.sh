#!/usr/bin/env bash
# Kills the demo "orders" at each named point between record, send, handle and
# mark, twenty seeded times, and starts it again: every order has one parcel.
#   orders.sh PROGRAM [SEED]
set -euo pipefail
program=$1
seed=${2:-${INBOX_TEST_SEED:-${INBOX_TEST_FIRST_SEED:-1}}}
echo "INBOX_TEST_SEED=$seed"
RANDOM=$seed
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
db=$folder/shop.db
orders=40

fail() {
  echo "FAILED: $*" >&2
  tail -n 20 "$folder/output" >&2 || true
  exit 1
}

# check POINT COUNT URL...: the program dies when it has reached that point so
# often, in up to three runs, and then runs to its end.
check() {
  local point=$1 at=$2 kills=0 code
  shift 2
  rm -f "$db"*
  for _ in 1 2 3; do
    code=0
    # The shell would tell of its death here.
    { INBOX_FAULT=$point:$at timeout 60 "$program" "$db" "$orders" "$@"; } \
      >"$folder/output" 2>&1 || code=$?
    [ "$code" != 0 ] || break
    [ "$code" = 137 ] || fail "exit $code at $point:$at"
    kills=$((kills + 1))
  done 2>/dev/null
  # Records are marked in batches, so some points come less often than orders.
  if [ "$kills" = 0 ]; then
    [ "$at" -gt 1 ] || fail "the program never reached $point"
    check "$point" $(((at + 3) / 4)) "$@"
    return
  fi
  timeout 60 "$program" "$db" "$orders" "$@" >"$folder/output" 2>&1 \
    || fail "exit $? after $point:$at"
  [ "$(sqlite3 "$db" "SELECT count(*), count(DISTINCT for_order),
       (SELECT count(DISTINCT for_order) FROM calls) FROM parcels")" \
    = "$orders|$orders|$orders" ] || fail "parcels after $point:$at"
  all=$((all + kills))
}

all=0
for round in 1 2 3 4 5; do
  for point in recorded sent handled marked; do
    if [ -n "${INBOX_TEST_REDIS_URL:-}" ] && [ "$round" -gt 3 ]; then
      check "$point" $((RANDOM % orders + 1)) "$INBOX_TEST_REDIS_URL"
    else
      check "$point" $((RANDOM % orders + 1))
    fi
  done
done
[ "$all" -ge 20 ] || fail "only $all kills"
echo "orders: one parcel for each order after $all kills"
