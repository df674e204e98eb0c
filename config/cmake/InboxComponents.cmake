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
set_property(CACHE INBOX_ACTORS INBOX_NODES INBOX_MONITOR INBOX_POSTGRES
  INBOX_MYSQL INBOX_SQLITE INBOX_REDIS INBOX_NATS INBOX_RABBITMQ INBOX_KAFKA
  INBOX_HTTP PROPERTY STRINGS AUTO ON OFF)
option(INBOX_TOML "The TOML reader and adoption, which inboxctl needs" ON)

# Settles one of the options above: ON or OFF afterwards. Behind Debian's package
# stands what a user of pkg-config needs: its modules, or -l where it has none.
macro(inbox_settle_component option component library debian)
  if(${option})
    find_package(${library} QUIET)
    if(${library}_FOUND)
      set(${option} ON)
      set_property(GLOBAL APPEND PROPERTY INBOX_DEBIAN_PACKAGES ${debian})
      set_property(GLOBAL PROPERTY INBOX_PKG_CONFIG_${component} ${ARGN})
    elseif("${${option}}" STREQUAL "AUTO")
      message(STATUS "inbox: ${library} was not found, so the component "
        "${component} is left out (on Debian, install ${debian})")
      set(${option} OFF)
    else()
      message(FATAL_ERROR "inbox: the component ${component} needs "
        "${library}, which was not found. Install it (on Debian, ${debian}) "
        "or leave the component out with -D${option}=OFF.")
    endif()
  endif()
endmacro()

# Finds what the components need, and turns off what cannot be built.
macro(inbox_find_dependencies)
  find_package(Threads REQUIRED)
  find_package(nlohmann_json 3.11 REQUIRED)
  find_package(tl-expected REQUIRED)
  find_package(date REQUIRED)
  set_property(GLOBAL PROPERTY INBOX_DEBIAN_PACKAGES
    nlohmann-json3-dev libexpected-dev libhowardhinnant-date-dev)
  set_property(GLOBAL PROPERTY INBOX_PKG_CONFIG_core nlohmann_json -ldate-tz)
  if(INBOX_TOML)
    # Header-only, so that no user of an installed inbox needs it.
    find_path(TOMLPLUSPLUS_INCLUDE_DIR toml++/toml.h REQUIRED)
    mark_as_advanced(TOMLPLUSPLUS_INCLUDE_DIR)
  elseif(INBOX_TESTS)
    message(STATUS "inbox: without INBOX_TOML there are no tests")
    set(INBOX_TESTS OFF)
  endif()
  inbox_settle_component(INBOX_ACTORS actors CAF libcaf-dev -lcaf_core)
  if(CAF_DIR) # a CAF 1.x, at a place of its own
    get_target_property(caf_headers CAF::core INTERFACE_INCLUDE_DIRECTORIES)
    set_property(GLOBAL PROPERTY INBOX_PKG_CONFIG_actors
      "-I${caf_headers}" "-L${CAF_DIR}/../.." -lcaf_core)
  endif()
  inbox_settle_component(INBOX_NODES nodes OpenSSL libssl-dev
    -lcaf_io -lcaf_openssl openssl)
  if(INBOX_NODES AND NOT TARGET CAF::openssl)
    message(STATUS "inbox: the component nodes is left out, since CAF was "
      "built without its module openssl")
    set(INBOX_NODES OFF)
  endif()
  inbox_settle_component(INBOX_MONITOR monitor Httplib libcpp-httplib-dev
    cpp-httplib openssl)
  inbox_settle_component(INBOX_POSTGRES postgres Pqxx libpqxx-dev libpqxx libpq)
  inbox_settle_component(INBOX_MYSQL mysql MySQLConnector libmysqlcppconn-dev
    -lmysqlcppconn)
  inbox_settle_component(INBOX_SQLITE sqlite SQLiteCpp libsqlitecpp-dev
    -lSQLiteCpp sqlite3)
  inbox_settle_component(INBOX_REDIS redis Hiredis libhiredis-dev hiredis)
  if(INBOX_REDIS AND HIREDIS_HAS_TLS)
    set_property(GLOBAL APPEND PROPERTY INBOX_PKG_CONFIG_redis -lhiredis_ssl openssl)
    set_property(GLOBAL APPEND PROPERTY INBOX_DEBIAN_PACKAGES libssl-dev)
  elseif(INBOX_REDIS)
    message(STATUS "inbox: hiredis_ssl or OpenSSL was not found, so rediss:// is refused")
  endif()
  inbox_settle_component(INBOX_NATS nats Nats libnats-dev libnats)
  inbox_settle_component(INBOX_RABBITMQ rabbitmq Rabbitmq librabbitmq-dev
    librabbitmq)
  inbox_settle_component(INBOX_KAFKA kafka Rdkafka librdkafka-dev rdkafka)
  inbox_settle_component(INBOX_HTTP http CURL libcurl4-openssl-dev libcurl
    libcrypto)
  if(NOT INBOX_ACTORS AND (INBOX_APPS OR INBOX_TESTS))
    message(STATUS "inbox: without CAF there are no programs and no tests")
    set(INBOX_APPS OFF)
    set(INBOX_TESTS OFF)
  endif()
endmacro()
