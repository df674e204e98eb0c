include(InboxTests)

# Most users have g++, so it can compile their programs while the faster clang
# compiles the tests.
set(INBOX_USER_COMPILER "${CMAKE_CXX_COMPILER}" CACHE STRING
  "The compiler of the tests that use the library as another project does")
# A test's CMAKE_PREFIX_PATH could give a bare name another meaning.
find_program(user_compiler "${INBOX_USER_COMPILER}" NO_CMAKE_PATH NO_CACHE REQUIRED)
set(INBOX_USER_COMPILER "${user_compiler}")

add_library(inbox_test_support INTERFACE)
add_library(inbox::test_support ALIAS inbox_test_support)
target_include_directories(inbox_test_support INTERFACE
  "${CMAKE_CURRENT_SOURCE_DIR}/support")

# The framework's main, once for all programs.
add_library(inbox_test_main OBJECT support/main.cpp)
target_link_libraries(inbox_test_main
  PRIVATE inbox::test_support inbox::actors CAF::core CAF::io inbox::warnings)
target_precompile_headers(inbox_test_main PRIVATE <inbox/test/precompiled.hpp>)
if(INBOX_SANITIZE AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # As for the programs; here it is the framework's regular expressions.
  target_compile_options(inbox_test_main PRIVATE -Wno-maybe-uninitialized)
endif()

# These run actors by CAF's own test coordinator, which a shared library of
# CAF 1.x keeps to itself.
get_target_property(INBOX_CAF_IS CAF::core TYPE)
set(INBOX_VIRTUAL_TIME ON)
if(INBOX_CAF_IS STREQUAL "SHARED_LIBRARY")
  set(INBOX_VIRTUAL_TIME OFF)
  message(STATUS "inbox: without the tests under virtual time, for which CAF 1.x has to be static")
endif()

if(INBOX_ACTORS AND INBOX_POSTGRES AND INBOX_SQLITE)
  add_subdirectory(support)
endif()

# For inbox_repeat_in_locale. The package "locales" has the definition.
add_test(NAME locale_build
  COMMAND localedef -i tr_TR -f UTF-8 "${CMAKE_CURRENT_BINARY_DIR}/tr_TR.UTF-8")
set_tests_properties(locale_build PROPERTIES FIXTURES_SETUP locale LABELS compiles)

# Where tests/package installs this build.
set(INBOX_TEST_PREFIX "${CMAKE_CURRENT_BINARY_DIR}/an installed inbox")

foreach(folder IN ITEMS unit simulation conformance features model costs faults apps apps/bench demos checks
                        compile_fail package compat fuzz transports servers writes
                        manual newest)
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt")
    add_subdirectory(${folder})
  endif()
endforeach()

inbox_reuse_headers(compat_receipts compat_standard fault_front fault_workload
  history_workflows inbox_scripted inbox_simulation inbox_stand kill_victim model_driver
  shared_writes units_workload)
