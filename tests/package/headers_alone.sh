#!/usr/bin/env bash
# Every installed header compiles alone after Qt's keyword macros, with the flags
# that pkg-config gives. Every demo compiles without its precompiled header.
#   headers_alone.sh COMPILER PREFIX [SOURCE...]
set -euo pipefail
# shellcheck source=tests/package/header_checks.sh
source "$(dirname "$0")/header_checks.sh"
compiler=$1 prefix=$2
shift 2
read_package "$prefix"

units=$(mktemp -d)
trap 'rm -rf "$units"' EXIT
for header in "${headers[@]}"; do
  include_after_qt "$header" >"$units/${header//\//_}.cpp"
done
printf '%s\0' "$units"/*.cpp "$@" | xargs -0 -n 1 -P "$(nproc)" \
  "$compiler" "${flags[@]}"
echo "${#headers[@]} headers and $# sources compile alone"
