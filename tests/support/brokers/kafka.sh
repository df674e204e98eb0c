#!/usr/bin/env bash
# librdkafka's mock cluster for tests, on loopback:
#   kafka.sh start DIR | topic DIR NAME [PARTITIONS] | kill DIR | stop DIR
#   kafka.sh control DIR COMMAND...     see kafka/mock_cluster.py
#
# The mock keeps nothing on disk, so `kill` does not end its process: it takes
# all brokers down, and `start` brings them up again. It keeps only the last
# 5 MB of each partition. It has neither SASL nor TLS, so `secure` is ignored.
# It creates any topic that a client names, except the topic "missing".
set -euo pipefail

here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/support/brokers/process.sh
source "$here/process.sh"

control() {
  local reply
  exec 3<>"/dev/tcp/127.0.0.1/$(<"$directory/control")"
  echo "$*" >&3
  read -r reply <&3
  exec 3>&-
  [[ $reply == ok ]] || fail "the mock cluster refused '$*': $reply"
}

start() {
  is_running || launch python3 "$here/kafka/mock_cluster.py" "$directory"
  await test -e "$directory/ready"
  if [[ -e $directory/down ]]; then
    control up
    rm "$directory/down"
  fi
  echo "kafka://$(<"$directory/brokers")"
}

make_topic() { control topic "$1" "${2:-1}"; }

kill_server() {
  if is_running && [[ ! -e $directory/down ]]; then
    control down
    touch "$directory/down"
  fi
}

if [[ ${1:-} == control ]]; then
  directory=$2
  control "${@:3}"
else
  dispatch "$@"
fi
