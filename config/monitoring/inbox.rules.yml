# Alerts for Prometheus, on the metrics of services (/metrics) and of
# `inboxctl metrics`. The annotation `runbook` names the section of the manual
# that shows how to find the cause and repair it.
groups:
  - name: inbox
    rules:
      - alert: InboxQueueWaits
        expr: |
          max by (queue) (inbox_table_oldest_ready_seconds) > 300
            unless on (queue) inbox_paused_queues > 0
            unless on (queue) sum without (reason) (
              avg_over_time(inbox_table_wait_reason{reason=~"blocked|.*_limit"}[5m])) > 0.5
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "Jobs of {{ $labels.queue }} have been due for {{ $value | humanizeDuration }}"
          description: "No worker claims them, or too few do. inboxctl doctor {{ $labels.queue }} shows the cause."
          runbook: "config/site/runbooks.md#inboxqueuewaits"
      - alert: InboxQueueAtLimit
        expr: |
          max by (queue) (inbox_table_oldest_ready_seconds) > 300
            and on (queue) sum without (reason) (
              avg_over_time(inbox_table_wait_reason{reason=~".*_limit"}[5m])) > 0.25
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "Jobs of {{ $labels.queue }} have waited for a limit for {{ $value | humanizeDuration }}"
          description: "More workers would not help. inboxctl doctor {{ $labels.queue }} names the limit."
          runbook: "config/site/runbooks.md#inboxqueueatlimit"
      - alert: InboxQueueBlocked
        expr: |
          max by (queue) (inbox_table_oldest_ready_seconds) > 300
            and on (queue) avg_over_time(inbox_table_wait_reason{reason="blocked"}[5m]) > 0.25
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "Jobs of {{ $labels.queue }} have waited for an earlier job for {{ $value | humanizeDuration }}"
          description: "More workers would not help. inboxctl doctor {{ $labels.queue }} names that job."
          runbook: "config/site/runbooks.md#inboxqueueblocked"
      - alert: InboxQueuePaused
        expr: max by (queue) (inbox_paused_queues) > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.queue }} has been paused for an hour"
          description: "inboxctl doctor {{ $labels.queue }} shows who paused it; inboxctl resume resumes it."
          runbook: "config/site/runbooks.md#inboxqueuepaused"
      - alert: InboxDeadLetters
        expr: max by (queue) (inbox_table_rows{state="dead"}) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} jobs of {{ $labels.queue }} became dead letters"
          description: "inboxctl list {{ $labels.queue }} --state dead shows why; inboxctl redrive runs them again."
          runbook: "config/site/runbooks.md#inboxdeadletters"
      - alert: InboxMessagesStuck
        expr: max by (queue, reason) (inbox_table_stuck_messages) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value }} messages of {{ $labels.queue }} are not being handled ({{ $labels.reason }})"
          description: "inboxctl doctor {{ $labels.queue }} shows why, and prints the command that lists them."
          runbook: "config/site/runbooks.md#inboxmessagesstuck"
      - alert: InboxActorHangs
        expr: inbox_actor_hanging_messages > 0
        labels: {severity: page}
        annotations:
          summary: "A message of {{ $labels.queue }} hangs on {{ $labels.instance }}"
          description: "inboxctl doctor {{ $labels.queue }} names the actor, and the command that sets the message aside. Do not cancel the actor: that removes its state."
          runbook: "config/site/runbooks.md#inboxactorhangs"
      - alert: InboxActorCrashes
        expr: max by (queue) (max_over_time(inbox_table_crashing_actors[2m])) > 0
        labels: {severity: page}
        annotations:
          summary: "A message of {{ $labels.queue }} may be crashing its process"
          description: "inboxctl doctor {{ $labels.queue }} names the actor, and the command that sets the message aside. Do not cancel the actor: that removes its state."
          runbook: "config/site/runbooks.md#inboxactorcrashes"
      - alert: InboxMailWaits
        expr: |
          max by (queue) (inbox_table_oldest_unread_seconds) > 60
            unless on (queue) inbox_paused_queues > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "A message of {{ $labels.queue }} has been unread for {{ $value | humanizeDuration }}"
          description: "inboxctl doctor {{ $labels.queue }} names the actor, and inboxctl top shows the busiest keys."
          runbook: "config/site/runbooks.md#inboxmailwaits"
      - alert: InboxMessagesFail
        expr: |
          sum by (queue, message) (rate(inbox_actor_messages_total{outcome=~"retried|set_aside"}[15m]))
            / sum by (queue, message) (rate(inbox_actor_messages_total[15m])) > 0.05
        for: 20m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the attempts at {{ $labels.message }} fail in {{ $labels.queue }}"
          description: "inboxctl doctor {{ $labels.queue }} and the log name the actors and the errors."
          runbook: "config/site/runbooks.md#inboxmessagesfail"
      - alert: InboxJobsExpire
        expr: sum by (queue) (increase(inbox_expired_rows_total[15m])) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Jobs of {{ $labels.queue }} expire before they start"
          description: "The jobs wait too long for a worker, a limit or an earlier job. inboxctl doctor {{ $labels.queue }} shows the cause."
          runbook: "config/site/runbooks.md#inboxjobsexpire"
      - alert: InboxClaimsFail
        expr: rate(inbox_failed_claims_total[2m]) > 0
        for: 10m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} cannot claim jobs of {{ $labels.queue }}"
          description: "Its log shows why; inboxctl doctor {{ $labels.queue }} checks the table."
          runbook: "config/site/runbooks.md#inboxclaimsfail"
      - alert: InboxNoCallEnds
        expr: |
          inbox_in_work_rows > 0 and
            increase(inbox_acked_rows_total[15m]) + increase(inbox_retried_rows_total[15m])
            + increase(inbox_snoozed_rows_total[15m]) + increase(inbox_dropped_rows_total[15m])
            + increase(inbox_dead_lettered_rows_total[15m]) == 0
        for: 15m
        labels: {severity: page}
        annotations:
          summary: "No job of {{ $labels.queue }} has finished for 15 minutes, and some are running"
          description: "The running jobs are stuck or slow. inboxctl list {{ $labels.queue }} --state running lists them."
          runbook: "config/site/runbooks.md#inboxnocallends"
      - alert: InboxVacuumHeldBack
        expr: max by (kind, holder, client) (inbox_vacuum_lag_transactions) > 10000
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "The {{ $labels.kind }} {{ $labels.holder }} ({{ $labels.client }}) has held vacuum back for 15 minutes"
          description: "The queue's tables grow until it ends. inboxctl doctor shows how to end it."
          runbook: "config/site/runbooks.md#inboxvacuumheldback"
      - alert: InboxFiguresOld
        expr: time() - node_textfile_mtime_seconds{file=~".*inbox.prom"} > 900
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has written no table metrics for {{ $value | humanizeDuration }}"
          description: "Run inboxctl metrics there; it shows why."
          runbook: "config/site/runbooks.md#inboxfiguresold"
      - alert: InboxNoService
        expr: absent(inbox_ready)
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "No service reports metrics"
          description: "No service runs with --monitor, or Prometheus does not reach it."
          runbook: "config/site/runbooks.md#inboxnoservice"
      - alert: InboxHandlersHang
        expr: inbox_overdue_calls > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $value }} handler calls of {{ $labels.queue }} exceeded their timeout"
          description: "The log names their jobs. A queue stalls when all of its workers are stuck."
          runbook: "config/site/runbooks.md#inboxhandlershang"
      - alert: InboxLeasesLost
        expr: rate(inbox_lost_rows_total[15m]) > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.queue }} loses the leases of running jobs, so they run twice"
          description: "The log names the jobs. Check for a stalled host, a slow database or a wrong clock, or raise the lease."
          runbook: "config/site/runbooks.md#inboxleaseslost"
      - alert: InboxNotReady
        expr: inbox_ready == 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is not claiming jobs"
          description: "The process is stopping, or cannot use its database, broker or handler. Its log shows which."
          runbook: "config/site/runbooks.md#inboxnotready"
      - alert: InboxOutboxWaits
        expr: max by (outbox) (inbox_outbox_oldest_seconds) > 300
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "Records of {{ $labels.outbox }} have waited for {{ $value | humanizeDuration }}"
          description: "inboxctl outbox list {{ $labels.outbox }} shows why."
          runbook: "config/site/runbooks.md#inboxoutboxwaits"
      - alert: InboxRelayFails
        expr: |
          min by (outbox) (inbox_relay_available) == 0
            or sum by (outbox) (increase(inbox_relay_rejected_total[15m])) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The destination of {{ $labels.outbox }} is down, or rejects messages"
          description: "The relay's log and inboxctl outbox list {{ $labels.outbox }} show why."
          runbook: "config/site/runbooks.md#inboxrelayfails"
      - alert: InboxIngestFails
        expr: max by (ingest) (inbox_ingest_failing) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.ingest }} cannot copy messages from its broker"
          description: "Its log shows whether the broker or the database fails."
          runbook: "config/site/runbooks.md#inboxingestfails"
      - alert: InboxIngestDrops
        expr: |
          sum by (ingest) (increase(inbox_ingest_rejected_total[15m])
            + increase(inbox_ingest_warnings_total[15m])) > 0
        labels: {severity: ticket}
        annotations:
          summary: "Messages of {{ $labels.ingest }} were dropped, or are at risk"
          description: "The table refused them, or the broker deletes them before they are read. The log shows which."
          runbook: "config/site/runbooks.md#inboxingestdrops"
