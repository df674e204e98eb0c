#!/usr/bin/env bash
# rabbitmq_4.sh PROGRAM: runs RabbitMQ's suite against version 4 from
# conda-forge. Debian 12 has only 3.10.
set -euo pipefail
prefix=${XDG_CACHE_HOME:-$HOME/.cache}/inbox-test/rabbitmq-4.2
export INBOX_TEST_RABBITMQ_SERVER=$prefix/lib/rabbitmq/sbin/rabbitmq-server
if [[ ! -x $INBOX_TEST_RABBITMQ_SERVER ]]; then
  if ! command -v micromamba >/dev/null; then
    echo "skipped: install micromamba, which fetches RabbitMQ 4"
    [[ -n ${CI:-} ]] && exit 1
    exit 77
  fi
  micromamba create -q -y -p "$prefix" -c conda-forge rabbitmq-server=4.2
fi
PATH=$prefix/lib/erlang/bin:$PATH exec "$(dirname "$0")/run" "$1" rabbitmq
