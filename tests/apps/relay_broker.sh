#!/usr/bin/env bash
# Runs `inboxctl relay` against a Redis server and a Postgres database of its own.
#   relay_broker.sh INBOXCTL [DEMO]
set -euo pipefail
# shellcheck source=tests/support/free_port.sh
source "$(dirname "$0")/../support/free_port.sh"
inboxctl=$1
demo=${2:-}
redis=$(cd "$(dirname "$0")/../support/brokers" && pwd)/redis.sh
folder=$(mktemp -d)
database=relay_$$
postgres=$(sed -E "s#^([a-z]+://[^/]*)/[^?]*#\1/$database#" <<<"$INBOX_TEST_POSTGRES_URL")
relay=

clean_up() {
  [[ -z $relay ]] || kill -9 "$relay" 2>/dev/null || true
  "$redis" stop "$folder/redis"
  psql -qX "$INBOX_TEST_POSTGRES_URL" -c "DROP DATABASE IF EXISTS $database (FORCE)"
  rm -rf "$folder"
}
trap clean_up EXIT

fail() {
  echo "FAILED: $*" >&2
  cat log >&2
  exit 1
}
same() { [[ $1 == "$2" ]] || fail "expected \"$2\", got \"$1\""; }
has() { grep -qF -- "$2" <<<"$1" || fail "\"$2\" is not in: $1"; }
eventually() {
  for _ in $(seq 1800); do
    "$@" && return
    sleep 0.05
  done
  fail "never true: $*"
}
run() { timeout 60 "$inboxctl" "$@" 2>log; }
stop_relay() {
  kill "$relay"
  wait "$relay" || fail "the relay exited with $?"
  relay=
}
lite() { sqlite3 -cmd '.timeout 5000' shop.db "$@"; }
pg() { psql -qXAt -v ON_ERROR_STOP=1 "$postgres" -c "$1"; }
stream() { "$redis" cli "$folder/redis" XRANGE "$1" - + | tr '\n' ' '; }
stream_has() { [[ $("$redis" cli "$folder/redis" XLEN "$1") == "$2" ]]; }
metrics_have() { curl -s "http://127.0.0.1:$port/metrics" | grep -xF "$1" >/dev/null; }
readiness() { curl -s "http://127.0.0.1:$port/health/ready"; }

cd "$folder"
mkdir redis
touch log
broker=$("$redis" start "$folder/redis" secure)
password=$(sed -E 's#.*:([^:]*)@.*#\1#' <<<"$broker")
psql -qX "$INBOX_TEST_POSTGRES_URL" -c "CREATE DATABASE $database"

echo "the standard outbox takes plain SQL, and needs no destination for doctor"
run init sqlite:shop.db >/dev/null
printf '[outbox.orders]\ncloudevents = true\ntopic = "shop.{name}"\n' >>inboxctl.toml
has "$(run doctor orders)" "a C++ service"
lite "INSERT INTO inbox_outbox (name, partition_key, payload) VALUES ('orders', 'ada', 'first')"
run relay --to "$broker" --until-empty || fail "exit $?"
for part in "first" "x-message-key ada" "x-outbox-id 1" "x-message-id 1-" "ce_id 1-" \
  "ce_specversion 1.0" "ce_type orders" "ce_source /inbox_outbox"; do
  has "$(stream shop.orders)" "$part"
done
same "$(lite 'SELECT count(*) FROM inbox_outbox')" 0

echo "an outage shows in doctor, metrics and health, and loses nothing"
echo "url = \"$broker\"" >>inboxctl.toml
has "$(run doctor orders)" "is reachable"
"$redis" kill "$folder/redis"
run doctor orders >doctor.out && fail "doctor missed the outage"
has "$(<doctor.out)" "that the broker is running"
port=$(free_port)
lite "INSERT INTO inbox_outbox (name, payload) SELECT 'orders', value FROM generate_series(1, 500)"
"$inboxctl" relay --monitor "127.0.0.1:$port" 2>log &
relay=$!
eventually metrics_have 'inbox_relay_available{outbox="orders"} 0'
eventually metrics_have 'inbox_outbox_waiting_records{outbox="orders"} 500'
same "$(readiness)" no
"$redis" start "$folder/redis" >/dev/null
eventually metrics_have 'inbox_relay_confirmed_total{outbox="orders"} 500'
same "$(readiness)" yes
stop_relay
stream_has shop.orders 501 || fail "the stream lacks messages"
same "$(grep -c 'cannot publish' log) $(grep -c 'available again' log)" "1 1"

