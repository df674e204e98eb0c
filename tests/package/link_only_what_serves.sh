#!/usr/bin/env bash
# A program that only serves jobs links neither the TOML reader, nor adoption,
# nor the web UI. inboxctl has all three, which shows that the search works.
#   link_only_what_serves.sh PROGRAM INBOXCTL
set -euo pipefail

# Parts of mangled names.
parts='N4toml|18read_configuration|5adopt11read_survey|5adopt15plan_statements|N7httplib'
parts_in() { nm --no-sort "$1" | { grep -oE "$parts" || true; } | sort -u; }

diff <(parts_in "$2") <(tr '|' '\n' <<<"$parts" | sort) \
  || { echo "inboxctl lacks these symbols"; exit 1; }
linked=$(parts_in "$1")
[[ -z $linked ]] || { echo "$1 links: $linked"; exit 1; }
