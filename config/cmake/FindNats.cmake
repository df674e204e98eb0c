# Finds nats.c and defines Nats::nats.
include("${CMAKE_CURRENT_LIST_DIR}/InboxFindLibrary.cmake")

# Debian's package stops CMake, because it names a library that is not installed.
inbox_find_library(Nats PACKAGE cnats TARGETS cnats::nats cnats::nats_static
  HEADER nats/nats.h LIBRARY nats MODULE libnats SKIP_SYSTEM_PACKAGE)
inbox_provide_target(Nats Nats::nats)
