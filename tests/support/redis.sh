# Sourced after say.sh: a Redis of the tests' own, as an unprivileged user, in a
# throw-away directory, on a private socket and on a random port of 127.0.0.1.
# It writes nothing to disk.

source "$(dirname "${BASH_SOURCE[0]}")/free_port.sh"

redis_directory=

# start_redis: sets and exports INBOX_TEST_REDIS_URL, unless it names a server
# already.
start_redis() {
  [[ -z ${INBOX_TEST_REDIS_URL:-} ]] || return 0
  [[ -n $(type -P redis-server) ]] || die "redis-server is not installed"
  # Not in TMPDIR: a socket's path holds 107 bytes at most, and the
  # unprivileged user has to reach it.
  redis_directory=$(mktemp -d /tmp/inbox-redis.XXXXXX)
  [[ $EUID -ne 0 ]] || chown redis "$redis_directory"
  say "starting Redis in $redis_directory"
  local attempt port
  for attempt in 1 2 3 4 5; do
    port=$(free_port)
    configure_redis "$port"
    if run_redis; then
      export INBOX_TEST_REDIS_URL="redis://127.0.0.1:$port?socket=$redis_directory/socket"
      return 0
    fi
  done
  die "Redis does not start: $(tail -5 "$redis_directory/log")"
}

# configure_redis PORT: "locked" alone needs a password, for the tests of a
# refused login.
configure_redis() {
  cat >"$redis_directory/conf" <<CONF
bind 127.0.0.1
port $1
unixsocket $redis_directory/socket
unixsocketperm 777
dir $redis_directory
pidfile $redis_directory/pid
daemonize no
save ""
appendonly no
user locked on >s3cret ~* &* +@all
CONF
}

# Returns once it answers.
run_redis() {
  as_redis redis-server "$redis_directory/conf" \
    >>"$redis_directory/log" 2>&1 </dev/null &
  local server=$! round
  for ((round = 0; round < 100; ++round)); do
    kill -0 "$server" 2>/dev/null || return 1
    [[ $(redis-cli -s "$redis_directory/socket" PING 2>/dev/null) != PONG ]] \
      || return 0
    sleep 0.1
  done
  return 1
}

as_redis() {
  if [[ $EUID -eq 0 ]]; then
    (cd / && exec runuser -u redis -- "$@")
  else
    "$@"
  fi
}

# stop_redis: idempotent, and quiet when nothing was started.
stop_redis() {
  [[ -n $redis_directory ]] || return 0
  local server
  if [[ -s $redis_directory/pid ]]; then
    server=$(<"$redis_directory/pid")
    kill -TERM "$server" 2>/dev/null || true
    timeout 20 tail --pid="$server" -f /dev/null \
      || kill -KILL "$server" 2>/dev/null || true
  fi
  rm -rf "$redis_directory"
  redis_directory=
}
