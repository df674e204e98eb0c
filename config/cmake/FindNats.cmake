# Finds nats.c and defines Nats::nats.
include(FindPackageHandleStandardArgs)

find_path(NATS_INCLUDE_DIR nats/nats.h)
find_library(NATS_LIBRARY nats)

find_package_handle_standard_args(Nats
  REQUIRED_VARS NATS_LIBRARY NATS_INCLUDE_DIR)

if(Nats_FOUND AND NOT TARGET Nats::nats)
  add_library(Nats::nats UNKNOWN IMPORTED)
  set_target_properties(Nats::nats PROPERTIES
    IMPORTED_LOCATION "${NATS_LIBRARY}"
    INTERFACE_INCLUDE_DIRECTORIES "${NATS_INCLUDE_DIR}")
endif()
