# shellcheck shell=bash
# What the scripts of the test brokers share. A script defines these functions,
# and then calls `broker_main "$@"`:
#
#   configure    writes the configuration into $dir, for $port and $secure
#   launch       replaces its process with the server, by exec
#   answers      succeeds once the server is ready
#   url          prints the server's URL
#   topic NAME   creates what a sink and a source need for that topic

# shellcheck source=tests/support/free_port.sh
source "$(dirname "${BASH_SOURCE[0]}")/../free_port.sh"

export password=s3cret-Pa55

fail() {
  echo "$0: $*" >&2
  exit 1
}

# Writes $dir/cert.pem and $dir/key.pem. The certificate is its own authority.
make_certificate() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes \
    -days 2 -subj /CN=test-broker -addext subjectAltName=IP:127.0.0.1 \
    -keyout "$dir/key.pem" -out "$dir/cert.pem" 2>/dev/null
}

# A zombie does not count: a container may have no process that reaps it.
is_running() {
  local status fields
  [[ -s $dir/pid ]] || return 1
  status=$(cat "/proc/$(<"$dir/pid")/stat" 2>/dev/null) || return 1
  read -ra fields <<<"${status##*) }"
  [[ ${fields[0]} != Z || ${fields[17]} -gt 1 ]] # threads may hold its port
}

start_server() {
  if [[ ! -s $dir/port ]]; then
    port=$(free_port)
    secure=$1
    configure
    echo "$port $secure" >"$dir/port"
  fi
  if ! is_running; then
    launch >>"$dir/log" 2>&1 </dev/null &
    echo $! >"$dir/pid"
  fi
  local deadline=$((SECONDS + 60))
  until answers 2>/dev/null; do
    if ! is_running || ((SECONDS > deadline)); then
      fail "the server did not start: $(tail -n 5 "$dir/log")"
    fi
    sleep 0.05
  done
  url
}

# end_server SIGNAL: returns once the process has ended.
end_server() {
  local deadline=$((SECONDS + 20))
  if is_running; then
    kill "-$1" "$(<"$dir/pid")"
  fi
  while is_running; do
    ((SECONDS < deadline)) || kill -KILL "$(<"$dir/pid")"
    sleep 0.02
  done
  rm -f "$dir/pid"
}

broker_main() {
  (($# >= 2)) || fail "usage: start DIR [secure] | topic DIR NAME | kill DIR | stop DIR"
  [[ $1 != start ]] || mkdir -p "$2"
  dir=$(realpath -m "$2")
  [[ ! -s $dir/port ]] || read -r port secure <"$dir/port"
  case $1 in
    start) start_server "${3:-}" ;;
    topic) topic "$3" ;;
    kill) end_server KILL ;;
    stop) end_server TERM ;;
    *) fail "unknown verb $1" ;;
  esac
}
