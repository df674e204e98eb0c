# Installs this build and uses it from a project of its own.
if(NOT INBOX_ACTORS OR NOT INBOX_SQLITE)
  return()
endif()

# Instrumented libraries need instrumented users.
if(INBOX_SANITIZE)
  set(flags "${CMAKE_CXX_FLAGS} -fsanitize=${INBOX_SANITIZE}")
else()
  set(flags "${CMAKE_CXX_FLAGS}")
endif()

# One installation serves this test and those in tests/compat. It starts from an
# empty folder, so that no file of an earlier build remains.
add_test(NAME uninstall COMMAND "${CMAKE_COMMAND}" -E rm -rf "${INBOX_TEST_PREFIX}")
add_test(NAME install COMMAND "${CMAKE_COMMAND}" --install "${PROJECT_BINARY_DIR}"
  --prefix "${INBOX_TEST_PREFIX}" --config "$<CONFIG>")
set_tests_properties(uninstall install PROPERTIES
  FIXTURES_SETUP installed LABELS package TIMEOUT 120)
set_tests_properties(install PROPERTIES DEPENDS uninstall)

add_test(NAME package COMMAND "${CMAKE_COMMAND}"
  -D "PREFIX=${INBOX_TEST_PREFIX}"
  -D "USER_DIR=${CMAKE_CURRENT_SOURCE_DIR}/user"
  -D "WORK_DIR=${CMAKE_CURRENT_BINARY_DIR}/a user of inbox"
  -D "CONFIG=$<CONFIG>"
  -D "GENERATOR=${CMAKE_GENERATOR}"
  -D "COMPILER=${INBOX_USER_COMPILER}"
  -D "LAUNCHER=${CMAKE_CXX_COMPILER_LAUNCHER}"
  -D "FLAGS=${flags}"
  -D "CAF_DIR=${CAF_DIR}"
  -P "${CMAKE_CURRENT_SOURCE_DIR}/run.cmake")
set_tests_properties(package PROPERTIES
  FIXTURES_REQUIRED installed LABELS package TIMEOUT 300)

if(INBOX_POSTGRES AND NOT INBOX_SANITIZE)
  add_test(NAME tutorial_build COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/tutorial_build.sh"
    "${PROJECT_SOURCE_DIR}" "-DCMAKE_PREFIX_PATH=${INBOX_TEST_PREFIX}"
    "-DCMAKE_CXX_COMPILER=${INBOX_USER_COMPILER}" "-DCAF_DIR=${CAF_DIR}"
    "-DCMAKE_CXX_COMPILER_LAUNCHER=${CMAKE_CXX_COMPILER_LAUNCHER}")
  set_tests_properties(tutorial_build PROPERTIES
    FIXTURES_REQUIRED installed LABELS package TIMEOUT 300 SKIP_REGULAR_EXPRESSION SKIPPED)
endif()

if(TARGET inboxctl AND TARGET inbox::monitor)
  add_test(NAME link_only_what_serves
    COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/link_only_what_serves.sh"
    $<TARGET_FILE:00_first_job> $<TARGET_FILE:inboxctl>)
  set_tests_properties(link_only_what_serves PROPERTIES LABELS package TIMEOUT 120)
endif()

if(NOT INBOX_SANITIZE)
  add_test(NAME host_names COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/host_names.sh"
    "${INBOX_USER_COMPILER}" "${INBOX_TEST_PREFIX}")
  set_tests_properties(host_names PROPERTIES
    FIXTURES_REQUIRED installed LABELS package TIMEOUT 300)
endif()

add_test(NAME shared_libraries COMMAND "${CMAKE_COMMAND}" -S "${PROJECT_SOURCE_DIR}"
  -B "${CMAKE_CURRENT_BINARY_DIR}/shared" -G "${CMAKE_GENERATOR}"
  "-DCMAKE_CXX_COMPILER=${INBOX_USER_COMPILER}" -DBUILD_SHARED_LIBS=ON)
set_tests_properties(shared_libraries PROPERTIES
  LABELS package TIMEOUT 120 PASS_REGULAR_EXPRESSION "builds only static libraries")

add_test(NAME components COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/components.sh"
  "${PROJECT_SOURCE_DIR}" "-DCMAKE_CXX_COMPILER=${INBOX_USER_COMPILER}")
add_test(NAME install_script COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/install_script.sh"
  "${PROJECT_SOURCE_DIR}/config/packages/install")
set_tests_properties(components install_script PROPERTIES LABELS package TIMEOUT 300)

# These two compile for minutes, so only `tests/run --long` runs them.
if(NOT INBOX_SANITIZE)
  add_test(NAME fetch_content COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/fetch_content.sh"
    "${PROJECT_SOURCE_DIR}" "${CMAKE_CURRENT_BINARY_DIR}/fetching"
    "-DCMAKE_CXX_COMPILER=${INBOX_USER_COMPILER}"
    "-DCMAKE_CXX_COMPILER_LAUNCHER=${CMAKE_CXX_COMPILER_LAUNCHER}"
    "-DCMAKE_PREFIX_PATH=${CMAKE_PREFIX_PATH}")
  set_tests_properties(fetch_content PROPERTIES
    LABELS "package;long" TIMEOUT 1500 COST 1000)

  file(GLOB demos CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/apps/demos/*.cpp")
  add_test(NAME headers_alone COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/headers_alone.sh"
    "${INBOX_USER_COMPILER}" "${INBOX_TEST_PREFIX}" ${demos})
  set_tests_properties(headers_alone PROPERTIES
    FIXTURES_REQUIRED installed LABELS "package;long" TIMEOUT 3600 COST 1000)
endif()

# The Debian packages that cpack makes of this build, over Debian's CAF.
if(TARGET inboxctl AND NOT INBOX_SANITIZE AND NOT CAF_DIR)
  add_test(NAME debian_packages COMMAND
    "${CMAKE_CURRENT_SOURCE_DIR}/debian_packages.sh" "${PROJECT_BINARY_DIR}")
  set_tests_properties(debian_packages PROPERTIES LABELS package TIMEOUT 300)
endif()

inbox_label(library_check uninstall install)
inbox_label(compiles components debian_packages fetch_content headers_alone host_names package
  shared_libraries tutorial_build)
