# shellcheck shell=bash
# Sourced by http.sh, kafka.sh and rabbitmq.sh: one server process whose state
# is in a directory. The caller defines the function `start`, may redefine
# `make_topic`, and ends with `dispatch "$@"`.

directory=

fail() {
  echo "failed: $*" >&2
  exit 1
}

# Prints the start time of a live process, which tells a reused id apart.
start_time() {
  local stat fields
  stat=$(cat "/proc/$1/stat" 2>/dev/null) || return 1
  read -ra fields <<<"${stat##*) }"
  # A zombie's other threads may still hold its sockets.
  [[ ${fields[0]} != Z || ${fields[17]} -gt 1 ]] && echo "${fields[19]}"
}

is_running() {
  local pid started
  [[ -s $directory/pid ]] && read -r pid started <"$directory/pid" \
    && [[ $(start_time "$pid") == "$started" ]]
}

signal_server() {
  local pid
  read -r pid _ <"$directory/pid"
  kill "-$1" "$pid"
}

# launch COMMAND...: runs the server in the background.
launch() {
  rm -f "$directory/ready"
  "$@" >>"$directory/log" 2>&1 </dev/null &
  echo "$! $(start_time $!)" >"$directory/pid"
}

# await COMMAND...: returns once the command succeeds.
await() {
  local deadline=$((SECONDS + 240))
  until "$@"; do
    if ! is_running || ((SECONDS > deadline)); then
      end_server
      fail "the server did not start: $(tail -n 20 "$directory/log")"
    fi
    sleep 0.1
  done
}

end_server() {
  is_running || return 0
  signal_server KILL
  while is_running; do sleep 0.05; done
  rm -f "$directory/pid"
}

# Writes a password, key.pem, and the self-signed ca.pem for 127.0.0.1.
# rabbitmq-c compares only DNS names, so the address is also given as one.
make_credentials() {
  [[ ! -e $directory/password ]] || return 0
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes \
    -days 30 -subj /CN=127.0.0.1 \
    -addext subjectAltName=IP:127.0.0.1,DNS:127.0.0.1 \
    -keyout "$directory/key.pem" -out "$directory/ca.pem" 2>>"$directory/log"
  openssl rand -hex 12 >"$directory/password"
}

is_secure() { [[ -e $directory/password ]]; }

make_topic() { :; }

kill_server() { end_server; }

dispatch() {
  [[ $# -ge 2 ]] \
    || fail "usage: $0 start DIR [secure] | topic DIR NAME | kill DIR | stop DIR"
  directory=$(realpath -m "$2")
  case $1 in
    start)
      mkdir -p "$directory"
      [[ ${3:-} != secure ]] || make_credentials
      start
      ;;
    topic) make_topic "${@:3}" ;;
    kill) kill_server ;;
    stop) end_server ;;
    *) fail "unknown verb: $1" ;;
  esac
}
