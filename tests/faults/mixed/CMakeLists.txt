# One workload of all features under random faults, judged by one checker.
add_subdirectory(workload)

# inbox_fault_run(NAME DATABASE SECONDS LABELS [ARGUMENT...])
function(inbox_fault_run name database seconds labels)
  add_test(NAME ${name} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run" ${database}
    --workload $<TARGET_FILE:fault_workload> --inboxctl $<TARGET_FILE:inboxctl>
    --work "${CMAKE_CURRENT_BINARY_DIR}/${name}" --seconds ${seconds} ${ARGN})
  math(EXPR timeout "${seconds} + 900")
  # Other tests could starve it until leases expire, which no fault explains.
  set_tests_properties(${name} PROPERTIES
    TIMEOUT ${timeout} LABELS "faults;${labels}" RUN_SERIAL ON)
  if(INBOX_SANITIZE)
    set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT FAULT_SLOWDOWN=2)
  endif()
endfunction()

set(databases postgres mariadb sqlite)
foreach(database IN LISTS databases)
  inbox_fault_run(fault_run_${database} ${database} 1 "")
endforeach()
if(INBOX_SANITIZE)
  return()
endif()

foreach(database IN LISTS databases)
  inbox_fault_run(fault_run_long_${database} ${database} 1200 long)
endforeach()

# The last release's programs run beside today's.
set(commit e29676c8)
set(release "${CMAKE_CURRENT_BINARY_DIR}/${commit}")
add_test(NAME fault_run_release
  COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/build_release" ${commit} "${release}"
  "-DCAF_DIR=${CAF_DIR}" "-DCMAKE_CXX_COMPILER_LAUNCHER=${CMAKE_CXX_COMPILER_LAUNCHER}")
set_tests_properties(fault_run_release PROPERTIES
  FIXTURES_SETUP fault_run_release TIMEOUT 3600 LABELS "compiles;faults;long" PROCESSORS 2)
foreach(database IN LISTS databases)
  set(name fault_run_upgrade_${database})
  inbox_fault_run(${name} ${database} 120 long --release "${release}/bin")
  set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED fault_run_release)
endforeach()
