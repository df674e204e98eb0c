#!/usr/bin/env bash
# man shows the manual page, finds its name, and has nothing to complain about.
#   manual_page.sh PAGE
set -euo pipefail
if ! command -v man >/dev/null; then
  echo "SKIPPED: man is not installed"
  [[ -z ${CI:-} ]]
  exit
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
man --warnings -l "$1" >"$work/shown" 2>"$work/complaints"
cat "$work/complaints"
[[ ! -s $work/complaints ]]
lexgrog "$1"
grep -q "inboxctl outbox resend .*OUTBOX" "$work/shown"
grep -q "inboxctl actor ask .*QUEUE KEY NAME" "$work/shown"
