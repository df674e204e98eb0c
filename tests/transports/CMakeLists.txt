# The conformance suite of sinks and sources. It runs once for each transport.
set(sources broker_url_test.cpp conformance_test.cpp nats_test.cpp redis_test.cpp
  profiles.cpp webhook_log.cpp)
set(libraries inbox::transports)
foreach(transport IN ITEMS rabbitmq kafka http)
  if(TARGET inbox_${transport})
    list(APPEND sources ${transport}_test.cpp)
    list(APPEND libraries inbox::${transport})
  endif()
endforeach()
if(TARGET inbox_redis)
  list(APPEND sources rediss_test.cpp)
  list(APPEND libraries inbox::redis)
endif()
inbox_test_program(transport_tests SOURCES ${sources} LINK ${libraries})
target_compile_definitions(transport_tests PRIVATE
  INBOX_BROKER_SCRIPTS="${PROJECT_SOURCE_DIR}/tests/support/brokers")

add_test(NAME broker_url COMMAND transport_tests -n -v 4 -s "^broker_url$")
set_tests_properties(broker_url PROPERTIES
  LABELS unit FAIL_REGULAR_EXPRESSION "suites:  0")

# A transport's entry also runs the suite transport_NAME, if there is one.
foreach(transport IN ITEMS redis nats rabbitmq kafka http)
  if(TARGET inbox_${transport})
    add_test(NAME transport_${transport}
      COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run" $<TARGET_FILE:transport_tests>
              ${transport})
    set_tests_properties(transport_${transport} PROPERTIES
      TIMEOUT 600 LABELS transports FAIL_REGULAR_EXPRESSION "suites:  0")
  endif()
endforeach()

if(TARGET inbox_redis AND TARGET inboxctl AND INBOX_SQLITE)
  include(redis_tls.cmake)
endif()

if(TARGET inbox_rabbitmq AND NOT INBOX_SANITIZE)
  add_test(NAME transport_rabbitmq_4
    COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/rabbitmq_4.sh" $<TARGET_FILE:transport_tests>)
  set_tests_properties(transport_rabbitmq_4 PROPERTIES TIMEOUT 1200
    LABELS "transports;long" SKIP_RETURN_CODE 77 FAIL_REGULAR_EXPRESSION "suites:  0")
endif()

if(TARGET custom_sink)
  add_test(NAME custom_sink COMMAND custom_sink custom_sink.txt)
  set_tests_properties(custom_sink PROPERTIES LABELS apps
    PASS_REGULAR_EXPRESSION "^confirmed\nthe payload has a line break\n$")
endif()
