# What each release offered still works with the installed package.
set(releases 1eba503 3c8a5c5 a966f43b c38fb624 0ae25de7 a76fbd40 e29676c8)
list(GET releases -1 newest)

inbox_suites(compat_aliases SOURCES aliases_test.cpp LINK inbox::actors
  LABELS compat)

# The releases' programs use every component. A sanitized build would repeat
# these tests without running any library code that the other suites do not.
find_program(INBOX_CLANG NAMES clang++-22 DOC "Lists the names that headers declare")
if(NOT (TARGET inboxctl AND INBOX_POSTGRES AND INBOX_MYSQL AND INBOX_SQLITE
        AND INBOX_NODES AND INBOX_MONITOR AND INBOX_CLANG) OR INBOX_SANITIZE)
  message(STATUS "inbox: without the compatibility tests, which need inboxctl, "
    "all databases, nodes, monitor, clang++-22 and a build without sanitizers")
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

# For programs/unchanged_demos.cmake.
set(demos "${PROJECT_SOURCE_DIR}/apps/demos")
set(today "set(today_folder [[${demos}]])\n")
foreach(folder IN ITEMS "${demos}" "${demos}/reference")
  get_directory_property(targets DIRECTORY "${folder}" BUILDSYSTEM_TARGETS)
  foreach(demo IN LISTS targets)
    get_target_property(sources ${demo} SOURCES)
    list(FILTER sources EXCLUDE REGEX TARGET_OBJECTS)
    string(APPEND today "set(sources_of_${demo} [[${sources}]])\n"
      "set(objects_of_${demo} [[$<TARGET_OBJECTS:${demo}>]])\n")
  endforeach()
endforeach()
file(GENERATE OUTPUT todays_demos.cmake CONTENT "${today}")

foreach(release IN LISTS releases)
  # This test reads the release's own headers, and the first needs CAF 0.17.
  if(release STREQUAL newest)
    inbox_compat_test(compat_${release}_api api ${release} --newest)
  elseif(CAF_VERSION VERSION_LESS 1 OR NOT release STREQUAL "1eba503")
    inbox_compat_test(compat_${release}_api api ${release})
  endif()
  inbox_compat_test(compat_${release}_command_line command_line ${release}
    --standard $<TARGET_FILE:compat_standard>)
  # Two tests, because the programs have short leases and must not run beside a
  # compiler.
  inbox_compat_test(compat_${release}_build build ${release}
    --work "${CMAKE_CURRENT_BINARY_DIR}/compat_${release}_programs"
    "--cmake=-DCMAKE_CXX_COMPILER_LAUNCHER=${CMAKE_CXX_COMPILER_LAUNCHER}"
    "--cmake=-DCAF_DIR=${CAF_DIR}"
    "--cmake=-DTODAY=$<$<STREQUAL:${release},${newest}>:${CMAKE_CURRENT_BINARY_DIR}/todays_demos.cmake>")
  set_tests_properties(compat_${release}_build PROPERTIES
    FIXTURES_SETUP compat_${release} TIMEOUT 1800)
  inbox_compat_test(compat_${release}_programs programs ${release})
  set_tests_properties(compat_${release}_programs PROPERTIES
    FIXTURES_REQUIRED compat_${release} TIMEOUT 1800)
  inbox_label(compiles compat_${release}_api compat_${release}_build)
  if(release STREQUAL newest)
    inbox_label(library_check compat_${release}_api)
  else()
    # The newest release passed these, so its own tests cover nearly the same.
    inbox_label(long compat_${release}_api compat_${release}_build compat_${release}_programs)
  endif()
  foreach(database IN ITEMS mysql postgres sqlite)
    inbox_compat_test(compat_${release}_stored_${database} stored ${release}
      --database ${database} --receipts $<TARGET_FILE:compat_receipts>
      --standard $<TARGET_FILE:compat_standard>)
  endforeach()
endforeach()
