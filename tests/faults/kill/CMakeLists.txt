# SIGKILL of `inboxctl serve` at seeded moments; one entry per form and
# database, so that each has its own time.
inbox_program(kill_victim SOURCES victim.cpp
  LINK inbox::any inbox::stand)
inbox_test_program(kill SOURCES kill_test.cpp LINK inbox::stand)
add_dependencies(kill kill_victim inboxctl)
target_compile_definitions(kill PRIVATE
  INBOX_KILL_INBOXCTL="$<TARGET_FILE:inboxctl>"
  INBOX_KILL_VICTIM="$<TARGET_FILE:kill_victim>")
set(cells postgres-lease postgres-row-lock postgres-advisory
          sqlite-lease sqlite-advisory)
if(INBOX_MYSQL)
  list(APPEND cells mariadb-lease mariadb-row-lock mariadb-advisory)
endif()
foreach(cell IN LISTS cells)
  string(REPLACE "-" "_" name "kill_${cell}")
  add_test(NAME ${name}
    COMMAND kill -n -v 4 -r 180 -s "^kill$" -t "${cell}.$")
  set_tests_properties(${name} PROPERTIES TIMEOUT 600 LABELS "faults;kill"
    FAIL_REGULAR_EXPRESSION "suites:  0;checks: 0")
endforeach()

# The same with other kinds of handler, on SQLite.
set(cases long_running)
if(TARGET inbox::http)
  list(APPEND cases http)
endif()
if(TARGET inbox::nodes)
  list(APPEND cases node node_long_running)
endif()
foreach(case IN LISTS cases)
  add_test(NAME kill_${case} COMMAND python3 -B
    "${CMAKE_CURRENT_SOURCE_DIR}/handler_kills.py" ${case})
  set_tests_properties(kill_${case} PROPERTIES TIMEOUT 300 LABELS "faults;kill"
    ENVIRONMENT "INBOXCTL=$<TARGET_FILE:inboxctl>;PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/apps/programs")
endforeach()
