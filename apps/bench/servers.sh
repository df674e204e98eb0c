# shellcheck shell=bash
# The servers of the script compare, and the database of each turn. Postgres and
# MariaDB flush every commit.
# shellcheck disable=SC2034,SC2154 # It shares variables with compare and scenarios.sh.
source tests/support/postgres.sh
source tests/support/mariadb.sh

# start_servers SCENARIO...: starts those that the scenarios need.
start_servers() {
  unset INBOX_TEST_MYSQL_URL
  start_postgres fsync=on synchronous_commit=on full_page_writes=on max_connections=200 \
    shared_preload_libraries=pg_stat_statements compute_query_id=off
  [[ $* != *:mariadb* ]] \
    || start_mariadb --innodb-flush-log-at-trx-commit=1 --innodb-buffer-pool-size=512M
  [[ $* != *relay* ]] || redis=$(tests/support/brokers/redis.sh start "$results/redis")
}

stop_servers() {
  stop_postgres
  stop_mariadb
  [[ ! -d $results/redis ]] || tests/support/brokers/redis.sh stop "$results/redis"
}

# Each turn has a new database, so that it pays for no other turn's vacuum.
# The functions create_DATABASE set its url, server_port and server_pid.

create_postgres() {
  psql -qX "$INBOX_TEST_POSTGRES_URL" -c "CREATE DATABASE turn"
  server_port=${INBOX_TEST_POSTGRES_URL##*port=}
  server_pid=$(head -1 "$postgres_directory/data/postmaster.pid")
  url=postgres://inbox@127.0.0.1:$server_port/turn
}
drop_postgres() { psql -qX "$INBOX_TEST_POSTGRES_URL" -c "DROP DATABASE turn WITH (FORCE)"; }

create_mariadb() {
  mariadb_client -e "CREATE DATABASE turn"
  server_port=$mariadb_port
  server_pid=$(<"$mariadb_directory/pid")
  url=${INBOX_TEST_MYSQL_URL/\/inbox\?//turn?}
}
drop_mariadb() { mariadb_client -e "DROP DATABASE turn"; }

create_sqlite() { server_port='' server_pid=0 url=sqlite:$results/turn.db; }
drop_sqlite() { rm -f "$results"/turn.db*; }

sql() {
  [[ $url == postgres* ]] || die "this scenario needs Postgres"
  psql -qAtX -v ON_ERROR_STOP=1 "$url" "$@"
}

# DBOS starts slowly. An early ANALYZE finds no rows, or deadlocks with its migration.
await_dbos() {
  for _ in {1..150}; do
    sql -c "SELECT 1 FROM dbos.workflow_status LIMIT 1" 2>/dev/null | grep -q 1 && return
    sleep 0.2
  done
  die "DBOS started no workflow"
}

# analyze_in_warm_up SCENARIO: gives the tables statistics, as they have in production.
analyze_in_warm_up() {
  [[ $url == postgres* ]] || return 0
  [[ $1 != *_dbos ]] || await_dbos
  sql -c "SELECT pg_sleep($warm_up * 0.7)" -c ANALYZE >/dev/null
}

await_port() {
  for _ in {1..300}; do
    (: <"/dev/tcp/127.0.0.1/$1") 2>/dev/null && return
    sleep 0.1
  done
  die "nothing listens on port $1"
}

# move_away MILLISECONDS: changes the url, so that each round trip takes that much
# longer. SQLite has no round trips.
move_away() {
  [[ -n $server_port ]] || return 0
  local port
  port=$(free_port)
  apps/bench/delay_proxy.py "$port" "$server_port" "$1" &
  await_port "$port"
  url=${url%%:*}://inbox@127.0.0.1:$port/turn
}

# Postgres counts statements only on request, because that costs CPU time.
track_statements() {
  [[ $url == mysql* ]] \
    || sql -c "CREATE EXTENSION pg_stat_statements" -c "ALTER DATABASE turn SET compute_query_id = on"
}

statement_count() {
  if [[ $url == mysql* ]]; then
    mariadb_client -Ne "SHOW GLOBAL STATUS LIKE 'Questions'" | cut -f2
  else
    sql -c "SELECT coalesce(sum(calls), 0) FROM pg_stat_statements"
  fi
}
