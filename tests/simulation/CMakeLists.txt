# Whole queues in one thread, under virtual time, over a model of the database.
if(NOT INBOX_ACTORS OR NOT INBOX_VIRTUAL_TIME)
  return()
endif()

add_library(inbox_simulation STATIC
  any_handler.cpp
  process.cpp
  referee.cpp
  run.cpp
  server.cpp
  server_claims.cpp
  session.cpp
  virtual_line.cpp
  virtual_system.cpp
  virtual_threads.cpp
  wire.cpp)
inbox_in_batches(inbox_simulation)
target_link_libraries(inbox_simulation
  PUBLIC inbox::actors inbox_scripted PRIVATE inbox::sql inbox::warnings)

if(INBOX_SQLITE)
  inbox_suites(simulation_outbox_suites
    SOURCES outbox_test.cpp
    LINK inbox_simulation inbox::sqlite
    LABELS simulation
    TIMEOUT 7200)
  inbox_suites(simulation_workflow_suites
    SOURCES durable_test.cpp workflow_test.cpp
    LINK inbox::sqlite
    LABELS simulation
    TIMEOUT 7200)
  # Their SQLite files need no disk, whose syncs can take most of the time.
  if(IS_DIRECTORY /dev/shm)
    set_tests_properties(simulation_outbox simulation_durable simulation_workflows
      PROPERTIES ENVIRONMENT TMPDIR=/dev/shm)
  endif()
endif()

inbox_suites(simulation
  SOURCES
    lease_test.cpp
    mistakes_test.cpp
    sessions_test.cpp
  LINK inbox_simulation
  LABELS simulation
  TIMEOUT 14400)
