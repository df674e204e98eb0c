# Finds nats.c and defines Nats::nats.
include(FindPackageHandleStandardArgs)

# vcpkg's library is static, and only its CMake package lists what it links to.
if(VCPKG_TOOLCHAIN)
  find_package(cnats CONFIG QUIET)
  if(TARGET cnats::nats_static)
    if(NOT TARGET Nats::nats)
      add_library(Nats::nats INTERFACE IMPORTED)
      target_link_libraries(Nats::nats INTERFACE cnats::nats_static)
    endif()
    set(Nats_FOUND TRUE)
    return()
  endif()
endif()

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
