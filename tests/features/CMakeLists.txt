# Each feature as its users meet it, on real databases. The folders have the
# names of the library's feature folders.
if(INBOX_MYSQL)
  inbox_suites(features_mysql
    SOURCES
      claims/mysql_lock_scope_test.cpp
      schema/mysql_privileges_test.cpp
      schema/mysql_tables_test.cpp
    LINK inbox::mysql MySQLConnector::MySQLConnector
    LABELS features)
endif()

if(NOT (TARGET inbox::stand AND INBOX_MYSQL))
  return()
endif()

inbox_suites(features_workflows
  SOURCES
    mail/signal_batch_test.cpp
    mail/workflow_mail_repair_test.cpp
    mail/workflow_mailbox_test.cpp
    mail/workflow_signals_test.cpp
    schema/own_tables_test.cpp
    workflows/workflow_cancel_test.cpp
    workflows/workflow_children_test.cpp
    workflows/workflow_guards_test.cpp
    workflows/workflow_memory_test.cpp
    workflows/workflow_sagas_test.cpp
    workflows/workflows_test.cpp
  LINK inbox::stand inbox::mysql MySQLConnector::MySQLConnector SQLiteCpp
  LABELS features)

if(NOT TARGET inboxctl)
  return()
endif()

# Debian's Python, since it has the database drivers.
foreach(script IN ITEMS tables keys sequences grants waits long_wait)
  add_test(NAME migrate_${script} COMMAND /usr/bin/python3 -B
    "${CMAKE_CURRENT_SOURCE_DIR}/schema/${script}_test.py")
  set_tests_properties(migrate_${script} PROPERTIES LABELS features TIMEOUT 600
    ENVIRONMENT
    "INBOXCTL=$<TARGET_FILE:inboxctl>;PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/apps/programs")
endforeach()
set_tests_properties(migrate_long_wait PROPERTIES LABELS "features;long")

if(NOT (TARGET inbox::nodes AND TARGET inbox::monitor AND TARGET inbox::http))
  return()
endif()

inbox_suites(features_durable
  SOURCES
    durable/actor_calls_test.cpp
    durable/actor_direct_test.cpp
    durable/actor_failures_test.cpp
    durable/actor_lease_test.cpp
    durable/actor_life_test.cpp
    durable/actor_metrics_test.cpp
    durable/actor_records_test.cpp
    durable/actor_repair_test.cpp
    durable/actor_settings_test.cpp
    durable/actor_sql_test.cpp
    durable/actor_timers_test.cpp
    durable/actor_versions_test.cpp
    durable/ask_test.cpp
    durable/durable_handle_test.cpp
    durable/late_mail_test.cpp
    durable/message_end_test.cpp
    durable/request_fate_test.cpp
    durable/typed_actors_test.cpp
    mail/actor_order_test.cpp
    mail/mail_deadlines_test.cpp
  LINK inbox::stand inbox::mysql inbox::monitor inbox::nodes inbox::testing
    MySQLConnector::MySQLConnector SQLiteCpp
  LABELS features
  TIMEOUT 600)
inbox_repeat_in_locale(features_durable actor_sql)
target_compile_definitions(features_durable PRIVATE
  INBOX_ACTORS_PAGE="${PROJECT_SOURCE_DIR}/config/site/durable-actors.md")

inbox_suites(features_jobs
  SOURCES
    jobs/call_path_test.cpp
    jobs/call_stops_test.cpp
    jobs/follow_ups_test.cpp
    jobs/queue_actor_test.cpp
    jobs/request_keys_test.cpp
    jobs/result_waits_test.cpp
    nodes/front_node_test.cpp
  LINK inbox::stand inbox::mysql inbox::nodes inboxctl_parts Httplib::httplib
    MySQLConnector::MySQLConnector SQLiteCpp
  LABELS features
  TIMEOUT 600)
target_compile_definitions(features_jobs PRIVATE
  INBOX_CALL_PATH_WORKER="${CMAKE_CURRENT_SOURCE_DIR}/jobs/call_path_worker.py"
  INBOXCTL_FOLDER="$<TARGET_FILE_DIR:inboxctl>")
add_dependencies(features_jobs inboxctl)
