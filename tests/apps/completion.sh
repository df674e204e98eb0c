#!/usr/bin/env bash
# Each shell offers what may stand next on a line of inboxctl, by its own file in
# config/completion.
#   completion.sh SOURCE_DIRECTORY INBOXCTL
set -euo pipefail
files=$1/config/completion
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
ln -s "$2" "$work/inboxctl"
export PATH=$work:$PATH
wrong=0
cd "$work"
cat >inboxctl.toml <<'TEXT'
[database]
url = "${A_SECRET_OF_THE_SERVICE}"
[queue.mails]
table = "mails"
columns = { id = "id", payload = "body" }
[outbox.orders]
table = "orders"
columns = { id = "id", name = "name", payload = "body", processed_at = "sent" }
TEXT

# Each takes a line's words and prints what its shell is told.
in_bash() {
  bash -c 'source "$0/inboxctl"; COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
    _inboxctl "$1"; printf "%s\n" "${COMPREPLY[@]}"' "$files" "$@"
}
in_fish() {
  fish --no-config -c 'source $argv[1]/inboxctl.fish
    complete -C "$argv[2..]"' "$files" "$@"
}
in_zsh() {
  zsh -fc 'fpath=($0) words=("$@") CURRENT=$#; autoload _inboxctl
    _describe() { print -l -- ${(P)2} }; _files() { }; _inboxctl' "$files" "$@"
}

# expect "WORDS IN ORDER" LINE...
expect() {
  local wanted=$1 shell told
  shift
  for shell in bash fish zsh; do
    command -v $shell >/dev/null || continue
    told=$(in_$shell "$@" | sed 's/[\t:].*//' | sort | xargs)
    [[ $told == "$wanted" ]] && continue
    echo "$shell: behind \"$*\" may stand \"$wanted\", but it offers \"$told\""
    wrong=1
  done
}

for shell in fish zsh; do
  command -v $shell >/dev/null && continue
  echo "SKIPPED: $shell is not installed"
  [[ -z ${CI:-} ]] || wrong=1
done
expect "serve" inboxctl ser
expect "mails" inboxctl serve ""
expect "orders" inboxctl relay o
expect "mails orders" inboxctl --json stats ""
expect "--until-empty" inboxctl serve mails --un
expect "--encoding" inboxctl enqueue mails --enc
expect "debug error info warning" inboxctl --log-level ""
expect "drop list resend show" inboxctl outbox ""
expect "ask discard erase list mail resend send set-aside show" inboxctl actor ""
expect "mails" inboxctl actor show ""
expect "dead delayed discarded done dropped" inboxctl list mails --state d

# The help lists each command, on one screen.
inboxctl --help | sed -n '/^Set up:/,$p' >commands
for command in $(inboxctl complete "" | cut -f 1); do
  grep -q "  $command  *[a-z]" commands || { echo "the help lacks $command"; wrong=1; }
done
read -r lines columns < <(wc -lL <commands)
((lines < 24 && columns <= 80)) || { echo "the commands take $lines by $columns"; wrong=1; }
exit $wrong
