# The preset "newest" names this compiler.
if(INBOX_LIBCXX_COMPILER)
  add_test(NAME libcxx_syntax COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/syntax.py"
    "${INBOX_LIBCXX_COMPILER}" "${PROJECT_BINARY_DIR}")
  set_tests_properties(libcxx_syntax PROPERTIES LABELS "compiles;long" TIMEOUT 1800 RUN_SERIAL ON)
endif()
