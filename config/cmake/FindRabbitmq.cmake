# Finds rabbitmq-c and defines Rabbitmq::rabbitmq.
include("${CMAKE_CURRENT_LIST_DIR}/InboxFindLibrary.cmake")

# Debian 12's package links files of OpenSSL that may not be installed.
inbox_find_library(Rabbitmq
  PACKAGE rabbitmq-c TARGETS rabbitmq::rabbitmq rabbitmq::rabbitmq-static
  HEADER rabbitmq-c/amqp.h amqp.h LIBRARY rabbitmq MODULE librabbitmq SKIP_SYSTEM_PACKAGE)
if(TARGET "${Rabbitmq_LINK}" AND Rabbitmq_VERSION VERSION_LESS 0.12)
  # That package does not say where its headers are.
  find_path(RABBITMQ_INCLUDE_DIR amqp.h)
  set(Rabbitmq_INCLUDES "${RABBITMQ_INCLUDE_DIR}")
endif()
inbox_provide_target(Rabbitmq Rabbitmq::rabbitmq)
