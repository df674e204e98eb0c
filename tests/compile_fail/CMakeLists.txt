# Each file says before each case how the compiler refuses it: with that one
# line and nothing else. One file breaks no rule and is accepted.
foreach(file IN ITEMS
    accepted
    actors
    columns
    dropped_errors
    durable
    forms
    handlers
    inserts
    lock_keys
    members
    custom_events
    roles
    table_names
    types
    words)
  add_test(NAME compile_fail_${file} COMMAND "${CMAKE_COMMAND}"
    "-Dlauncher=${CMAKE_CXX_COMPILER_LAUNCHER}" "-Dcompiler=${INBOX_USER_COMPILER}"
    "-Dincludes=$<TARGET_PROPERTY:inbox_actors,INCLUDE_DIRECTORIES>"
    "-Dfile=${CMAKE_CURRENT_SOURCE_DIR}/${file}.cpp"
    -P "${CMAKE_CURRENT_SOURCE_DIR}/compile.cmake")
  set_tests_properties(compile_fail_${file} PROPERTIES
    TIMEOUT 120 LABELS "unit;compile_fail;compiles")
endforeach()
