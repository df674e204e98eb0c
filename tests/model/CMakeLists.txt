# The ten guarantees of durable actors, judged by a model; see README.md.
if(NOT (TARGET inbox::stand AND INBOX_MYSQL))
  return()
endif()

inbox_program(model_driver SOURCES driver.cpp
  LINK inbox::stand inbox::mysql MySQLConnector::MySQLConnector SQLiteCpp)

function(model_test name)
  add_test(NAME model_${name} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/check.py"
    $<TARGET_FILE:model_driver> ${ARGN})
  set_tests_properties(model_${name} PROPERTIES LABELS model TIMEOUT 900
    ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)
endfunction()

model_test(sqlite sqlite --seeds 60)
model_test(postgres postgres --seeds 12)
model_test(mariadb mariadb --seeds 12)
model_test(mistakes sqlite --seeds 60 --mistakes)

model_test(long_sqlite sqlite --seeds 1000)
model_test(long_postgres postgres --seeds 300)
model_test(long_mariadb mariadb --seeds 300)
set_tests_properties(model_long_sqlite model_long_postgres model_long_mariadb
  PROPERTIES LABELS "model;long" TIMEOUT 3600)
