# Finds libpqxx and the libpq under it and defines Pqxx::pqxx.
include(FindPackageHandleStandardArgs)

find_path(PQXX_INCLUDE_DIR pqxx/pqxx)
find_library(PQXX_LIBRARY pqxx)
find_path(PQ_INCLUDE_DIR libpq-fe.h PATH_SUFFIXES postgresql)
find_library(PQ_LIBRARY pq)

if(PQXX_INCLUDE_DIR AND EXISTS "${PQXX_INCLUDE_DIR}/pqxx/version.hxx")
  file(STRINGS "${PQXX_INCLUDE_DIR}/pqxx/version.hxx" pqxx_major
    REGEX "define +PQXX_VERSION_MAJOR|version_major *[{=]")
  string(REGEX MATCH "[0-9]+" pqxx_major "${pqxx_major}")
  if(pqxx_major GREATER 7)
    message(FATAL_ERROR "libinbox needs libpqxx 6.4 or 7, and ${PQXX_INCLUDE_DIR} has "
      "version ${pqxx_major}. Install libpqxx 7, or configure with -DINBOX_POSTGRES=OFF.")
  endif()
endif()

# A static libpq needs further libraries, which vcpkg's wrapper of this package adds.
if(VCPKG_TOOLCHAIN)
  find_package(PostgreSQL QUIET)
  if(TARGET PostgreSQL::PostgreSQL)
    set(PQ_LIBRARY PostgreSQL::PostgreSQL)
  endif()
endif()

find_package_handle_standard_args(Pqxx
  REQUIRED_VARS PQXX_LIBRARY PQXX_INCLUDE_DIR PQ_LIBRARY PQ_INCLUDE_DIR)

if(Pqxx_FOUND AND NOT TARGET Pqxx::pqxx)
  add_library(Pqxx::pqxx UNKNOWN IMPORTED)
  set_target_properties(Pqxx::pqxx PROPERTIES
    IMPORTED_LOCATION "${PQXX_LIBRARY}"
    INTERFACE_INCLUDE_DIRECTORIES "${PQXX_INCLUDE_DIR};${PQ_INCLUDE_DIR}"
    INTERFACE_LINK_LIBRARIES "${PQ_LIBRARY}")
endif()
