# Which components are built. AUTO builds one when its library is there and
# leaves it out with a message when not; ON insists on it, OFF leaves it out.
set(INBOX_ACTORS AUTO CACHE STRING "The running system, over CAF")
set(INBOX_NODES AUTO CACHE STRING "Worker nodes, over CAF's io and openssl")
set(INBOX_MONITOR AUTO CACHE STRING "Figures over HTTP, by cpp-httplib")
set(INBOX_POSTGRES AUTO CACHE STRING "Postgres, over libpqxx")
set(INBOX_MYSQL AUTO CACHE STRING "MySQL and MariaDB, over mysql-connector-c++")
set(INBOX_SQLITE AUTO CACHE STRING "SQLite, over SQLiteCpp")
set(INBOX_REDIS AUTO CACHE STRING "Messages over Redis, by hiredis")
set(INBOX_NATS AUTO CACHE STRING "NATS JetStream, over nats.c")
set(INBOX_RABBITMQ AUTO CACHE STRING "RabbitMQ, over rabbitmq-c")
set(INBOX_KAFKA AUTO CACHE STRING "Kafka, over librdkafka")
set(INBOX_HTTP AUTO CACHE STRING "Webhooks and HTTP handlers, over libcurl")
set(INBOX_TOML AUTO CACHE STRING "The TOML reader and adoption, which inboxctl needs")
set(inbox_extras OFF)
if(PROJECT_IS_TOP_LEVEL)
  set(inbox_extras AUTO)
endif()
set(INBOX_APPS ${inbox_extras} CACHE STRING "inboxctl, the demos and the benchmarks")
set(INBOX_TESTS ${inbox_extras} CACHE STRING "The tests")
set_property(CACHE INBOX_ACTORS INBOX_NODES INBOX_MONITOR INBOX_POSTGRES
  INBOX_MYSQL INBOX_SQLITE INBOX_REDIS INBOX_NATS INBOX_RABBITMQ INBOX_KAFKA
  INBOX_HTTP INBOX_TOML INBOX_APPS INBOX_TESTS PROPERTY STRINGS AUTO ON OFF)

# inbox_require(OPTION SEVERITY NEED CONDITION...): unless the condition holds,
# turns an AUTO option off, and reports an ON option with that severity.
function(inbox_require option severity need)
  if(NOT ${option} OR (${ARGN}))
    return()
  endif()
  string(REPLACE INBOX_ "" component ${option})
  string(TOLOWER ${component} component)
  string(TOUPPER ${${option}} choice)
  if(choice STREQUAL "AUTO")
    message(STATUS "inbox: the component ${component} is left out, because it needs ${need}")
    set(${option} OFF PARENT_SCOPE)
  else()
    message(${severity} "inbox: the component ${component} needs ${need}. "
      "To build without it, configure with -D${option}=OFF.")
  endif()
endfunction()

# Finds a package that an option needs. An old version is only a warning for an
# ON option, since a distribution may have patched it.
macro(inbox_require_package option package minimum debian)
  # Conan prefers CMake packages, and some have the name of one of our modules.
  if(${option} AND EXISTS "${PROJECT_SOURCE_DIR}/config/cmake/Find${package}.cmake")
    find_package(${package} MODULE QUIET)
  elseif(${option})
    find_package(${package} QUIET)
  endif()
  inbox_require(${option} FATAL_ERROR
    "${package}, which was not found (on Debian, install ${debian})" ${package}_FOUND)
  string(REGEX MATCH "[0-9][0-9.]*" inbox_found_version
    "${${package}_VERSION} ${${package}_VERSION_STRING} ${minimum}")
  inbox_require(${option} WARNING
    "${package} ${minimum} or later, and ${inbox_found_version} was found"
    inbox_found_version VERSION_GREATER_EQUAL ${minimum})
  if(${option} AND ${package}_VERSION)
    list(APPEND inbox_versions "${package} ${${package}_VERSION}")
  endif()
endmacro()

# Finds the folder of a header-only library, by its CMake package first. The
# package's target is not linked, because its options would change the headers.
macro(inbox_require_headers option package header debian)
  string(TOUPPER ${package}_INCLUDE_DIR inbox_variable)
  if(${option} AND NOT ${inbox_variable})
    find_package(${package} CONFIG QUIET NO_SYSTEM_ENVIRONMENT_PATH)
    if(TARGET ${package}::${package})
      set(${inbox_variable}
        "$<TARGET_PROPERTY:${package}::${package},INTERFACE_INCLUDE_DIRECTORIES>")
    else()
      find_path(${inbox_variable} ${header})
    endif()
  endif()
  inbox_require(${option} FATAL_ERROR
    "${package}, which was not found (on Debian, install ${debian})" ${inbox_variable})
endmacro()

# Records what the users of a component need: a Debian package, and for
# pkg-config its modules, or -l where it has none.
function(inbox_note_needs component debian)
  string(TOUPPER INBOX_${component} option)
  if(${option})
    set_property(GLOBAL APPEND PROPERTY INBOX_DEBIAN_PACKAGES ${debian})
    set_property(GLOBAL APPEND PROPERTY INBOX_PKG_CONFIG_${component} ${ARGN})
  endif()
endfunction()

# Gives pkg-config's users the macros that a Find module has set on a target.
function(inbox_note_definitions component target)
  if(TARGET ${target})
    get_property(macros TARGET ${target} PROPERTY INTERFACE_COMPILE_DEFINITIONS)
    list(FILTER macros INCLUDE REGEX "^_GLIBCXX_")
    list(TRANSFORM macros PREPEND -D)
    inbox_note_needs(${component} "" ${macros})
  endif()
