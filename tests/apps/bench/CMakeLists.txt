# The benchmarks in small: they run, report what they should, and lose nothing.
function(bench_test database)
  add_test(NAME bench_${database} COMMAND "${CMAKE_COMMAND}"
    -D "BENCH=$<TARGET_FILE:bench>" -D DATABASE=${database}
    -P "${CMAKE_CURRENT_SOURCE_DIR}/run.cmake" ${ARGN})
  set_tests_properties(bench_${database} PROPERTIES LABELS apps TIMEOUT 300
    SKIP_REGULAR_EXPRESSION SKIPPED)
endfunction()

if(NOT TARGET bench)
  return()
endif()
if(INBOX_SQLITE)
  bench_test(sqlite)
endif()
if(INBOX_POSTGRES)
  bench_test(postgres)
  add_test(NAME bench_isolation COMMAND
    "${CMAKE_CURRENT_SOURCE_DIR}/isolation.sh" $<TARGET_FILE:bench>)
  set_tests_properties(bench_isolation PROPERTIES LABELS apps TIMEOUT 300
    SKIP_REGULAR_EXPRESSION SKIPPED)
endif()
