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
      mysql_outages_test.cpp
      mysql_session_test.cpp
    LINK inbox::mysql MySQLConnector::MySQLConnector
    LABELS faults)
endif()

if(TARGET inboxctl AND INBOX_MYSQL)
  add_test(NAME server_old
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/server/old_server.sh
            $<TARGET_FILE:inboxctl>)
  set_tests_properties(server_old PROPERTIES TIMEOUT 120 LABELS faults)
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

# Jobs that are locked, rejected or claimed beside others.
if(TARGET inbox::stand AND INBOX_MYSQL)
  set(sources admin_connection_test.cpp failed_checkpoint_test.cpp locked_rows_test.cpp
    locked_table_test.cpp)
  if(TARGET inbox::nodes)
    list(APPEND sources trouble_cases_test.cpp troubled_jobs_test.cpp
      troubled_requests_test.cpp unstarted_jobs_test.cpp)
  endif()
  inbox_suites(faults_trouble
    SOURCES ${sources}
    LINK inbox::stand inbox::mysql $<TARGET_NAME_IF_EXISTS:inbox::nodes>
      MySQLConnector::MySQLConnector SQLiteCpp
    LABELS faults
    TIMEOUT 600)
endif()

# These change what every new session of their server begins with.
foreach(suite IN ITEMS postgres_session mysql_session)
  if(TEST ${suite})
    set_tests_properties(${suite} PROPERTIES RUN_SERIAL ON)
  endif()
endforeach()
