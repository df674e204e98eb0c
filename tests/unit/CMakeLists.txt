# Programs by what they link and what they need; "plain" is of what runs without
# actors, and so under ThreadSanitizer, which CAF's own library was not built for.

# Values, descriptions, settings, handlers and decisions.
inbox_suites(unit_core
  SOURCES
    core/admin/adopt_test.cpp
    core/admin/ask_steps_test.cpp
    core/admin/failure_groups_test.cpp
    core/asyncapi_test.cpp
    core/checks/control_lines_test.cpp
    core/checks/control_reader_test.cpp
    core/checks/examine_tables_test.cpp
    core/decisions/claim_ahead_test.cpp
    core/decisions/claim_loop_invariants_test.cpp
    core/decisions/claim_loop_test.cpp
    core/decisions/claim_restraint_test.cpp
    core/decisions/conclusion_test.cpp
    core/decisions/delayed_outcomes_test.cpp
    core/claims/claim_policy_test.cpp
    core/claims/key_ring_test.cpp
    core/claims/permit_book_test.cpp
    core/decisions/in_work_invariants_test.cpp
    core/decisions/in_work_test.cpp
    core/decisions/suspects_test.cpp
    core/decisions/key_limit_test.cpp
    core/decisions/lease_book_test.cpp
    core/decisions/retry_groups_test.cpp
    core/decisions/lock_book_test.cpp
    core/decisions/look_pace_test.cpp
    core/decisions/low_water_mark_test.cpp
    core/claims/mark_plan_test.cpp
    core/decisions/return_times_test.cpp
    core/decisions/session_book_invariants_test.cpp
    core/decisions/session_book_outages_test.cpp
    core/decisions/session_book_test.cpp
    core/decisions/settle_test.cpp
    core/decisions/settlement_batch_test.cpp
    core/decisions/trouble_book_test.cpp
    core/decisions/troubled_jobs_test.cpp
    core/delivery/client_test.cpp
    core/delivery/delivery_test.cpp
    core/delivery/handler_test.cpp
    core/delivery/layer_test.cpp
    core/delivery/tracer_test.cpp
    core/describe/describe_test.cpp
    core/describe/described_handler_test.cpp
    core/describe/read_row_test.cpp
    core/durable/actor_agenda_test.cpp
    core/durable/actor_turn_test.cpp
    core/durable/code_waits_test.cpp
    core/durable/end_message_test.cpp
    core/durable/request_line_test.cpp
    core/durable/turn_order_test.cpp
    core/mail/mail_order_test.cpp
    core/schedule/cron_expression_test.cpp
    core/schedule/zone_rule_test.cpp
    core/schedule/due_slots_test.cpp
    core/settings/example_config_test.cpp
    core/settings/settings_refusals_test.cpp
    core/settings/settings_test.cpp
    core/statements/announcement_test.cpp
    core/statements/dialect_traits_test.cpp
    core/statements/fetched_rows_test.cpp
    core/table/custom_event_test.cpp
    core/table/custom_text_test.cpp
    core/table/header_column_test.cpp
    core/table/policy_test.cpp
    core/table/routes_test.cpp
    core/table/subscription_test.cpp
    core/table/table_test.cpp
    core/values/error_test.cpp
    core/values/cost_pace_test.cpp
    core/values/headers_test.cpp
    core/values/json_depth_test.cpp
    core/values/password_test.cpp
    core/values/plain_text_test.cpp
    core/values/row_test.cpp
    core/values/time_test.cpp
    core/values/url_test.cpp
    core/values/utf8_test.cpp
    core/values/value_test.cpp
  LINK inbox::core
  LABELS unit plain)
inbox_repeat_in_locale(unit_core cron_expression settings value)
set_source_files_properties(core/settings/example_config_test.cpp PROPERTIES
  COMPILE_DEFINITIONS
    INBOX_EXAMPLE_CONFIG="${PROJECT_SOURCE_DIR}/config/inboxctl.example.toml")

# The choice by URL as a build without databases makes it.
inbox_suites(unit_any_without
  SOURCES any/without_test.cpp "${PROJECT_SOURCE_DIR}/dialects/inbox/any/by_url.cpp"
  LINK inbox::sql
  LABELS unit)

# The statements of every database, without a server.
if(INBOX_POSTGRES AND INBOX_MYSQL AND INBOX_SQLITE)
  inbox_suites(unit_statements
    SOURCES
      sql/answers_test.cpp
      sql/bindings_test.cpp
      sql/claim_limits_test.cpp
      sql/examine_test.cpp
      sql/insert_text_test.cpp
      sql/insertions_test.cpp
      sql/mend_test.cpp
      sql/records_test.cpp
      sql/unique_rows_test.cpp
      sql/writer_test.cpp
      postgres/custom_statements_test.cpp
      postgres/examine_test.cpp
      postgres/prepares_test.cpp
      postgres/refusals_test.cpp
      postgres/schema_test.cpp
      postgres/statements_test.cpp
      mysql/address_test.cpp
      mysql/client_options_test.cpp
      mysql/lock_limit_test.cpp
      mysql/product_test.cpp
      mysql/statements_test.cpp
      sqlite/custom_statements_test.cpp
      sqlite/due_times_test.cpp
      sqlite/prepares_test.cpp
      sqlite/schema_test.cpp
      sqlite/statements_test.cpp
      sql/status_test.cpp
    LINK inbox::postgres Pqxx::pqxx inbox::mysql MySQLConnector::MySQLConnector
         inbox::sqlite SQLiteCpp
    LABELS unit)
