# The conformance suite of sinks and sources. It runs once for each transport.
inbox_program(transport_tests
  SOURCES
    $<TARGET_OBJECTS:inbox_test_main>
    conformance_test.cpp
    profiles.cpp
  LINK inbox::transports inbox::test_support CAF::core CAF::io)
target_sources(transport_tests PRIVATE webhook_log.cpp)
foreach(transport IN ITEMS rabbitmq kafka http)
  if(TARGET inbox_${transport})
    target_sources(transport_tests PRIVATE ${transport}_test.cpp)
    target_link_libraries(transport_tests PRIVATE inbox::${transport})
  endif()
endforeach()
target_precompile_headers(transport_tests REUSE_FROM inbox_test_main)
target_compile_definitions(transport_tests PRIVATE
  INBOX_BROKER_SCRIPTS="${PROJECT_SOURCE_DIR}/tests/support/brokers")

# A transport's entry also runs the suite transport_NAME, if there is one.
foreach(transport IN ITEMS redis nats rabbitmq kafka http)
  if(TARGET inbox_${transport})
    add_test(NAME transport_${transport}
      COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run" $<TARGET_FILE:transport_tests>
              ${transport})
    set_tests_properties(transport_${transport} PROPERTIES
      TIMEOUT 300 LABELS transports FAIL_REGULAR_EXPRESSION "suites:  0")
  endif()
endforeach()
