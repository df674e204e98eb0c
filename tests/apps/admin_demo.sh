#!/bin/bash
# Runs the admin demo on a queue with more dead letters than one page holds.
#   admin_demo.sh SOURCE_DIRECTORY PROGRAM
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
database=$folder/shop.db

sqlite3 "$database" <"$1/apps/demos/01_first_queue.sql"
sqlite3 "$database" "INSERT INTO mail_jobs (queue, body)
  SELECT iif(value = 1, 'mails', 'dead'), 'x' FROM generate_series(1, 151)"
diff <("$2" "$database") <(
  echo "1 ready, 150 dead"
  seq -f 'dead letter %g' 2 151
  echo "150 redriven, 0 refused"
)
[[ $(sqlite3 "$database" "SELECT count(*) FROM mail_jobs WHERE queue = 'mails'") == 151 ]]
