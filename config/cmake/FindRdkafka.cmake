# Finds librdkafka and defines Rdkafka::rdkafka.
include(FindPackageHandleStandardArgs)

# vcpkg's library is static, and only its CMake package lists what it links to.
if(VCPKG_TOOLCHAIN)
  find_package(RdKafka CONFIG QUIET)
  if(TARGET RdKafka::rdkafka)
    if(NOT TARGET Rdkafka::rdkafka)
      add_library(Rdkafka::rdkafka INTERFACE IMPORTED)
      target_link_libraries(Rdkafka::rdkafka INTERFACE RdKafka::rdkafka)
    endif()
    set(Rdkafka_FOUND TRUE)
    return()
  endif()
endif()

find_path(RDKAFKA_INCLUDE_DIR librdkafka/rdkafka.h)
find_library(RDKAFKA_LIBRARY rdkafka)

find_package_handle_standard_args(Rdkafka
  REQUIRED_VARS RDKAFKA_LIBRARY RDKAFKA_INCLUDE_DIR)

if(Rdkafka_FOUND AND NOT TARGET Rdkafka::rdkafka)
  add_library(Rdkafka::rdkafka UNKNOWN IMPORTED)
  set_target_properties(Rdkafka::rdkafka PROPERTIES
    IMPORTED_LOCATION "${RDKAFKA_LIBRARY}"
    INTERFACE_INCLUDE_DIRECTORIES "${RDKAFKA_INCLUDE_DIR}")
endif()
