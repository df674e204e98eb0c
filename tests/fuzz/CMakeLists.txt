# The fuzz targets as property tests. The script `run` runs them under
# libFuzzer, with the libraries of this build.
if(TARGET inboxctl AND INBOX_POSTGRES AND INBOX_MYSQL AND INBOX_SQLITE
   AND TARGET inbox::nodes AND INBOX_REDIS AND INBOX_NATS AND INBOX_RABBITMQ
   AND INBOX_KAFKA AND INBOX_HTTP)
  inbox_suites(property_tests
    SOURCES
      broker_targets.cpp
      input_targets.cpp
      node_targets.cpp
      program_targets.cpp
      properties_test.cpp
      table_targets.cpp
      time_targets.cpp
      url_targets.cpp
    LINK inboxctl_parts inbox::nodes inbox::redis inbox::nats inbox::rabbitmq
      inbox::kafka inbox::http Nats::nats Rabbitmq::rabbitmq Rdkafka::rdkafka
    LABELS unit)
endif()
