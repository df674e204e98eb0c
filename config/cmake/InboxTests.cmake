# inbox_suites(NAME SOURCES ... LINK ... [LABELS ...] [TIMEOUT n])
# One program in CAF's test framework, one ctest entry for each CAF_SUITE that
# its sources name: an exception that leaves a test ends the program, and so
# only its own suite. NAME_SUITES has their names afterwards.
function(inbox_suites name)
  cmake_parse_arguments(ARG "" "TIMEOUT" "SOURCES;LINK;LABELS" ${ARGN})
  if(NOT ARG_TIMEOUT)
    set(ARG_TIMEOUT 300)
  endif()
  inbox_program(${name} SOURCES
    $<TARGET_OBJECTS:inbox_test_main> ${ARG_SOURCES}
    LINK ${ARG_LINK} inbox::test_support CAF::core CAF::io)
  target_precompile_headers(${name} REUSE_FROM inbox_test_main)
  set(suites "")
  foreach(source IN LISTS ARG_SOURCES)
    file(STRINGS "${source}" line REGEX "^#define CAF_SUITE ")
    string(REPLACE "#define CAF_SUITE " "" suite "${line}")
    list(APPEND suites ${suite})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${source}")
  endforeach()
  # A suite name that matches nothing would pass, hence the regular expression.
  foreach(suite IN LISTS suites)
    add_test(NAME ${suite} COMMAND ${name} -n -v 4 -r ${ARG_TIMEOUT} -s "^${suite}$")
    set_tests_properties(${suite} PROPERTIES
      TIMEOUT ${ARG_TIMEOUT} LABELS "${ARG_LABELS}"
      FAIL_REGULAR_EXPRESSION "suites:  0")
  endforeach()
  set(${name}_SUITES ${suites} PARENT_SCOPE)
endfunction()

# inbox_long_tests(SECONDS TEST...): starts these tests of the current directory
# early, if they exist. A new build folder has no timings for ctest to sort by.
function(inbox_long_tests seconds)
  foreach(test IN LISTS ARGN)
    if(TEST ${test})
      set_tests_properties(${test} PROPERTIES COST ${seconds})
    endif()
  endforeach()
endfunction()
