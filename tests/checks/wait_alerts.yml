# Which alert fires for each reason why jobs or messages wait. monitoring.sh runs this.
rule_files: [../../config/monitoring/inbox.rules.yml]
tests:
  - interval: 1m
    input_series:
      - series: 'inbox_table_oldest_ready_seconds{queue="few"}'
        values: 600+60x70
      - series: 'inbox_table_wait_reason{queue="few",reason="workers"}'
        values: 1+0x70
      - series: 'inbox_table_oldest_ready_seconds{queue="unserved"}'
        values: 600+60x70
      - series: 'inbox_table_wait_reason{queue="unserved",reason="no_service"}'
        values: 1+0x70
      - series: 'inbox_table_oldest_ready_seconds{queue="rate"}'
        values: 600+60x70
      - series: 'inbox_table_wait_reason{queue="rate",reason="rate_limit"}'
        values: 1+0x40 0 1+0x28
      - series: 'inbox_table_oldest_ready_seconds{queue="at_once"}'
        values: 600+60x70
      - series: 'inbox_table_wait_reason{queue="at_once",reason="concurrency_limit"}'
        values: 1+0x70
      - series: 'inbox_table_oldest_ready_seconds{queue="key"}'
        values: 600+60x70
      - series: 'inbox_table_wait_reason{queue="key",reason="blocked"}'
        values: 1+0x70
      - series: 'inbox_table_oldest_ready_seconds{queue="paused"}'
        values: 600+60x70
      - series: 'inbox_table_wait_reason{queue="paused",reason="paused"}'
        values: 1+0x70
      - series: 'inbox_table_oldest_ready_seconds{queue="older_version"}'
        values: 600+60x70
      - series: 'inbox_table_oldest_ready_seconds{queue="stopped"}'
        values: 600+60x70
      - series: 'inbox_table_wait_reason{queue="stopped",reason="rate_limit"}'
        values: 1+0x58 0+0x11
      - series: 'inbox_table_stuck_messages{queue="accounts",reason="other_code"}'
        values: 1+0x70
      - series: 'inbox_table_stuck_messages{queue="few",reason="set_aside"}'
        values: 0+0x70
      - series: 'inbox_paused_queues{queue="paused"}'
        values: 1+0x70
    promql_expr_test:
      - expr: count by (alertname, queue) (ALERTS{alertstate="firing",queue!=""})
        eval_time: 70m
        exp_samples:
          - {labels: '{alertname="InboxQueueWaits",queue="few"}', value: 1}
          - {labels: '{alertname="InboxQueueWaits",queue="unserved"}', value: 1}
          - {labels: '{alertname="InboxQueueWaits",queue="older_version"}', value: 1}
          - {labels: '{alertname="InboxQueueWaits",queue="stopped"}', value: 1}
          - {labels: '{alertname="InboxQueueAtLimit",queue="rate"}', value: 1}
          - {labels: '{alertname="InboxQueueAtLimit",queue="at_once"}', value: 1}
          - {labels: '{alertname="InboxQueueBlocked",queue="key"}', value: 1}
          - {labels: '{alertname="InboxQueuePaused",queue="paused"}', value: 1}
          - {labels: '{alertname="InboxMessagesStuck",queue="accounts"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'inbox_relay_available{outbox="down"}', values: 0+0x10}
      - {series: 'inbox_relay_available{outbox="healthy"}', values: 1+0x10}
      - {series: 'inbox_relay_rejected_total{outbox="healthy"}', values: 3+0x10}
      - {series: 'inbox_relay_rejected_total{outbox="rejects"}', values: 0+1x10}
      - {series: 'inbox_ingest_failing{ingest="down"}', values: 1+0x10}
      - {series: 'inbox_ingest_failing{ingest="drops"}', values: 0+0x10}
      - {series: 'inbox_ingest_rejected_total{ingest="drops"}', values: 0+0x10}
      - {series: 'inbox_ingest_warnings_total{ingest="drops"}', values: 0+0x8 1 1}
    promql_expr_test:
      - expr: count by (alertname, outbox, ingest) (ALERTS{alertstate="firing",alertname!="InboxNoService"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="InboxRelayFails",outbox="down"}', value: 1}
          - {labels: '{alertname="InboxRelayFails",outbox="rejects"}', value: 1}
          - {labels: '{alertname="InboxIngestFails",ingest="down"}', value: 1}
          - {labels: '{alertname="InboxIngestDrops",ingest="drops"}', value: 1}
  - interval: 1m
    input_series:
      - series: 'inbox_actor_hanging_messages{queue="hangs"}'
        values: 0+0x39 1
      - series: 'inbox_table_crashing_actors{queue="crashes"}'
        values: 0+0x38 1 stale
      - series: 'inbox_table_oldest_unread_seconds{queue="lags"}'
        values: 0+5x40
      - series: 'inbox_table_oldest_unread_seconds{queue="paused"}'
        values: 0+60x40
      - series: 'inbox_paused_queues{queue="paused"}'
        values: 1+0x40
      - series: 'inbox_actor_messages_total{queue="fails",message="tick",outcome="retried"}'
        values: 0+1x40
      - series: 'inbox_actor_messages_total{queue="fails",message="pay",outcome="refused"}'
        values: 0+100x40
    promql_expr_test:
      - expr: count by (alertname, queue) (ALERTS{alertstate="firing",queue!=""})
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="InboxActorHangs",queue="hangs"}', value: 1}
          - {labels: '{alertname="InboxActorCrashes",queue="crashes"}', value: 1}
          - {labels: '{alertname="InboxMailWaits",queue="lags"}', value: 1}
          - {labels: '{alertname="InboxMessagesFail",queue="fails"}', value: 1}
