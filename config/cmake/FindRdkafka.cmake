# Finds librdkafka and defines Rdkafka::rdkafka.
include("${CMAKE_CURRENT_LIST_DIR}/InboxFindLibrary.cmake")

inbox_find_library(Rdkafka PACKAGE RdKafka TARGETS RdKafka::rdkafka
  HEADER librdkafka/rdkafka.h LIBRARY rdkafka MODULE rdkafka)
inbox_provide_target(Rdkafka Rdkafka::rdkafka)