endfunction()

# CAF 1.x is installed in a place of its own, without a pkg-config file.
function(inbox_note_caf_folders)
  get_target_property(type CAF::core TYPE)
  if(CAF_DIR AND type MATCHES "STATIC|SHARED")
    get_target_property(headers CAF::core INTERFACE_INCLUDE_DIRECTORIES)
    list(TRANSFORM headers PREPEND -I)
    get_target_property(library CAF::core LOCATION_${CMAKE_BUILD_TYPE})
    cmake_path(GET library PARENT_PATH folder)
    inbox_note_needs(actors "" ${headers} "-L${folder}")
  endif()
endfunction()

macro(inbox_find_for_actors)
  inbox_require_package(INBOX_ACTORS CAF 0.17 libcaf-dev)
  inbox_require(INBOX_ACTORS FATAL_ERROR "CAF 0.17 or 1.x, and ${CAF_VERSION} was found"
    NOT CAF_VERSION MATCHES "^0[.]1[89]")
  if(INBOX_ACTORS)
    inbox_note_caf_folders()
  endif()
  inbox_note_needs(actors libcaf-dev -lcaf_core)
  inbox_note_definitions(actors CAF::core)
  foreach(option IN ITEMS INBOX_NODES INBOX_MONITOR INBOX_APPS INBOX_TESTS)
    inbox_require(${option} FATAL_ERROR "the component actors" INBOX_ACTORS)
  endforeach()

  inbox_require_package(INBOX_NODES OpenSSL 0 libssl-dev)
  inbox_require(INBOX_NODES FATAL_ERROR "a CAF with the module openssl" TARGET CAF::openssl)
  inbox_note_needs(nodes libssl-dev -lcaf_openssl -lcaf_io openssl)

  inbox_require_package(INBOX_MONITOR Httplib 0.11 libcpp-httplib-dev)
  inbox_note_needs(monitor libcpp-httplib-dev ${Httplib_PKG_CONFIG})
endmacro()

macro(inbox_find_for_databases)
  inbox_require_package(INBOX_POSTGRES Pqxx 6.4 libpqxx-dev)
  inbox_note_needs(postgres libpqxx-dev libpqxx libpq)
  inbox_note_definitions(postgres Pqxx::pqxx)

  inbox_require_package(INBOX_MYSQL MySQLConnector 1.1 libmysqlcppconn-dev)
  inbox_note_needs(mysql libmysqlcppconn-dev -lmysqlcppconn -ldl)

  inbox_require_package(INBOX_SQLITE SQLiteCpp 0 libsqlitecpp-dev)
  inbox_note_needs(sqlite libsqlitecpp-dev -lSQLiteCpp sqlite3)
  # Older versions use uint32_t without its header, which libstdc++ no longer brings.
  set(inbox_sqlite_option "")
  if(SQLiteCpp_VERSION VERSION_LESS 3.3.1)
    set(inbox_sqlite_option -includestdint.h)
    inbox_note_needs(sqlite "" ${inbox_sqlite_option})
  endif()
endmacro()

macro(inbox_find_for_transports)
  inbox_require_package(INBOX_REDIS Hiredis 0.14 libhiredis-dev)
  if(HIREDIS_HAS_TLS)
    inbox_note_needs(redis libssl-dev -lhiredis_ssl openssl)
  elseif(INBOX_REDIS)
    message(STATUS "inbox: hiredis_ssl or OpenSSL was not found, so rediss:// is refused")
  endif()
  inbox_note_needs(redis libhiredis-dev hiredis)

  inbox_require_package(INBOX_NATS Nats 3.4 libnats-dev)
  inbox_note_needs(nats libnats-dev libnats)

  inbox_require_package(INBOX_RABBITMQ Rabbitmq 0.11 librabbitmq-dev)
  inbox_note_needs(rabbitmq librabbitmq-dev librabbitmq)

  inbox_require_package(INBOX_KAFKA Rdkafka 1.9 librdkafka-dev)
  inbox_note_needs(kafka librdkafka-dev rdkafka)

  inbox_require_package(INBOX_HTTP CURL 7.85 libcurl4-openssl-dev)
  inbox_require_package(INBOX_HTTP OpenSSL 0 libssl-dev)
  inbox_note_needs(http libcurl4-openssl-dev libcurl libcrypto)
endmacro()

# Finds what the components need, and turns off what cannot be built.
macro(inbox_find_dependencies)
  find_package(Threads REQUIRED)
  find_package(nlohmann_json 3.11 REQUIRED)
  set(inbox_versions "nlohmann_json ${nlohmann_json_VERSION}")
  find_package(date REQUIRED)
  set_property(GLOBAL PROPERTY INBOX_DEBIAN_PACKAGES
    nlohmann-json3-dev libhowardhinnant-date-dev)
  set_property(GLOBAL PROPERTY INBOX_PKG_CONFIG_core nlohmann_json -ldate-tz)
  inbox_require_headers(INBOX_TOML tomlplusplus toml++/toml.h libtomlplusplus-dev)
  inbox_find_for_actors()
  inbox_find_for_databases()
  inbox_find_for_transports()
  inbox_require_headers(INBOX_APPS CLI11 CLI/CLI.hpp libcli11-dev)
  inbox_require(INBOX_TESTS FATAL_ERROR "the component toml" INBOX_TOML)
  list(REMOVE_DUPLICATES inbox_versions)
  list(JOIN inbox_versions ", " inbox_versions)
  message(STATUS "inbox: building with ${inbox_versions}")
endmacro()
