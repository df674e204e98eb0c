# Runs the conformance suite and inboxctl against Redis over TLS. If the system's
# hiredis has no TLS, as in Debian 12, the component is compiled again with
# the one from fetch_hiredis, and both programs are linked again with that.
set(suffix "")
if(NOT HIREDIS_HAS_TLS)
  set(hiredis "$ENV{HOME}/.cache/inbox-test/hiredis-trixie")
  set(library "${hiredis}/lib/${CMAKE_LIBRARY_ARCHITECTURE}/libhiredis")
  if(NOT EXISTS "${library}_ssl.so")
    set(why "the tests of Redis over TLS need hiredis_ssl: run tests/transports/fetch_hiredis")
    message(STATUS "inbox: ${why}")
    if(DEFINED ENV{CI})
      add_test(NAME transport_rediss COMMAND sh -c "echo '${why}'; exit 1")
    endif()
    return()
  endif()

  find_package(OpenSSL REQUIRED)
  get_target_property(redis_sources inbox_redis SOURCES)
  list(TRANSFORM redis_sources PREPEND "${PROJECT_SOURCE_DIR}/dialects/")
  add_library(redis_tls OBJECT ${redis_sources})
  inbox_in_batches(redis_tls)
  target_compile_definitions(redis_tls PRIVATE INBOX_HIREDIS_HAS_TLS)
  target_include_directories(redis_tls SYSTEM PRIVATE "${hiredis}/include")
  target_link_libraries(redis_tls PRIVATE inbox::memory inbox::warnings
    "${library}_ssl.so" "${library}.so" OpenSSL::SSL)

  # The linker prefers these objects to the archive of inbox::redis.
  set(suffix _tls)
  foreach(program IN ITEMS transport_tests inboxctl)
    get_target_property(links ${program} LINK_LIBRARIES)
    inbox_program(${program}_tls SOURCES $<TARGET_OBJECTS:${program}>
      LINK redis_tls "${library}.so" ${links})
  endforeach()
  target_sources(transport_tests_tls PRIVATE $<TARGET_OBJECTS:inbox_test_main>)
endif()

add_test(NAME transport_rediss COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run"
  $<TARGET_FILE:transport_tests${suffix}> rediss)
set_tests_properties(transport_rediss PROPERTIES
  TIMEOUT 600 LABELS transports FAIL_REGULAR_EXPRESSION "suites:  0"
  ENVIRONMENT INBOXCTL=$<TARGET_FILE:inboxctl${suffix}>)
