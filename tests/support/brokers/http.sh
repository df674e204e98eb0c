#!/usr/bin/env bash
# A webhook endpoint for tests, on loopback:
#   http.sh start DIR [secure] | topic DIR NAME | kill DIR | stop DIR
#   http.sh install    # the npm packages, which start would otherwise install
# Accepted requests are in DIR/requests.jsonl; see webhooks/server.cjs.
set -euo pipefail

here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/support/brokers/process.sh
source "$here/process.sh"
# shellcheck source=tests/support/free_port.sh
source "$here/../free_port.sh"

node_modules() { "$here/../npm_packages.sh" "$here/webhooks"; }

start() {
  local modules mode='' address options
  [[ -s $directory/secret ]] \
    || echo "whsec_$(openssl rand -base64 24)" >"$directory/secret"
  [[ -s $directory/port ]] || free_port >"$directory/port"
  ! is_secure || mode=secure
  if ! is_running; then
    modules=$(node_modules)
    launch env NODE_PATH="$modules" \
      node "$here/webhooks/server.cjs" "$directory" "$mode"
  fi
  await test -e "$directory/ready"
  address=127.0.0.1:$(<"$directory/port")/hook
  options=secret=$(<"$directory/secret")
  if is_secure; then
    echo "https://inbox:$(<"$directory/password")@$address#$options&ca_file=$directory/ca.pem"
  else
    echo "http://$address#$options"
  fi
}

if [[ ${1:-} == install ]]; then
  node_modules >/dev/null
else
  dispatch "$@"
fi
