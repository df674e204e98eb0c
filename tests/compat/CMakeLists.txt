# What each release offered still works with the installed package.
set(releases 1eba503 3c8a5c5 a966f43b c38fb624 0ae25de7 a76fbd40)
list(GET releases -1 newest)

inbox_suites(compat_aliases SOURCES aliases_test.cpp LINK inbox::actors
  LABELS compat)

# The releases' programs use every component. A sanitized build would repeat
# these tests without running any library code that the other suites do not.
find_program(INBOX_CLANG NAMES clang++-19 DOC "Lists the names that headers declare")
if(NOT (TARGET inboxctl AND INBOX_POSTGRES AND INBOX_MYSQL AND INBOX_SQLITE
        AND INBOX_NODES AND INBOX_MONITOR AND INBOX_CLANG) OR INBOX_SANITIZE)
  message(STATUS "inbox: without the compatibility tests, which need inboxctl, "
    "all databases, nodes, monitor, clang++-19 and a build without sanitizers")
  return()
endif()

inbox_program(compat_receipts SOURCES receipts.cpp
  LINK inbox::actors inbox::any inbox::mysql inbox::postgres inbox::sqlite)
inbox_program(compat_standard SOURCES standard.cpp
  LINK inbox::actors inbox::any inbox::monitor)

if(NOT (INBOX_REDIS AND INBOX_NATS AND INBOX_RABBITMQ AND INBOX_KAFKA AND INBOX_HTTP))
  message(STATUS "inbox: without the compatibility tests of a966f43b and later, "
    "which need all transports")
  list(SUBLIST releases 0 2 releases)
endif()

# inbox_compat_test(NAME PART RELEASE [ARGUMENT...])
function(inbox_compat_test name part release)
  add_test(NAME ${name} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run" ${part} ${release}
    --prefix "${INBOX_TEST_PREFIX}" --work "${CMAKE_CURRENT_BINARY_DIR}/${name}"
    --compiler "${INBOX_USER_COMPILER}" ${ARGN})
  set_tests_properties(${name} PROPERTIES
    FIXTURES_REQUIRED installed LABELS compat TIMEOUT 600)
endfunction()

foreach(release IN LISTS releases)
  # This test reads the release's own headers, and the first needs CAF 0.17.
  if(release STREQUAL newest)
    inbox_compat_test(compat_${release}_api api ${release} --newest)
  elseif(CAF_VERSION VERSION_LESS 1 OR NOT release STREQUAL "1eba503")
    inbox_compat_test(compat_${release}_api api ${release})
  endif()
  inbox_compat_test(compat_${release}_command_line command_line ${release}
    --standard $<TARGET_FILE:compat_standard>)
  inbox_compat_test(compat_${release}_programs programs ${release}
    "--cmake=-DCMAKE_CXX_COMPILER_LAUNCHER=${CMAKE_CXX_COMPILER_LAUNCHER}"
    "--cmake=-DCAF_DIR=${CAF_DIR}")
  set_tests_properties(compat_${release}_programs PROPERTIES TIMEOUT 1800)
  if(NOT release STREQUAL newest)
    # The newest release passed these, so its own tests cover nearly the same.
    foreach(test IN ITEMS compat_${release}_api compat_${release}_programs)
      if(TEST ${test})
        set_property(TEST ${test} APPEND PROPERTY LABELS long)
      endif()
    endforeach()
  endif()
  inbox_long_tests(200 compat_${release}_programs)
  inbox_long_tests(50 compat_${release}_api compat_${release}_command_line)
  foreach(database IN ITEMS mysql postgres sqlite)
    inbox_compat_test(compat_${release}_stored_${database} stored ${release}
      --database ${database} --receipts $<TARGET_FILE:compat_receipts>
      --standard $<TARGET_FILE:compat_standard>)
  endforeach()
endforeach()
