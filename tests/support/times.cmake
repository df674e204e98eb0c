# ctest reads this before the list of tests. Tests start in the order of their
# elapsed time in tests/times.txt, longest first. If INBOX_TEST_TIMES names a
# file, each test also records its times there.
#
# If INBOX_TEST_SLOWDOWN is set, ctest has eight slots for each core, and a test
# takes slots by its share of CPU time. So more tests run while they wait. The value
# is this machine's CPU time, in percent of that in times.txt.
set(inbox_timed "${CMAKE_CURRENT_LIST_DIR}/timed")

file(STRINGS "${CMAKE_CURRENT_LIST_DIR}/../times.txt" lines REGEX "^[^#]")
foreach(line IN LISTS lines)
  string(REGEX MATCH "^([^ ]+) +([0-9]+) +([0-9]+)\\.([0-9])" ignored "${line}")
  set(inbox_seconds_${CMAKE_MATCH_1} ${CMAKE_MATCH_2})
  math(EXPR inbox_tenths_${CMAKE_MATCH_1} "${CMAKE_MATCH_3} * 10 + ${CMAKE_MATCH_4}")
endforeach()

# A test takes a quarter of a core, which bounds the connections to the shared
# servers, or up to a half. Those servers work half as much again as the test.
function(inbox_weigh name slowdown)
  set(slots 4)
  if(inbox_seconds_${name})
    math(EXPR percent
      "${inbox_tenths_${name}} * ${slowdown} * 3 / (20 * ${inbox_seconds_${name}})")
    if(percent LESS 20)
      set(slots 2)
    elseif(percent LESS 33)
      set(slots 3)
    endif()
  endif()
  set_tests_properties(${name} PROPERTIES PROCESSORS ${slots})
endfunction()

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
  if(DEFINED ENV{INBOX_TEST_SLOWDOWN})
    inbox_weigh(${name} $ENV{INBOX_TEST_SLOWDOWN})
  endif()
  if(inbox_seconds_${name})
    set_tests_properties(${name} PROPERTIES COST ${inbox_seconds_${name}})
  endif()
endfunction()
