#!/usr/bin/env bash
# A NATS server with JetStream for tests; see common.sh. Beside the common
# verbs, `request DIR SUBJECT BODY` sends a request and prints the reply.
set -euo pipefail
# shellcheck source=tests/support/brokers/common.sh
source "$(dirname "$0")/common.sh"
PATH=$PATH:/usr/sbin

configure() {
  cat >"$dir/conf" <<CONF
listen: "127.0.0.1:$port"
jetstream { store_dir: "$dir/data" }
CONF
  [[ -n $secure ]] || return 0
  make_certificate
  cat >>"$dir/conf" <<CONF
authorization {
  users: [{
    user: inbox, password: "$password"
    permissions: { publish: { deny: "forbidden" } }
  }]
}
tls { cert_file: "$dir/cert.pem", key_file: "$dir/key.pem", timeout: 30 }
CONF
}

launch() { exec nats-server -c "$dir/conf"; }

# The server accepts clients only after JetStream has loaded its streams.
answers() {
  local greeting
  read -r -t 5 greeting <"/dev/tcp/127.0.0.1/$port" && [[ $greeting == INFO* ]]
}

url() {
  if [[ -n $secure ]]; then
    echo "natss://inbox:$password@127.0.0.1:$port?ca_file=$dir/cert.pem"
  else
    echo "nats://127.0.0.1:$port"
  fi
}

request() {
  python3 -S "$(dirname "$0")/nats_request.py" "$port" "$1" "$2" \
    ${secure:+"$dir/cert.pem" "$password"}
}

# One stream for each topic, which may have wildcards.
topic() {
  local stream=${1//[^A-Za-z0-9-]/_} reply
  reply=$(request "\$JS.API.STREAM.CREATE.$stream" \
    "{\"name\":\"$stream\",\"subjects\":[\"$1\"],\"storage\":\"file\"}")
  [[ $reply != *'"error"'* ]] || fail "cannot create a stream for $1: $reply"
}

if [[ ${1:-} == request ]]; then
  dir=$2
  read -r port secure <"$dir/port"
  request "$3" "$4"
else
  broker_main "$@"
fi
