# Finds rabbitmq-c and defines Rabbitmq::rabbitmq.
include(FindPackageHandleStandardArgs)

# vcpkg's library is static, and only its CMake package lists what it links to.
if(VCPKG_TOOLCHAIN)
  find_package(rabbitmq-c CONFIG QUIET)
  if(TARGET rabbitmq::rabbitmq-static)
    if(NOT TARGET Rabbitmq::rabbitmq)
      add_library(Rabbitmq::rabbitmq INTERFACE IMPORTED)
      target_link_libraries(Rabbitmq::rabbitmq INTERFACE rabbitmq::rabbitmq-static)
    endif()
    set(Rabbitmq_FOUND TRUE)
    return()
  endif()
endif()

find_path(RABBITMQ_INCLUDE_DIR amqp.h)
find_library(RABBITMQ_LIBRARY rabbitmq)

find_package_handle_standard_args(Rabbitmq
  REQUIRED_VARS RABBITMQ_LIBRARY RABBITMQ_INCLUDE_DIR)

if(Rabbitmq_FOUND AND NOT TARGET Rabbitmq::rabbitmq)
  add_library(Rabbitmq::rabbitmq UNKNOWN IMPORTED)
  set_target_properties(Rabbitmq::rabbitmq PROPERTIES
    IMPORTED_LOCATION "${RABBITMQ_LIBRARY}"
    INTERFACE_INCLUDE_DIRECTORIES "${RABBITMQ_INCLUDE_DIR}")
endif()
