#!/usr/bin/env bash
# The handler of the stored jobs: appends one line for each to $DELIVERIES.
# While a dump is recorded, the payload says how the job ends.
set -euo pipefail
payload=$(base64 -w 0)
# One write, because handlers run at once and may be killed.
printf '%s\t%s\t%s\t%s\t%s\n' "${INBOX_QUEUE:-}" "$payload" "${INBOX_ATTEMPT:-}" \
  "${INBOX_KEY:-}${INBOX_LOCK:-}" "${INBOX_HEADERS:-}" >>"$DELIVERIES"
compgen -e INBOX_ >>"$DELIVERIES.variables"

text=$(base64 -d <<<"$payload" | tr -d '\0')
case ${RECORDING:+$text} in
  dead) exit 75 ;;
  failed) exit 1 ;;
  dropped) exit 65 ;;
  snooze*) echo "$text" >&3 && exit 75 ;;
  leased | expired) exec tail --pid="$PPID" -f /dev/null ;;
esac
case ${INBOX_QUEUE:-} in
  labels | quotes) echo "result <$text>" >&3 ;;
  charges) echo "result $INBOX_IDEMPOTENCY_KEY" >&3 ;;
esac
