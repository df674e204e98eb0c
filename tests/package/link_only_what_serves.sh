#!/usr/bin/env bash
# A program that only serves jobs links neither the TOML reader, nor adoption,
# nor the web UI. inboxctl has all three, which shows that the search works.
#   link_only_what_serves.sh PROGRAM INBOXCTL
set -euo pipefail
program=$(nm -C "$1")
inboxctl=$(nm -C "$2")
for name in toml:: inbox::read_configuration inbox::adopt::read_survey \
  inbox::adopt::plan_statements httplib:: page_routes; do
  [[ $inboxctl == *"$name"* ]] || { echo "inboxctl has no symbol with $name"; exit 1; }
  [[ $program != *"$name"* ]] || { echo "$1 links $name"; exit 1; }
done
