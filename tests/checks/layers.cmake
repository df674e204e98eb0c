# A folder is a layer. Fails on an include that the table at the end
# does not allow: which of our segments and which foreign headers a folder may
# use. Run with -DSOURCE=<root of the sources>.

cmake_minimum_required(VERSION 3.25)

set(std_header "^[a-z_0-9]+$")
set(core_foreign "${std_header}|^nlohmann/json|^tl/expected|^boost/pfr")
set(core_libraries "${core_foreign}|^toml\\+\\+/|^date/p?tz\\.h$")
set(posix "^(sys|linux|netinet|arpa)/|^(unistd|fcntl|poll|pthread|signal|spawn|time|errno|dlfcn|netdb|stdlib)\\.h$")

# layer(folder; our segments beside the layer's own; foreign headers)
set(failures "")
function(layer folder ours foreign)
  file(GLOB_RECURSE files "${SOURCE}/${folder}/*.hpp" "${SOURCE}/${folder}/*.cpp")
  if(NOT files AND NOT ARGN STREQUAL "optional")
    message(FATAL_ERROR "${folder} has no sources; does the layer still exist?")
  endif()
  foreach(file IN LISTS files)
    file(STRINGS "${file}" lines REGEX "^[ \t]*#[ \t]*include")
    if(NOT file MATCHES "/settings" AND lines MATCHES "toml")
      list(APPEND failures "${file}: toml++ belongs to the settings")
    endif()
    foreach(line IN LISTS lines)
      string(REGEX MATCH "[<\"]([^>\"]+)[>\"]" ignored "${line}")
      set(included "${CMAKE_MATCH_1}")
      if(included MATCHES "^inbox/")
        # inbox/x.hpp is core's; inbox/layer/x.hpp is the layer's.
        string(REGEX MATCH "^inbox/([a-z_]+)/" ignored "${included}")
        set(segment "core")
        if(ignored)
          set(segment "${CMAKE_MATCH_1}")
        endif()
        if(NOT segment IN_LIST ours OR (forwarding AND included MATCHES "${forwarding}"))
          list(APPEND failures "${file}: ${line}")
        endif()
      elseif(NOT included MATCHES "${foreign}")
        list(APPEND failures "${file}: ${line}")
      endif()
    endforeach()
  endforeach()
  set(failures "${failures}" PARENT_SCOPE)
endfunction()

# What each layer may use: of ours, and of others. Within the core a folder is a
# floor, and includes only those below it.
set(core core)
foreach(below IN ITEMS values schedule table describe settings statements delivery transport workflow decisions checks admin steps)
  list(APPEND core ${below})
  set(allowed ${core})
  if(below STREQUAL "values")
    set(allowed values)
  elseif(NOT below MATCHES "settings|steps")
    list(REMOVE_ITEM allowed core settings)
  endif()
  layer(libinbox/inbox/${below} "${allowed}" "${core_libraries}")
endforeach()
layer(libinbox/inbox "${core}" "${core_libraries}")
layer(dialects/inbox/sql "${core};sql" "${core_foreign}")
layer(dialects/inbox/postgres "${core};sql;postgres"
  "${core_foreign}|${posix}|^pqxx/|^libpq-fe\\.h$|^libpq/")
layer(dialects/inbox/mysql "${core};sql;mysql"
  "${core_foreign}|${posix}|^cppconn/|^mysql_(connection|driver)\\.h$")
layer(dialects/inbox/sqlite "${core};sql;sqlite"
  "${core_foreign}|${posix}|^SQLiteCpp/|^sqlite3\\.h$")
layer(dialects/inbox/memory "${core};memory" "${core_foreign}")
layer(dialects/inbox/redis "${core};memory;redis"
  "${core_foreign}|${posix}|^hiredis/")
layer(dialects/inbox/nats "${core};nats" "${core_foreign}|${posix}|^nats/")
layer(dialects/inbox/rabbitmq "${core};rabbitmq"
  "${core_foreign}|${posix}|^amqp[a-z_]*\\.h$|^rabbitmq-c/")
layer(dialects/inbox/kafka "${core};kafka" "${core_foreign}|^librdkafka/")
layer(dialects/inbox/http "${core};http" "${core_foreign}|^(curl|openssl)/")
layer(dialects/inbox/transports "${core};redis;nats;rabbitmq;kafka;http;transports"
  "${core_foreign}")
layer(dialects/inbox/any "${core};sql;postgres;mysql;sqlite;any" "${core_foreign}"
  optional)
set(engine_foreign "${core_foreign}|${posix}|^(caf|openssl)/|^cxxabi\\.h$")
layer(actors/inbox "${core};actors;testing;monitor" "${engine_foreign}|^httplib\\.h$")
# The engine includes neither monitor/ nor httplib, also not through the
# released include paths that forward to monitor/.
set(forwarding "inbox/actors/(metrics|monitor|ui)\\.hpp$")
layer(actors/inbox/actors "${core};actors" "${engine_foreign}")
layer(actors/inbox/testing "${core};actors;testing" "${engine_foreign}")

if(failures)
  list(JOIN failures "\n  " text)
  message(FATAL_ERROR "includes against the layers:\n  ${text}")
endif()
