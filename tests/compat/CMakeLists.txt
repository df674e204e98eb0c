# The installed package opens what each release stored, and runs the programs of
# the last one. .ci/run reads the last commit of this list.
set(releases 1eba503 3c8a5c5 a966f43b c38fb624 0ae25de7 a76fbd40 e29676c8)
list(GET releases -1 newest)

# The release's programs use every component. A sanitized build would repeat
# these tests without running any library code that the other suites do not.
if(NOT (TARGET inboxctl AND INBOX_POSTGRES AND INBOX_MYSQL AND INBOX_SQLITE
        AND INBOX_NODES AND INBOX_MONITOR AND INBOX_REDIS AND INBOX_NATS
        AND INBOX_RABBITMQ AND INBOX_KAFKA AND INBOX_HTTP) OR INBOX_SANITIZE)
  message(STATUS "inbox: without the compatibility tests, which need inboxctl, "
    "all components and a build without sanitizers")
  return()
endif()

inbox_program(compat_receipts SOURCES receipts.cpp
  LINK inbox::actors inbox::any inbox::mysql inbox::postgres inbox::sqlite)
inbox_program(compat_standard SOURCES standard.cpp
  LINK inbox::actors inbox::any inbox::monitor)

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

inbox_compat_test(compat_command_line command_line ${newest}
  --standard $<TARGET_FILE:compat_standard>)

# Two tests, because the programs have short leases and must not run beside a
# compiler.
inbox_compat_test(compat_build build ${newest}
  --work "${CMAKE_CURRENT_BINARY_DIR}/compat_programs"
  "--cmake=-DCMAKE_CXX_COMPILER_LAUNCHER=${CMAKE_CXX_COMPILER_LAUNCHER}"
  "--cmake=-DCAF_DIR=${CAF_DIR}"
  "--cmake=-DTODAY=${CMAKE_CURRENT_BINARY_DIR}/todays_demos.cmake")
set_tests_properties(compat_build PROPERTIES FIXTURES_SETUP compat_demos TIMEOUT 1800)
inbox_label(compiles compat_build)
inbox_compat_test(compat_programs programs ${newest})
set_tests_properties(compat_programs PROPERTIES FIXTURES_REQUIRED compat_demos)

foreach(release IN LISTS releases)
  foreach(database IN ITEMS mysql postgres sqlite)
    inbox_compat_test(compat_${release}_stored_${database} stored ${release}
      --database ${database} --receipts $<TARGET_FILE:compat_receipts>
      --standard $<TARGET_FILE:compat_standard>)
  endforeach()
endforeach()
