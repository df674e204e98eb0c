# shellcheck shell=bash
# Sourced before a page's blocks: does what a reader would do with them.
set -Eeuo pipefail
trap 'echo "failed: $BASH_COMMAND" >&2' ERR
here=$(dirname "${BASH_SOURCE[0]}")
services=()

await() { until "$@"; do sleep 0.02; done; }

# start PATTERN COMMAND...: leaves the command running, as in another terminal.
# Returns when it has printed the pattern, or has exited.
start() {
  local log
  log=$(mktemp service-XXXX.log)
  (exec "${@:2}") >"$log" 2>&1 &
  until grep -qE "$1" "$log"; do
    kill -0 $! 2>/dev/null || { wait $!; return; }
    sleep 0.02
  done
  services=("$!" "${services[@]}")
}

# Each service must still be running, and must exit with 0.
stop_services() {
  local service
  for service in "${services[@]}"; do
    kill "$service"
    wait "$service"
  done
  services=()
}

finish_page() {
  after_blocks
  stop_services
  touch finished
}

inboxctl() {
  case "$* " in
    *' --until-empty '*) command inboxctl "$@" ;;
    'serve '*) start 'serving ' inboxctl "$@" ;;
    'relay '*) start 'relaying ' inboxctl "$@" ;;
    'ingest '*) start 'copying ' inboxctl "$@" ;;
    'node '*) start 'joined the service' inboxctl "$@" ;;
    'ui '*) start '^open ' inboxctl "$@" ;;
    *) command inboxctl "$@" ;;
  esac
}

sql() { psql -XqAt -v ON_ERROR_STOP=1 "$DATABASE_URL" <<<"$1"; }

# sql_on DATABASE TEXT: creates the page's MariaDB or SQLite tables at first use.
sql_on() {
  case $1 in
    Postgres) sql "$2" ;;
    MariaDB | MySQL)
      local client=(mariadb --no-defaults --skip-ssl -h 127.0.0.1 -u inbox)
      if [[ ! -e mysql.toml ]]; then
        "${client[@]}" -e 'CREATE OR REPLACE DATABASE shop'
        inboxctl init mysql://inbox@127.0.0.1/shop --config mysql.toml
      fi
      "${client[@]}" shop <<<"$2" ;;
    SQLite)
      [[ -e sqlite.toml ]] || inboxctl init sqlite:shop.db --config sqlite.toml
      sqlite3 -bail shop.db <<<"$2" ;;
    *) echo "unknown database $1: use Postgres, MariaDB or SQLite"; false ;;
  esac
}

configure() { python3 -S "$here/configure.py" "$1"; }

# run_handler SCRIPT: the script must give one job an outcome other than failure.
run_handler() {
  inboxctl enqueue handled --payload hello
  inboxctl serve handled --until-empty --exec sh -ec "$1" 2>&1 | tee handler.out
  if grep -qE 'warning|error' handler.out; then false; fi
}

# given.sh replaces these two for some pages.
check_settings() {
  inboxctl migrate
  inboxctl doctor
}
after_blocks() { :; }
