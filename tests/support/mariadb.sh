# Sourced after say.sh: a MariaDB of the tests' own, as an unprivileged user,
# in a throw-away directory, on a private socket and on a random port of
# 127.0.0.1 (for the tests that put a proxy in between).

source "$(dirname "${BASH_SOURCE[0]}")/free_port.sh"

mariadb_directory=

# start_mariadb [--NAME=VALUE...]: with these options beside the usual ones;
# sets and exports INBOX_TEST_MYSQL_URL, unless it names a server already.
start_mariadb() {
  [[ -z ${INBOX_TEST_MYSQL_URL:-} ]] || return 0
  [[ -n $(type -P mariadbd) ]] || die "mariadbd is not installed"
  # Not in TMPDIR: a socket's path holds 107 bytes at most, and the
  # unprivileged user has to reach it.
  mariadb_directory=$(mktemp -d "${INBOX_TEST_DISK:-/tmp}/inbox-mariadb.XXXXXX")
  [[ $EUID -ne 0 ]] || chown nobody "$mariadb_directory"
  say "starting MariaDB in $mariadb_directory"
  as_nobody mariadb-install-db --no-defaults --skip-test-db \
    --auth-root-authentication-method=normal --tmpdir="$mariadb_directory" \
    --datadir="$mariadb_directory/data" >"$mariadb_directory/install.log" 2>&1 \
    || die "mariadb-install-db: $(tail -3 "$mariadb_directory/install.log")"
  : >"$mariadb_directory/options"
  [[ $# -eq 0 ]] || printf '%s\n' "$@" >"$mariadb_directory/options"
  local attempt
  for attempt in 1 2 3 4 5; do
    mariadb_port=$(free_port)
    launch_mariadb && return 0
  done
  die "MariaDB does not start: $(tail -5 "$mariadb_directory/log")"
}

# The server, made ready for the tests: a user "inbox" who may do all, and one
# with a password, for the tests of a refused login.
launch_mariadb() {
  run_mariadb || return 1
  mariadb_client <<'SQL' || return 1
CREATE DATABASE inbox;
CREATE USER inbox@localhost, inbox@'127.0.0.1';
GRANT ALL ON *.* TO inbox@localhost, inbox@'127.0.0.1' WITH GRANT OPTION;
CREATE USER locked@localhost IDENTIFIED BY 's3cret';
CREATE USER locked@'127.0.0.1' IDENTIFIED BY 's3cret';
GRANT ALL ON *.* TO locked@localhost, locked@'127.0.0.1';
SQL
  export INBOX_TEST_MYSQL_URL="mysql://inbox@127.0.0.1:$mariadb_port/inbox?socket=$mariadb_directory/socket"
}

# run_mariadb: returns once it takes sessions. What it keeps outlives nothing,
# hence no flush; a server of defaults keeps half a gigabyte of memory.
# A starting server deletes every temporary table in its tmpdir, including those
# that another server is using, so no two servers may share one.
run_mariadb() {
  local options
  mapfile -t options <"$mariadb_directory/options"
  as_nobody mariadbd --no-defaults --datadir="$mariadb_directory/data" \
    --tmpdir="$mariadb_directory" \
    --socket="$mariadb_directory/socket" --port="$mariadb_port" \
    --bind-address=127.0.0.1 --pid-file="$mariadb_directory/pid" \
    --skip-name-resolve --max-connections=200 --character-set-server=utf8mb4 \
    --innodb-flush-log-at-trx-commit=0 --innodb-buffer-pool-size=64M \
    --innodb-log-file-size=1G --innodb-fast-shutdown=2 \
    --max-allowed-packet=80M --skip-log-bin "${options[@]}" \
    >>"$mariadb_directory/log" 2>&1 </dev/null &
  local server=$! round
  for ((round = 0; round < 600; ++round)); do
    kill -0 "$server" 2>/dev/null || return 1
    mariadb_client -e 'SELECT 1' >/dev/null 2>&1 && return 0
    sleep 0.1
  done
  return 1
}

mariadb_client() {
  mariadb --no-defaults --skip-ssl --socket="$mariadb_directory/socket" \
    --user=root "$@"
}

as_nobody() {
  if [[ $EUID -eq 0 ]]; then
    (cd / && exec runuser -u nobody -- "$@")
  else
    "$@"
  fi
}

# restart_mariadb [--NAME=VALUE...]: with these options instead of the others.
restart_mariadb() {
  end_mariadb
  printf '%s\n' "$@" >"$mariadb_directory/options"
  run_mariadb || die "MariaDB does not start: $(tail -5 "$mariadb_directory/log")"
}

end_mariadb() {
  [[ -e $mariadb_directory/pid ]] || return 0
  local server
  server=$(<"$mariadb_directory/pid")
  kill -TERM "$server" 2>/dev/null || true
  timeout 20 tail --pid="$server" -f /dev/null \
    || kill -KILL "$server" 2>/dev/null || true
}

# stop_mariadb: idempotent, and quiet when nothing was started.
stop_mariadb() {
  [[ -n $mariadb_directory ]] || return 0
  end_mariadb
  rm -rf "$mariadb_directory"
  mariadb_directory=
}
