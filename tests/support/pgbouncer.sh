# Sourced after postgres.sh: a PgBouncer in front of its server, as an
# unprivileged user, on a private socket in the server's directory.

pgbouncer_pid=

# start_pgbouncer: its database "session" keeps a server's session for each
# client, its database "transaction" has two of them for all. "tokyo" is like that
# in another time zone, and "statement" allows no transaction. Sets and exports
# INBOX_TEST_PGBOUNCER_URL, in which DATABASE stands for one of them.
start_pgbouncer() {
  local directory=$postgres_directory/pgbouncer bouncer attempt
  bouncer=$(PATH=$PATH:/usr/sbin type -P pgbouncer) \
    || die "pgbouncer is not installed"
  as_postgres mkdir -p "$directory"
  for attempt in 1 2 3 4 5; do
    configure_pgbouncer "$directory" "$(free_port)"
    as_postgres "$bouncer" -q "$directory/ini" >"$postgres_directory/pgbouncer.log" 2>&1 &
    pgbouncer_pid=$!
    await_pgbouncer && return 0
  done
  die "PgBouncer does not start: $(tail -5 "$postgres_directory/pgbouncer.log")"
}

# configure_pgbouncer DIRECTORY PORT
configure_pgbouncer() {
  local server
  server=$(sed -n 's/^port = //p' "$postgres_directory/data/postgresql.conf" | tail -1)
  as_postgres tee "$1/ini" >/dev/null <<INI
[databases]
session = host=$postgres_directory port=$server user=inbox dbname=inbox pool_mode=session pool_size=40
transaction = host=$postgres_directory port=$server user=inbox dbname=inbox pool_mode=transaction pool_size=2
tokyo = host=$postgres_directory port=$server user=inbox dbname=inbox pool_mode=transaction pool_size=2 timezone=Asia/Tokyo
statement = host=$postgres_directory port=$server user=inbox dbname=inbox pool_mode=statement pool_size=2
[pgbouncer]
listen_addr =
unix_socket_dir = $1
pidfile = $1/pid
listen_port = $2
auth_type = any
ignore_startup_parameters = extra_float_digits
max_client_conn = 200
INI
  pgbouncer_port=$2
  export INBOX_TEST_PGBOUNCER_URL="postgres://inbox@/DATABASE?host=$1&port=$2"
}

await_pgbouncer() {
  local round
  for ((round = 0; round < 100; ++round)); do
    kill -0 "$pgbouncer_pid" 2>/dev/null || return 1
    [[ -S $postgres_directory/pgbouncer/.s.PGSQL.$pgbouncer_port ]] && return 0
    sleep 0.1
  done
  return 1
}

# stop_pgbouncer: idempotent; before stop_postgres, in whose directory it lies.
stop_pgbouncer() {
  local file=$postgres_directory/pgbouncer/pid bouncer
  [[ -n $postgres_directory && -s $file ]] || return 0
  bouncer=$(<"$file")
  kill -TERM "$bouncer" 2>/dev/null || return 0
  timeout 20 tail --pid="$bouncer" -f /dev/null \
    || kill -KILL "$bouncer" 2>/dev/null || true
}
