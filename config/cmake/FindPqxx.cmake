# Finds libpqxx and the libpq under it and defines Pqxx::pqxx.
include("${CMAKE_CURRENT_LIST_DIR}/InboxFindLibrary.cmake")

inbox_find_library(Pqxx PACKAGE libpqxx TARGETS libpqxx::pqxx
  HEADER pqxx/pqxx LIBRARY pqxx MODULE libpqxx)

# Older versions include <ciso646>, which libstdc++ answers with a warning in each
# source. The header declares nothing, so its include guard is set.
set(Pqxx_DEFINITIONS "")
if(Pqxx_VERSION VERSION_LESS 7.9)
  set(Pqxx_DEFINITIONS _GLIBCXX_CISO646)
endif()

# libinbox also calls libpq directly. Its package lists what a static one needs.
if(NOT PQ_LIBRARY)
  find_package(PostgreSQL QUIET)
endif()
if(Pqxx_LINK AND NOT PQ_LIBRARY AND TARGET PostgreSQL::PostgreSQL)
  list(APPEND Pqxx_LINK PostgreSQL::PostgreSQL)
  inbox_provide_target(Pqxx Pqxx::pqxx)
  return()
endif()

if(Pqxx_LINK)
  find_path(PQ_INCLUDE_DIR libpq-fe.h PATH_SUFFIXES postgresql)
  find_library(PQ_LIBRARY pq)
  list(APPEND Pqxx_LINK "${PQ_LIBRARY}")
  list(APPEND Pqxx_INCLUDES "${PQ_INCLUDE_DIR}")
endif()
inbox_provide_target(Pqxx Pqxx::pqxx PQ_LIBRARY PQ_INCLUDE_DIR)
