# Runs BENCH once with few rows on DATABASE and checks its JSON.
cmake_minimum_required(VERSION 4.4)

set(rows 200)
set(arguments --json --rows ${rows} --rounds 1)
if(DATABASE STREQUAL "postgres")
  if(NOT DEFINED ENV{INBOX_TEST_POSTGRES_URL})
    if(DEFINED ENV{CI})
      message(FATAL_ERROR "INBOX_TEST_POSTGRES_URL is not set")
    endif()
    message(STATUS "SKIPPED: INBOX_TEST_POSTGRES_URL is not set")
    return()
  endif()
  list(APPEND arguments --url "$ENV{INBOX_TEST_POSTGRES_URL}"
    --scenario postgres.lease.k100. --scenario postgres.row_lock.
    --scenario postgres.enqueue. --scenario postgres.latency.
    --scenario postgres.queues24. --scenario postgres.fifo24
    --scenario postgres.backlog. --scenario postgres.standard)
  set(scenarios 32)
else()
  list(APPEND arguments --scenario sqlite.)
  set(scenarios 11)
endif()

execute_process(COMMAND "${BENCH}" ${arguments}
  OUTPUT_VARIABLE json ERROR_VARIABLE told RESULT_VARIABLE code)
if(NOT code EQUAL 0)
  message(FATAL_ERROR "bench ended with ${code}:\n${told}\n${json}")
endif()

# A row of these takes a second.
if(DATABASE STREQUAL "postgres")
  execute_process(COMMAND "${BENCH}" --url "$ENV{INBOX_TEST_POSTGRES_URL}"
    --scenario postgres.idle. --rows 1 --rounds 1
    OUTPUT_QUIET COMMAND_ERROR_IS_FATAL ANY)
  execute_process(COMMAND "${BENCH}" --url "$ENV{INBOX_TEST_POSTGRES_URL}"
    --long-run 3 --load plain OUTPUT_VARIABLE csv COMMAND_ERROR_IS_FATAL ANY)
  if(NOT csv MATCHES "^seconds,.*\n[0-9]+,1,.*\n[0-9]+,0,[1-9]")
    message(FATAL_ERROR "no jobs ran after the snapshot:\n${csv}")
  endif()
endif()

# Ends the test unless the value below these keys is as expected.
function(must_be expected)
  string(JSON value ERROR_VARIABLE missing GET "${json}" ${ARGN})
  if(missing OR NOT value STREQUAL expected)
    message(FATAL_ERROR "${ARGN} is \"${value}\" and not ${expected}: "
      "${missing}\n${json}")
  endif()
endfunction()

# Ends the test unless there is a number above 0.
function(must_be_positive)
  string(JSON value ERROR_VARIABLE missing GET "${json}" ${ARGN})
  if(missing OR NOT value GREATER 0)
    message(FATAL_ERROR "${ARGN} is \"${value}\": ${missing}\n${json}")
  endif()
endfunction()

must_be_positive(machine cores)
string(JSON kind TYPE "${json}" databases ${DATABASE} server_version)
string(JSON found LENGTH "${json}" scenarios)
if(json MATCHES "sqlite\\.caf\\.") # only in builds with CAF's network module
  math(EXPR scenarios "${scenarios} + 2")
endif()
if(NOT found EQUAL scenarios)
  message(FATAL_ERROR "${found} scenarios and not ${scenarios}:\n${json}")
endif()
math(EXPR last "${scenarios} - 1")
foreach(s RANGE ${last})
  must_be(${rows} scenarios ${s} rows)
  must_be(inbox scenarios ${s} subjects 0 subject)
  string(JSON subjects LENGTH "${json}" scenarios ${s} subjects)
  if(subjects LESS 2)
    message(FATAL_ERROR "nothing to compare with:\n${json}")
  endif()
  math(EXPR last_subject "${subjects} - 1")
  foreach(i RANGE ${last_subject})
    set(subject scenarios ${s} subjects ${i})
    must_be(ON ${subject} exact)
    must_be(${rows} ${subject} runs 0 handled)
    must_be(0 ${subject} runs 0 repeated)
    must_be(0 ${subject} runs 0 left)
    must_be_positive(${subject} rows_per_second median)
    must_be_positive(${subject} inbox_ratio)
  endforeach()
endforeach()
