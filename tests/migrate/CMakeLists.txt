if(NOT (TARGET inboxctl AND INBOX_POSTGRES AND INBOX_MYSQL AND INBOX_SQLITE))
  return()
endif()

# Debian's Python, since it has the database drivers.
foreach(script IN ITEMS tables keys sequences grants waits long_wait)
  add_test(NAME migrate_${script} COMMAND /usr/bin/python3 -B
    "${CMAKE_CURRENT_SOURCE_DIR}/${script}_test.py")
  set_tests_properties(migrate_${script} PROPERTIES LABELS apps TIMEOUT 600
    ENVIRONMENT
    "INBOXCTL=$<TARGET_FILE:inboxctl>;PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/apps/programs")
endforeach()
set_tests_properties(migrate_long_wait PROPERTIES LABELS "apps;long")
