#!/usr/bin/env bash
# Prometheus takes the alerts, the dashboard's questions, and the figures that
# services and tables tell.
#   monitoring.sh SOURCE_DIRECTORY INBOXCTL
set -euo pipefail
# shellcheck source=/dev/null
source "$1/tests/support/free_port.sh"

# Each alert names its runbook, and each runbook belongs to an alert.
rules=$1/config/monitoring/inbox.rules.yml
runbooks=config/site/runbooks.md
alerts=$(sed -n 's/^ *- alert: *//p' "$rules")
diff <(sort <<<"$alerts") <(sed -n '/^## Troubleshooting$/q; s/^## //p' "$1/$runbooks" | sort) \
  || { echo "<: an alert without a section in $runbooks; >: the reverse"; exit 1; }
links=$(awk '$2 == "alert:" { alert = $3 } $1 == "runbook:" { print alert, $2 }' "$rules")
for alert in $alerts; do
  link="\"$runbooks#${alert,,}\""
  grep -qxF "$alert $link" <<<"$links" \
    || { echo "$alert needs the annotation runbook: $link"; exit 1; }
done

if ! command -v promtool >/dev/null; then
  echo "SKIPPED: prometheus is not installed"
  [[ -z ${CI:-} ]]
  exit
fi
folder=$1/config/monitoring
inboxctl=$2
work=$(mktemp -d)
service=
trap '[[ -z $service ]] || kill "$service"; wait; rm -rf "$work"' EXIT
cd "$work"

promtool check rules "$rules"
promtool test rules "$1/tests/checks/wait_alerts.yml"

{
  echo "groups: [{name: dashboard, rules: ["
  sed -n 's/^ *"expr": \(.*\),$/{record: shown, expr: \1},/p' "$folder/grafana.json" \
    | sed 's/\$queue/.*/g' | awk '{ sub("shown", "shown" NR); print }'
  echo "]}]"
} >dashboard.yml
promtool check rules dashboard.yml | tee said
grep -q "SUCCESS: [1-9]" said

cat >inboxctl.toml <<'TEXT'
[database]
url = "sqlite:jobs.db"
[queue.mails]
table = "jobs"
exec = ["true"]
[queue.mails.columns]
id = "id"
retry_after = "due"
locked_until = "locked_until"
payload = "body"
generated = ["id"]
[outbox.orders]
table = "outbox"
exec = ["true"]
[outbox.orders.columns]
id = "id"
name = "name"
payload = "payload"
created_at = "created_at"
generated = ["id", "created_at"]
TEXT
"$inboxctl" ddl | sqlite3 jobs.db
"$inboxctl" metrics | tee told | promtool check metrics

port=$(free_port)
"$inboxctl" serve --monitor "$port" 2>log &
service=$!
# ask: what the service tells, without the lines above it.
ask() {
  exec 3<>"/dev/tcp/127.0.0.1/$port"
  printf 'GET /metrics HTTP/1.0\r\n\r\n' >&3
  sed '1,/^\r$/d' <&3
}
# The monitor answers at once, but tells of queues only from the start on.
ready=$'\ninbox_ready 1'
for ((n = 0; n < 400; ++n)); do
  figures=$(ask 2>/dev/null || true)
  [[ $figures != *"$ready"* ]] || break
  sleep 0.05
done
[[ $figures == *"$ready"* ]] || { cat log; exit 1; }
promtool check metrics <<<"$figures"

# An alert on a figure that nobody tells would be silent for ever.
echo "$figures" >>told
# Only a table with workflows has messages.
(mkdir actors && cd actors && "$inboxctl" init sqlite:jobs.db >/dev/null \
  && "$inboxctl" message bank bank/ada call '{}' --by-key --start '{}' >/dev/null \
  && "$inboxctl" metrics) >>told
# Relays and ingest need a broker, and actors a program, so
# their names are taken from the source.
sed -nE 's/.*"(inbox_(actor|relay|ingest)_[a-z_]+)".*/\1 \n\1_bucket /p' \
  "$1/actors/inbox/monitor/metrics.cpp" >>told
grep 'query:' "$1/config/kubernetes.yaml" >scaler
for name in $(grep -oh 'inbox_[a-z_]*' "$folder"/*.{yml,json} scaler | sort -u); do
  grep -q "^$name[{ ]" told || { echo "nobody tells $name"; exit 1; }
done

# A reader must find each metric in the manual by its whole name.
grep -o '^inbox_[a-z_]*' told | sed -E 's/_(bucket|sum|count)$//' | sort -u \
  | while read -r name; do
    grep -qw "$name" "$1/config/site/monitoring.md" \
      || { echo "monitoring.md does not list $name"; exit 1; }
  done
