# The benchmarks in small: they run, report what they should, and lose nothing.
function(bench_test database)
  add_test(NAME bench_${database} COMMAND "${CMAKE_COMMAND}"
    -D "BENCH=$<TARGET_FILE:bench>" -D DATABASE=${database}
    -P "${CMAKE_CURRENT_SOURCE_DIR}/run.cmake" ${ARGN})
  set_tests_properties(bench_${database} PROPERTIES LABELS "apps;long" TIMEOUT 300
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
  set_tests_properties(bench_isolation PROPERTIES LABELS "apps;long" TIMEOUT 300
    SKIP_REGULAR_EXPRESSION SKIPPED)
endif()

# load_test(PROGRAM ARGUMENT...): one load of the script compare, on SQLite.
function(load_test program)
  add_test(NAME ${program} COMMAND sh -c "rm -f ${program}.db* && exec \"$@\"" sh
    $<TARGET_FILE:${program}> sqlite:${program}.db ${ARGN} --warm-up 0 --seconds 10)
  set_tests_properties(${program} PROPERTIES LABELS "apps;long" TIMEOUT 300)
endfunction()

if(TARGET bench_jobs)
  load_test(bench_actors --actors 20 --in-flight 2)
  load_test(bench_delay child --gap 100)
  load_test(bench_jobs batches)
endif()
