#!/usr/bin/env bash
# A Redis server for tests of Redis Streams; see common.sh. Beside the common
# verbs, `cli DIR COMMAND...` runs redis-cli.
set -euo pipefail
# shellcheck source=tests/support/brokers/common.sh
source "$(dirname "$0")/common.sh"

# Redis writes the append-only file before it replies, so a confirmed entry
# survives SIGKILL without fsync.
configure() {
  cat >"$dir/conf" <<CONF
bind 127.0.0.1
port $port
dir "$dir"
save ""
appendonly yes
${secure:+requirepass $password}
CONF
}

launch() { exec redis-server "$dir/conf"; }

cli() {
  redis-cli -h 127.0.0.1 -p "$port" ${secure:+--no-auth-warning -a "$password"} "$@"
}

answers() { [[ $(cli PING) == PONG ]]; }

url() { echo "redis://${secure:+default:$password@}127.0.0.1:$port"; }

# Only XGROUP CREATE makes an empty stream.
topic() {
  cli XGROUP CREATE "$1" setup 0 MKSTREAM >/dev/null
  [[ $(cli XGROUP DESTROY "$1" setup) == 1 ]] || fail "cannot create the stream $1"
}

if [[ ${1:-} == cli ]]; then
  read -r port secure <"$2/port"
  cli "${@:3}"
else
  broker_main "$@"
fi
