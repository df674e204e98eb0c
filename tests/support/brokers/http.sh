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

# Installs the locked npm packages once, and prints their directory.
node_modules() {
  local hash cache
  # Not in config/packages/test, since npm may come with another Node.js.
  command -v npm >/dev/null \
    || "$here/../../../config/packages/install" lint-javascript >&2
  hash=$(sha256sum <"$here/webhooks/package-lock.json")
  cache=${XDG_CACHE_HOME:-$HOME/.cache}/inbox-test/npm-${hash:0:16}
  mkdir -p "$cache"
  (
    flock 9
    [[ ! -e $cache/installed ]] || exit 0
    cp "$here"/webhooks/package*.json "$cache"
    cd "$cache" && npm ci --ignore-scripts --no-audit --no-fund >&2 \
      && touch installed
  ) 9>"$cache/lock" || fail "npm could not install standardwebhooks"
  echo "$cache/node_modules"
}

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
