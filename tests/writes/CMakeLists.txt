# Every write (writes.hpp) through every target (targets.hpp), on each database.
if(TARGET inbox::stand AND INBOX_MYSQL)
  # Only this unit sees SOCI and Qt. Without them, their tests are skipped.
  add_library(inbox_other_clients STATIC clients.cpp)
  target_link_libraries(inbox_other_clients PRIVATE inbox::core inbox::warnings)
  find_package(Qt6 QUIET COMPONENTS Sql)
  find_library(SOCI_CORE soci_core)
  if(TARGET Qt6::Sql AND SOCI_CORE)
    target_compile_definitions(inbox_other_clients PRIVATE INBOX_TEST_OTHER_CLIENTS)
    target_link_libraries(inbox_other_clients PRIVATE
      Qt6::Sql ${SOCI_CORE} soci_mysql soci_postgresql soci_sqlite3)
    # The check needs type information that SOCI does not export.
    target_compile_options(inbox_other_clients PRIVATE -fno-sanitize=vptr)
  endif()

  inbox_suites(writes
    SOURCES custom_table_keys_test.cpp every_write_test.cpp pipelined_test.cpp
            write_locks_test.cpp c_api_test.cpp other_clients_test.cpp
            failed_writes_test.cpp sqlite_handles_test.cpp
    LINK inbox::stand inbox::mysql MySQLConnector::MySQLConnector SQLiteCpp inbox_other_clients
    LABELS writes)
  inbox_repeat_in_locale(writes every_write)
endif()
