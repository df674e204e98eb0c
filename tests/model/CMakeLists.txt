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
  # Beside other sanitized tests, a crowd needs 30 seconds for its ticks.
  if(INBOX_SANITIZE)
    set_property(TEST model_${name} APPEND PROPERTY ENVIRONMENT MODEL_PATIENCE=120)
  endif()
endfunction()

model_test(sqlite sqlite --seeds 60)
model_test(postgres postgres --seeds 12)
model_test(mariadb mariadb --seeds 12)
model_test(mistakes sqlite --seeds 60 --mistakes)

# 10,000 seeds, in shares that run side by side.
function(long_model_test name)
  model_test(long_${name} ${ARGN})
  set_tests_properties(model_long_${name} PROPERTIES LABELS "model;long" TIMEOUT 3600)
endfunction()

long_model_test(postgres postgres --seeds 300)
long_model_test(mariadb mariadb --seeds 300 --skip 300)
foreach(share RANGE 9)
  math(EXPR skipped "600 + ${share} * 940")
  long_model_test(sqlite_${share} sqlite --seeds 940 --skip ${skipped})
endforeach()