echo "no credential is printed"
grep -qF "$password" log doctor.out && fail "the broker's password was printed"
for url in nats://hidden@broker 'https://broker/#secret=hidden&token=hidden' whsec_hidden; do
  run relay "$url" && fail "$url is no outbox"
  grep -q hidden log && fail "a credential was printed"
done

echo "a program gets ids that differ between tables and after a row id is reused"
cat >inboxctl.toml <<'TOML'
database.url = "sqlite:shop.db"
TOML
for table in orders payments; do
  lite "CREATE TABLE $table (id INTEGER PRIMARY KEY, name, payload, locked_until)"
  cat >>inboxctl.toml <<TOML
[outbox.$table]
table = "$table"
exec = ["sh", "-c", "printenv INBOX_HEADERS >> headers"]
columns = { id = "id", name = "name", payload = "payload", locked_until = "locked_until" }
TOML
done
for payload in first second; do
  lite "INSERT INTO orders (name, payload) VALUES ('orders', '$payload');
        INSERT INTO payments (name, payload) VALUES ('payments', '$payload')"
  run relay --until-empty || fail "exit $?"
done
same "$(grep -c '"x-outbox-id":"1"' headers)" 4
same "$(grep -o '"x-message-id":"[^"]*"' headers | sort -u | wc -l)" 4

echo "Debezium's table gets Debezium's topic, key and header"
pg "CREATE TABLE outbox (id uuid PRIMARY KEY, aggregatetype varchar(255) NOT NULL,
      aggregateid varchar(255) NOT NULL, type varchar(255) NOT NULL, payload jsonb)"
uuid=0b0e7d5c-5a3e-4c0e-9f55-3f1d2a7c9e10
pg "INSERT INTO outbox VALUES ('$uuid', 'order', '7', 'OrderCreated', '{\"n\": 1}'),
      (gen_random_uuid(), 'customer', '8', 'CustomerDeleted', NULL)"
cat >inboxctl.toml <<TOML
database.url = "$postgres"
[outbox.events]
preset = "debezium"
url = "$broker"
type_header = "eventType"
TOML
has "$(run stats --json)" '"waiting":2'
has "$(run outbox list)" "$uuid"
has "$(run outbox list --json)" '"key":"7"'
has "$(run outbox show events --id "$uuid")" "key         7"
same "$(run ddl | grep -cv '^--')" 0
has "$(run doctor)" "is reachable"
run relay --until-empty || fail "exit $?"
for part in " id $uuid" "x-message-id $uuid" "x-message-key 7" '{"n": 1}' "eventType OrderCreated"; do
  has "$(stream outbox.event.order)" "$part"
done
stream_has outbox.event.customer 1 || fail "the second topic has no message"
same "$(pg 'SELECT count(*) FROM outbox')" 0

echo "with a sequence column, Debezium's events keep their order"
pg "ALTER TABLE outbox ADD seq bigint GENERATED BY DEFAULT AS IDENTITY UNIQUE,
      ADD attempts integer NOT NULL DEFAULT 0, ADD run_at timestamptz NOT NULL DEFAULT now(),
      ADD locked_until timestamptz, ADD created_at timestamptz NOT NULL DEFAULT now(),
      ADD last_error text"
pg "INSERT INTO outbox SELECT gen_random_uuid(), 'step', 'k', 'Step', to_jsonb('step' || n)
      FROM generate_series(1, 20) AS n"
echo 'ordered = true' >>inboxctl.toml
run relay --until-empty && fail "order was promised without a sequence"
has "$(<log)" "add a sequence column"
echo 'sequence = "seq"' >>inboxctl.toml
run relay --until-empty || fail "exit $?"
same "$(stream outbox.event.step | grep -oE 'step[0-9]+')" "$(seq -f 'step%g' 20)"

if [[ -n $demo ]]; then
  echo "the C++ demo records an order and relays it"
  DATABASE_URL=$postgres "$demo" order ada
  DATABASE_URL=$postgres "$demo" relay "$broker" 2>log &
  relay=$!
  eventually stream_has orders 1
  stop_relay
  has "$(stream orders)" "x-message-key ada"
fi
