# A queue table of a test's own in a real database, and services that serve it.
add_library(inbox_stand STATIC
  inbox/test/conformance.cpp
  inbox/test/handler_sql.cpp
  inbox/test/not_served.cpp
  inbox/test/own_server.cpp
  inbox/test/place.cpp
  inbox/test/place_postgres.cpp
  inbox/test/place_sqlite.cpp
  inbox/test/stand.cpp
  inbox/test/stand_services.cpp)
add_library(inbox::stand ALIAS inbox_stand)
target_compile_definitions(inbox_stand
  PRIVATE INBOX_OWN_SERVER="${CMAKE_CURRENT_SOURCE_DIR}/own_server.sh"
  PUBLIC
  INBOX_NOT_SERVED="${PROJECT_SOURCE_DIR}/tests/not_served.txt"
  INBOX_PROMISES="${PROJECT_SOURCE_DIR}/tests/promises.txt")
target_link_libraries(inbox_stand
  PUBLIC inbox::test_support inbox::actors inbox::postgres inbox::sqlite
         CAF::core CAF::io
  PRIVATE SQLiteCpp inbox::warnings)

if(INBOX_MYSQL)
  target_sources(inbox_stand PRIVATE inbox/test/place_mariadb.cpp)
  target_compile_definitions(inbox_stand PUBLIC INBOX_TEST_MARIADB)
  target_link_libraries(inbox_stand
    PRIVATE inbox::mysql MySQLConnector::MySQLConnector)
endif()

inbox_program(shared_writes SOURCES shared_writes.cpp LINK inbox::actors inbox::any)

# A program without the test framework uses handler_sql.
inbox_in_batches(inbox_stand handler_sql "/handler_sql")