endif()

# Values, errors and addresses of a session, without a server.
if(INBOX_POSTGRES)
  inbox_suites(unit_postgres_session
    SOURCES postgres/wire_test.cpp
    LINK inbox::postgres
    LABELS unit plain)
endif()

# The SQLite session, on files in temporary directories.
if(INBOX_SQLITE)
  inbox_suites(unit_sqlite_session
    SOURCES
      sqlite/bounds_test.cpp
      sqlite/custom_fetch_test.cpp
      sqlite/custom_keys_test.cpp
      sqlite/enqueue_test.cpp
      sqlite/file_test.cpp
      sqlite/keys_test.cpp
      sqlite/many_rows_test.cpp
      sqlite/open_test.cpp
      sqlite/row_errors_test.cpp
      sqlite/shared_writer_test.cpp
      sqlite/times_test.cpp
      sqlite/trip_test.cpp
      sqlite/trouble_test.cpp
      sqlite/values_test.cpp
      sqlite/write_queue_test.cpp
      sqlite/collations_test.cpp
    LINK inbox::sqlite SQLiteCpp
    LABELS unit plain)
endif()

if(NOT INBOX_ACTORS)
  return()
endif()

# Actors under virtual time over a table in memory, between stand-ins.
add_library(inbox_scripted STATIC
  "${PROJECT_SOURCE_DIR}/tests/support/inbox/test/recorders.cpp"
  "${PROJECT_SOURCE_DIR}/tests/support/inbox/test/scripted_connection.cpp"
  "${PROJECT_SOURCE_DIR}/tests/support/inbox/test/scripted_table.cpp")
target_link_libraries(inbox_scripted
  PUBLIC inbox::actors inbox::test_support PRIVATE inbox::warnings)
inbox_in_batches(inbox_scripted)

if(INBOX_VIRTUAL_TIME)
  inbox_suites(unit_actors
    SOURCES
      actors/client/request_lanes_test.cpp
      actors/lease/claimer_marks_test.cpp
      actors/lease/claim_credit_test.cpp
      actors/lease/claimer_test.cpp
      actors/lease/leaseholder_test.cpp
      actors/lease/settler_test.cpp
      actors/lease/supervisor_drain_test.cpp
      actors/lease/supervisor_policies_test.cpp
      actors/lease/supervisor_test.cpp
      actors/locks/lock_registry_test.cpp
      actors/locks/session_commits_test.cpp
      actors/locks/session_order_test.cpp
      actors/locks/session_work_test.cpp
      actors/locks/waiting_sessions_test.cpp
      actors/notify/giving_way_test.cpp
      actors/notify/probe_plan_test.cpp
      actors/notify/reopening_test.cpp
      actors/notify/wake_list_test.cpp
      actors/runtime/pending_timers_test.cpp
      actors/service/control_actor_test.cpp
      actors/service/drain_order_test.cpp
      actors/service/metrics_test.cpp
      actors/service/queue_keys_test.cpp
      actors/service/queue_test.cpp
      actors/sessions/lock_pause_test.cpp
      actors/sessions/session_pool_test.cpp
      actors/sessions/shared_session_test.cpp
      actors/workers/actor_workers_test.cpp
    LINK inbox::actors inbox_scripted
    LABELS unit)
endif()

# With real threads; those of the first need no actors.
inbox_suites(unit_threads
  SOURCES
    actors/locks/session_threads_test.cpp
    actors/service/signal_watch_test.cpp
    actors/workers/thread_workers_stops_test.cpp
    actors/workers/thread_workers_test.cpp
  LINK inbox::actors inbox_scripted
  LABELS unit plain)
inbox_suites(unit_service
  SOURCES
    actors/host_options_test.cpp
    actors/idempotency_key_test.cpp
    actors/inspected_json_test.cpp
      actors/inspector_access_test.cpp
    actors/inspected_test.cpp
    actors/notify/listener_test.cpp
    actors/service/service_test.cpp
    actors/workers/handler_pool_test.cpp
    actors/writer/write_backlog_test.cpp
  LINK inbox::actors inbox_scripted
  LABELS unit)

if(INBOX_NODES)
  inbox_suites(unit_nodes
    SOURCES
      actors/nodes/front_book_test.cpp
      actors/nodes/front_calls_test.cpp
      actors/nodes/network_test.cpp
      actors/nodes/node_options_test.cpp
      actors/nodes/worker_node_test.cpp
    LINK inbox::nodes
    LABELS unit)
endif()

# What decides on the page over queues.
if(INBOX_MONITOR)
  inbox_suites(unit_ui
    SOURCES
      actors/looks/look_budget_test.cpp
      actors/looks/queue_look_test.cpp
      actors/ui/page_access_test.cpp
      actors/ui/row_history_test.cpp
    LINK inbox::monitor
    LABELS unit plain)
endif()

# Services over brokers.
set(brokers inbox::memory)
set(broker_tests
  actors/outbox_switch_test.cpp actors/outbox/send_window_test.cpp actors/outbox/send_models_test.cpp
  memory/broker_test.cpp)
if(INBOX_REDIS)
  list(APPEND brokers inbox::redis Hiredis::hiredis)
  list(APPEND broker_tests
    redis/address_test.cpp
    redis/broker_test.cpp
    redis/envelope_test.cpp
    redis/outage_test.cpp)
endif()
inbox_suites(unit_brokers
  SOURCES ${broker_tests}
  LINK inbox::actors ${brokers}
  LABELS unit)
