# inbox_test_program(NAME SOURCES ... LINK ...)
# One program in CAF's test framework. NAME_SUITES has its suites afterwards.
#
# Suites are compiled in batches, each in a namespace of its own, because the
# framework names tests by line number. Their includes are read first, outside
# that namespace. A source is compiled alone if it has no suite, needs the global
# namespace for a specialization, or configures a header with a macro.
function(inbox_test_program name)
  cmake_parse_arguments(ARG "" "" "SOURCES;LINK" ${ARGN})
  inbox_program(${name} SOURCES $<TARGET_OBJECTS:inbox_test_main> ${ARG_SOURCES}
    LINK ${ARG_LINK} inbox::test_support inbox::actors CAF::core CAF::io)
  target_precompile_headers(${name} REUSE_FROM inbox_test_main)
  inbox_skip_unbatched()
  set(suites "")
  set(includes "")
  foreach(source IN LISTS ARG_SOURCES)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${source}")
    file(STRINGS "${source}" suite REGEX "^#define CAF_SUITE ")
    string(REPLACE "#define CAF_SUITE " "" suite "${suite}")
    list(APPEND suites ${suite})
    file(STRINGS "${source}" global REGEX "^(template <>|namespace inbox|#define INBOX_)")
    if(global OR NOT suite)
      set_property(SOURCE "${source}" PROPERTY SKIP_UNITY_BUILD_INCLUSION ON)
    else()
      inbox_append_includes(includes "${source}")
    endif()
  endforeach()
  list(REMOVE_DUPLICATES includes)
  list(JOIN includes "\n" includes)
  set(header "${CMAKE_CURRENT_BINARY_DIR}/${name}_includes.hpp")
  file(CONFIGURE OUTPUT "${header}" CONTENT "#pragma once\n${includes}\n")
  set_target_properties(${name} PROPERTIES
    UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 20 UNITY_BUILD_UNIQUE_ID INBOX_SUITE_SCOPE
    UNITY_BUILD_CODE_BEFORE_INCLUDE "#include \"${header}\"\nnamespace INBOX_SUITE_SCOPE {"
    UNITY_BUILD_CODE_AFTER_INCLUDE "}\n#undef CAF_SUITE")
  set(${name}_SUITES ${suites} PARENT_SCOPE)
endfunction()

# Appends the includes at the top of a source to a list, fit for use in any folder.
function(inbox_append_includes list source)
  cmake_path(ABSOLUTE_PATH source)
  cmake_path(GET source PARENT_PATH folder)
  file(STRINGS "${source}" lines REGEX "^(#include |namespace|using|CAF_TEST)")
  foreach(line IN LISTS lines)
    if(NOT line MATCHES "^#include")
      break()
    elseif(line MATCHES "\"(.+)\"")
      if(EXISTS "${folder}/${CMAKE_MATCH_1}")
        set(line "#include \"${folder}/${CMAKE_MATCH_1}\"")
      endif()
    endif()
    list(APPEND ${list} "${line}")
  endforeach()
  set(${list} "${${list}}" PARENT_SCOPE)
endfunction()

# inbox_suites(NAME SOURCES ... LINK ... [LABELS ...] [TIMEOUT n])
# A test program with one ctest entry for each CAF_SUITE that its sources name:
# an exception that leaves a test ends the program, and so only its own suite.
function(inbox_suites name)
  cmake_parse_arguments(ARG "" "TIMEOUT" "SOURCES;LINK;LABELS" ${ARGN})
  if(NOT ARG_TIMEOUT)
    set(ARG_TIMEOUT 300)
  endif()
  if(INBOX_SANITIZE)
    math(EXPR ARG_TIMEOUT "${ARG_TIMEOUT} * 3")
  endif()
  inbox_test_program(${name} SOURCES ${ARG_SOURCES} LINK ${ARG_LINK})
  set(suites ${${name}_SUITES})
  # A suite name that matches nothing would pass, hence the regular expression.
  foreach(suite IN LISTS suites)
    add_test(NAME ${suite} COMMAND ${name} -n -v 4 -r ${ARG_TIMEOUT} -s "^${suite}$")
    set_tests_properties(${suite} PROPERTIES
      TIMEOUT ${ARG_TIMEOUT} LABELS "${ARG_LABELS}"
      FAIL_REGULAR_EXPRESSION "suites:  0")
  endforeach()
  set(${name}_SUITES ${suites} PARENT_SCOPE)
endfunction()

# inbox_repeat_in_locale(PROGRAM SUITE...): runs these suites again in Turkish. That
# locale has a decimal comma, groups thousands, and does not lower "I" to "i".
function(inbox_repeat_in_locale program)
  foreach(suite IN LISTS ARGN)
    add_test(NAME ${suite}_in_locale COMMAND ${program} -n -v 4 -r 600 -s "^${suite}$")
    set_tests_properties(${suite}_in_locale PROPERTIES
      TIMEOUT 600 FIXTURES_REQUIRED locale FAIL_REGULAR_EXPRESSION "suites:  0"
      ENVIRONMENT "LOCPATH=${PROJECT_BINARY_DIR}/tests;INBOX_TEST_LOCALE=tr_TR.UTF-8")
  endforeach()
endfunction()

# inbox_label(LABEL TEST...): adds a label to those of these tests that the current
# directory has. tests/support/stages.py sorts the tests by their labels.
function(inbox_label label)
  foreach(test IN LISTS ARGN)
    if(TEST ${test})
      set_property(TEST ${test} APPEND PROPERTY LABELS ${label})
    endif()
  endforeach()
endfunction()
