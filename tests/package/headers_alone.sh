#!/usr/bin/env bash
# Every installed header compiles alone, with the flags that pkg-config gives.
# So does every demo, which the build compiles behind a precompiled header.
#   headers_alone.sh COMPILER PREFIX [SOURCE...]
set -euo pipefail
compiler=$1 prefix=$2
shift 2

# pkg-config escapes the spaces in the prefix, which `read` without -r undoes.
# shellcheck disable=SC2162
read -a flags < <(cd "$prefix"/*/pkgconfig && PKG_CONFIG_PATH=$PWD pkg-config --cflags ./*.pc)
mapfile -t headers < <(cd "$prefix/include" && find inbox -name '*.hpp' | sort)
[[ ${#headers[@]} -gt 0 ]] || { echo "no header is installed in $prefix"; exit 1; }

units=$(mktemp -d)
trap 'rm -rf "$units"' EXIT
for header in "${headers[@]}"; do
  echo "#include <$header>" >"$units/${header//\//_}.cpp"
done
printf '%s\0' "$units"/*.cpp "$@" | xargs -0 -n 1 -P "$(nproc)" \
  "$compiler" -std=c++20 -fsyntax-only -Wall -Wextra -Wpedantic -Werror "${flags[@]}"
echo "${#headers[@]} headers and $# sources compile alone"
