# One body for each promise, in each cell of database and form. The last entry
# prints the matrix of them.
if(INBOX_ACTORS AND INBOX_POSTGRES AND INBOX_SQLITE)
  inbox_suites(conformance
    SOURCES
      advisory_takes_test.cpp
      advisory_test.cpp
      batches_test.cpp
      by_url_test.cpp
      cancel_test.cpp
      claims_test.cpp
      clocks_test.cpp
      commits_test.cpp
      control_table_test.cpp
      custom_claims_test.cpp
      custom_events_test.cpp
      decoding_test.cpp
      edges_test.cpp
      faults_test.cpp
      fifo_test.cpp
      idle_sessions_test.cpp
      isolation_test.cpp
      large_rows_test.cpp
      layers_test.cpp
      lease_columns_test.cpp
      lease_test.cpp
      limits_test.cpp
      listen_test.cpp
      matrix_test.cpp
      mend_test.cpp
      mistakes_test.cpp
      neighbours_test.cpp
      order_test.cpp
      outbox_relay_test.cpp
      outbox_test.cpp
      outcomes_test.cpp
      own_dialect_test.cpp
      own_queries_test.cpp
      partition_test.cpp
      pause_test.cpp
      publishing_test.cpp
      redrive_test.cpp
      retries_test.cpp
      row_mode_test.cpp
      schedules_test.cpp
      shutdown_test.cpp
      startup_test.cpp
      table_faults_test.cpp
      tables_test.cpp
      traces_test.cpp
      transactions_test.cpp
      unique_test.cpp
      claims/claim_order_test.cpp
      claims/commit_and_claim_test.cpp
      claims/fair_turns_test.cpp
      claims/limited_claims_test.cpp
      claims/lock_share_test.cpp
      claims/marks_test.cpp
      claims/new_work_test.cpp
      claims/ordered_by_key_test.cpp
      claims/random_ids_test.cpp
      claims/wait_reason_test.cpp
      control/rate_table_test.cpp
      control/scopes_test.cpp
      control/shared_control_test.cpp
      ingest/ingest_test.cpp
      jobs/admin_test.cpp
      jobs/debounce_test.cpp
      jobs/history_test.cpp
      jobs/job_life_test.cpp
      jobs/results_test.cpp
      jobs/returning_jobs_test.cpp
      outbox/outbox_sink_test.cpp
      schema/migrations_test.cpp
      schema/needed_tables_test.cpp
      schema/standard_table_test.cpp
      schema/status_test.cpp
    LINK inbox::stand inbox::any inbox::memory inbox::mysql MySQLConnector::MySQLConnector
         SQLiteCpp
    LABELS conformance
    TIMEOUT 600)
  set_tests_properties(${conformance_SUITES} PROPERTIES
    ENVIRONMENT "INBOX_TEST_RESULTS=${CMAKE_CURRENT_BINARY_DIR}/results")
  set_tests_properties(conformance_idle_sessions conformance_lock_share
    PROPERTIES RUN_SERIAL ON)
  list(REMOVE_ITEM conformance_SUITES conformance_matrix)
  set_tests_properties(conformance_matrix PROPERTIES DEPENDS "${conformance_SUITES}")
endif()

# Handlers that are actors of a host, or run in other processes.
if(INBOX_NODES AND INBOX_MONITOR AND INBOX_POSTGRES AND INBOX_SQLITE)
  inbox_suites(conformance_nodes
    SOURCES hosted_test.cpp longest_durations_test.cpp node_access_test.cpp nodes_test.cpp
      service_actor_test.cpp supervised_actors_test.cpp
    LINK inbox::stand inbox::any inbox::memory inbox::nodes inbox::monitor inbox::testing
      Httplib::httplib
    LABELS conformance
    TIMEOUT 300)
endif()

if(INBOX_MONITOR AND INBOX_POSTGRES AND INBOX_SQLITE)
  inbox_suites(conformance_monitor
    SOURCES logins_test.cpp monitor_test.cpp ui_test.cpp
    LINK inbox::stand inbox::any inbox::monitor Httplib::httplib
    LABELS conformance
    TIMEOUT 120)
endif()

if(INBOX_ACTORS AND INBOX_SQLITE)
  inbox_suites(conformance_testing
    SOURCES testing_test.cpp
    LINK inbox::testing inbox::sqlite
    LABELS conformance
    TIMEOUT 120)
endif()
