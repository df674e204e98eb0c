# shellcheck shell=bash
# Sourced by the tests that run inboxctl, their first argument, against a MariaDB
# of their own. They work in a temporary directory.
set -euo pipefail
inboxctl=$(realpath "$1")
support=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../support")
# shellcheck source=/dev/null
source "$support/say.sh"
# shellcheck source=/dev/null
source "$support/mariadb.sh"
unset INBOX_TEST_MYSQL_URL
# The server runs as another user, who has to read certificates here.
folder=$(mktemp -d /tmp/inbox-mysql-test.XXXXXX)
chmod 755 "$folder"
trap 'stop_mariadb; rm -rf "$folder"' EXIT
cd "$folder"

start_server() {
  start_mariadb --innodb-log-file-size=32M "$@"
}

sql() {
  mariadb_client --skip-column-names --database=inbox "$@"
}

# url [SETTINGS [USER [HOST]]]: the server's URL over TCP.
url() {
  echo "mariadb://${2:-inbox}@${3:-127.0.0.1}:${mariadb_port:?}/inbox${1:+?$1}"
}

# configure URL [QUEUE_KEYS [COLUMNS]]: one queue, whose handler is ./handler.
configure() {
  cat >inboxctl.toml <<TOML
[database]
url = "$1"
[queue.mails]
table = "mails"
exec = ["sh", "handler"]
${2:-}
[queue.mails.columns]
id = "id"
group = "name"
attempt = "attempt"
payload = "body"
generated = ["id", "attempt"]
${3:-}
TOML
}

create_tables() {
  sql -e 'DROP TABLE IF EXISTS mails'
  "$inboxctl" ddl | sql
}

# expect CODE ARGUMENT...: inboxctl exits with that code.
expect() {
  local wanted=$1 code=0
  shift
  say "inboxctl $*"
  timeout 60 "$inboxctl" "$@" >output 2>&1 || code=$?
  cat output
  [[ $code -eq $wanted ]] || die "exit code $code instead of $wanted"
}

# Checks of the last command's output.
prints() { grep -qF -- "$1" output || die "the output lacks: $1"; }
omits() { ! grep -qF -- "$1" output || die "the output has: $1"; }

# returns QUERY RESULT
returns() {
  local result
  result=$(sql -e "$1")
  [[ $result == "$2" ]] || die "$1 returned $result instead of $2"
}
