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
endfunction()

set(release "${CMAKE_CURRENT_BINARY_DIR}/a966f43b")
foreach(database IN ITEMS postgres mariadb sqlite)
  inbox_fault_run(fault_run_${database} ${database} 1 "")
  if(NOT INBOX_SANITIZE)
    inbox_fault_run(fault_run_long_${database} ${database} 1200 long)
    inbox_fault_run(fault_run_upgrade_${database} ${database} 120 long
      --release "${release}/bin")
    set_tests_properties(fault_run_upgrade_${database} PROPERTIES
      FIXTURES_REQUIRED fault_run_release)
  endif()
endforeach()

if(NOT INBOX_SANITIZE)
  add_test(NAME fault_run_release COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/build_release"
    a966f43b "${release}" "-DCAF_DIR=${CAF_DIR}"
    "-DCMAKE_CXX_COMPILER_LAUNCHER=${CMAKE_CXX_COMPILER_LAUNCHER}")
  set_tests_properties(fault_run_release PROPERTIES
    FIXTURES_SETUP fault_run_release TIMEOUT 3600 LABELS "faults;long" PROCESSORS 2)
endif()
