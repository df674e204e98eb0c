#!/usr/bin/env bash
# A Redis server that accepts only TLS; see redis.sh.
INBOX_TEST_REDIS_TLS=1 exec "$(dirname "$0")/redis.sh" "$@"
