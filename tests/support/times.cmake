# ctest reads this before the list of tests. Tests start in the order of their
# elapsed time in tests/times.txt, longest first. If INBOX_TEST_TIMES names a
# file, each test also records its times there.
set(inbox_timed "${CMAKE_CURRENT_LIST_DIR}/timed")

file(STRINGS "${CMAKE_CURRENT_LIST_DIR}/../times.txt" lines REGEX "^[^#]")
foreach(line IN LISTS lines)
  string(REGEX MATCH "^([^ ]+) +([0-9]+)" ignored "${line}")
  set(inbox_seconds_${CMAKE_MATCH_1} ${CMAKE_MATCH_2})
endforeach()

function(add_test name)
  # Quoted one by one, because an argument can be empty or hold a list.
  set(command "")
  math(EXPR last "${ARGC} - 1")
  foreach(index RANGE 1 ${last})
    string(APPEND command " [==[${ARGV${index}}]==]")
  endforeach()
  if(DEFINED ENV{INBOX_TEST_TIMES})
    string(PREPEND command "[==[${inbox_timed}]==] ${name}")
  endif()
  cmake_language(EVAL CODE "_add_test(${name} ${command})")
  if(inbox_seconds_${name})
    set_tests_properties(${name} PROPERTIES COST ${inbox_seconds_${name}})
  endif()
endfunction()
