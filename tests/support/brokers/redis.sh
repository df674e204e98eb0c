#!/usr/bin/env bash
# A Redis server for tests of Redis Streams; see common.sh. Beside the common
# verbs, `cli DIR COMMAND...` runs redis-cli. rediss.sh adds TLS.
set -euo pipefail
# shellcheck source=tests/support/brokers/common.sh
source "$(dirname "$0")/common.sh"

tls=${INBOX_TEST_REDIS_TLS:+s}

# Without fsync, Redis writes the append-only file before it replies, so a
# confirmed entry survives SIGKILL. With the default, everysec, it postpones the
# write for up to 2 seconds while an fsync is running.
configure() {
  cat >"$dir/conf" <<CONF
bind 127.0.0.1
port $port
dir "$dir"
save ""
appendonly yes
appendfsync no
${secure:+requirepass $password}
CONF
  [[ -n $tls ]] || return 0
  make_certificate
  cat >>"$dir/conf" <<CONF
port 0
tls-port $port
tls-cert-file "$dir/cert.pem"
tls-key-file "$dir/key.pem"
tls-ca-cert-file "$dir/cert.pem"
tls-auth-clients no
CONF
}

launch() { exec redis-server "$dir/conf"; }

cli() {
  redis-cli -h 127.0.0.1 -p "$port" ${secure:+--no-auth-warning -a "$password"} \
    ${tls:+--tls --insecure --cert "$dir/cert.pem" --key "$dir/key.pem"} "$@"
}

answers() { [[ $(cli PING) == PONG ]]; }

url() {
  echo "redis$tls://${secure:+default:$password@}127.0.0.1:$port${tls:+?ca_file=$dir/cert.pem}"
}

# Only XGROUP CREATE makes an empty stream.
topic() {
  cli XGROUP CREATE "$1" setup 0 MKSTREAM >/dev/null
  [[ $(cli XGROUP DESTROY "$1" setup) == 1 ]] || fail "cannot create the stream $1"
}

if [[ ${1:-} == cli ]]; then
  dir=$2
  read -r port secure <"$2/port"
  cli "${@:3}"
else
  broker_main "$@"
fi
