# Sessions with a real server, and what goes wrong with them.
# The label "plain" is of what runs without actors, and so under
# ThreadSanitizer, which CAF's own library was not built for.
if(INBOX_POSTGRES)
  inbox_suites(faults_postgres
    SOURCES
      postgres_borrowed_test.cpp
      postgres_prepared_test.cpp
      postgres_crowd_test.cpp
      postgres_enqueue_announced_test.cpp
      postgres_enqueue_refusals_test.cpp
      postgres_enqueue_test.cpp
      postgres_interrupts_test.cpp
      postgres_lease_trip_test.cpp
      postgres_lease_trouble_test.cpp
      postgres_listener_test.cpp
      postgres_logins_test.cpp
      postgres_row_lock_trip_test.cpp
      postgres_session_test.cpp
      postgres_shared_commit_test.cpp
      postgres_stalls_test.cpp
      postgres_statistics_test.cpp
      postgres_values_test.cpp
    LINK inbox::postgres
    LABELS faults plain)
endif()

if(INBOX_MYSQL)
  inbox_suites(faults_mysql
    SOURCES
      mysql_claims_test.cpp
      mysql_enqueue_modes_test.cpp
      mysql_enqueue_refusals_test.cpp
      mysql_enqueue_test.cpp
      mysql_lease_trip_test.cpp
      mysql_lock_scope_test.cpp
      mysql_outages_test.cpp
      mysql_session_test.cpp
      mysql_privileges_test.cpp
      mysql_tables_test.cpp
    LINK inbox::mysql MySQLConnector::MySQLConnector
    LABELS faults)
endif()

if(TARGET inboxctl AND INBOX_MYSQL)
  add_test(NAME server_old
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/server/old_server.sh
            $<TARGET_FILE:inboxctl>)
  set_tests_properties(server_old PROPERTIES TIMEOUT 120 LABELS faults)
  foreach(script IN ITEMS mysql_backup mysql_galera mysql_server_limits mysql_tls)
    add_test(NAME ${script}
      COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${script}.sh $<TARGET_FILE:inboxctl>)
    set_tests_properties(${script} PROPERTIES TIMEOUT 300 LABELS faults)
  endforeach()
endif()

if(TARGET inboxctl AND INBOX_POSTGRES AND INBOX_SQLITE)
  add_subdirectory(kill)
endif()

if(TARGET inboxctl AND TARGET inbox::nodes AND INBOX_POSTGRES AND INBOX_MYSQL
    AND INBOX_SQLITE AND INBOX_REDIS)
  add_subdirectory(mixed)
endif()

if(INBOX_ACTORS AND INBOX_POSTGRES AND INBOX_SQLITE)
  add_subdirectory(server)
endif()

if(TARGET inbox::stand AND INBOX_MYSQL)
  inbox_suites(faults_workflows
    SOURCES
      locked_rows_test.cpp
      own_tables_test.cpp
      workflow_children_test.cpp
      workflow_cancel_test.cpp
      workflow_mail_repair_test.cpp
      workflow_guards_test.cpp
      workflow_mailbox_test.cpp
      workflow_memory_test.cpp
      workflow_sagas_test.cpp
      workflow_signals_test.cpp
      workflows_test.cpp
    LINK inbox::stand inbox::mysql MySQLConnector::MySQLConnector SQLiteCpp
    LABELS faults)
endif()

if(TARGET inbox::stand AND TARGET inboxctl AND INBOX_MYSQL AND TARGET inbox::nodes
    AND TARGET inbox::monitor AND TARGET inbox::http)
  inbox_suites(faults_durable_actors
    SOURCES ask_test.cpp durable_handle_test.cpp typed_actors_test.cpp
      citus_test.cpp
    LINK inbox::stand inbox::mysql inbox::nodes inbox::testing
      MySQLConnector::MySQLConnector SQLiteCpp
    LABELS faults
    TIMEOUT 600)
  inbox_suites(faults_actor_data
    SOURCES actor_failures_test.cpp actor_settings_test.cpp
      actor_versions_test.cpp
    LINK inbox::stand
    LABELS faults
    TIMEOUT 600)
  inbox_suites(faults_actor_effects
    SOURCES actor_calls_test.cpp actor_direct_test.cpp actor_life_test.cpp
      actor_order_test.cpp actor_timers_test.cpp
    LINK inbox::stand inbox::testing
    LABELS faults
    TIMEOUT 600)
  inbox_suites(faults_actor_operations
    SOURCES actor_metrics_test.cpp actor_repair_test.cpp
    LINK inbox::stand inbox::monitor
    LABELS faults
    TIMEOUT 600)
  inbox_suites(faults_trouble
    SOURCES trouble_cases_test.cpp troubled_jobs_test.cpp
      troubled_requests_test.cpp unstarted_jobs_test.cpp
    LINK inbox::stand inbox::mysql inbox::nodes
    LABELS faults
    TIMEOUT 600)
  inbox_suites(faults_call_path
    SOURCES call_path_test.cpp call_stops_test.cpp follow_ups_test.cpp
      queue_actor_test.cpp result_waits_test.cpp
    LINK inbox::stand inbox::mysql inbox::nodes inboxctl_parts Httplib::httplib
      MySQLConnector::MySQLConnector SQLiteCpp
    LABELS faults
    TIMEOUT 600)
  target_compile_definitions(faults_call_path PRIVATE
    INBOX_CALL_PATH_WORKER="${CMAKE_CURRENT_SOURCE_DIR}/call_path_worker.py"
    INBOXCTL_FOLDER="$<TARGET_FILE_DIR:inboxctl>")
  add_dependencies(faults_call_path inboxctl)
  inbox_long_tests(40 call_path call_stops)
endif()

# These change what every new session of their server begins with.
foreach(suite IN ITEMS postgres_session mysql_session)
  if(TEST ${suite})
    set_tests_properties(${suite} PROPERTIES RUN_SERIAL ON)
  endif()
endforeach()
