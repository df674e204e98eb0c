#!/usr/bin/env bash
# npm_packages.sh DIRECTORY: installs the packages that its package-lock.json
# lists, once, and prints their node_modules.
set -euo pipefail
"$(dirname "$0")/require_node"
hash=$(sha256sum <"$1/package-lock.json")
cache=${XDG_CACHE_HOME:-$HOME/.cache}/inbox-test/npm-${hash:0:16}
mkdir -p "$cache"
(
  flock 9
  [[ ! -e $cache/installed ]] || exit 0
  cp "$1"/package*.json "$cache"
  cd "$cache"
  npm ci --ignore-scripts --no-audit --no-fund >&2
  touch installed
) 9>"$cache/lock"
echo "$cache/node_modules"
