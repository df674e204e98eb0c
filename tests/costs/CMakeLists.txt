# What a row costs the client, counted.
if(INBOX_ACTORS AND INBOX_POSTGRES AND INBOX_SQLITE AND NOT INBOX_SANITIZE)
  inbox_suites(costs
    SOURCES
      allocation_hook.cpp
      allocations_test.cpp
    LINK inbox::stand
    LABELS costs
    TIMEOUT 300)
endif()

# What each statement reads beside a long history.
if(TARGET inboxctl AND INBOX_POSTGRES AND INBOX_MYSQL AND INBOX_SQLITE AND INBOX_REDIS
   AND INBOX_MONITOR AND NOT INBOX_SANITIZE)
  inbox_program(history_workflows SOURCES history/workflows.cpp
    LINK inbox::actors inbox::any)
  add_library(history_sqlite_meter MODULE history/sqlite_meter.cpp)
  target_link_libraries(history_sqlite_meter PRIVATE sqlite3 inbox::warnings)
  foreach(database IN ITEMS mysql pgbouncer postgres sqlite)
    add_test(NAME history_costs_${database}
      COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/history/run" ${database} $<TARGET_FILE:inboxctl>
        $<TARGET_FILE:history_workflows> $<TARGET_FILE:history_sqlite_meter>
        $<TARGET_FILE:shared_writes>)
    set_tests_properties(history_costs_${database} PROPERTIES LABELS costs TIMEOUT 900)
  endforeach()

  # How many statements and row writes each unit of work takes.
  inbox_program(units_workload SOURCES units/workload.cpp
    LINK inbox::actors inbox::any inbox::postgres inbox::mysql inbox::sqlite
         MySQLConnector::MySQLConnector SQLiteCpp)
  foreach(database IN ITEMS mysql postgres sqlite)
    add_test(NAME unit_costs_${database}
      COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/units/run" ${database}
        $<TARGET_FILE:units_workload> $<TARGET_FILE:history_sqlite_meter>)
    set_tests_properties(unit_costs_${database} PROPERTIES LABELS costs TIMEOUT 600)
  endforeach()
endif()
