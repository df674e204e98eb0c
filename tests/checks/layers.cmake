# A folder is a layer. Fails on an include that the table at the end
# does not allow: which of our segments and which foreign headers a folder may
# use. Run with -DSOURCE=<root of the sources>.

cmake_minimum_required(VERSION 4.4)

set(std_header "^[a-z_0-9]+$")
set(core_foreign "${std_header}|^nlohmann/json|^boost/pfr")
set(core_libraries "${core_foreign}|^toml\\+\\+/|^date/p?tz\\.h$")
set(posix "^(sys|linux|netinet|arpa)/|^(unistd|fcntl|poll|pthread|signal|spawn|time|errno|dlfcn|netdb|stdlib)\\.h$")

# Installed headers that hold only data.
set(plain_data "^inbox/(workflow/(child|job_signal|step_record)|admin/(actors|mail|migration_result|process_status|record_counts|results|snapshot_holder)|checks/redrive)\\.hpp$")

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
        if(included MATCHES "${plain_data}")
          set(segment "values")
        elseif(parts AND included MATCHES "^inbox/actors/([a-z]+/|body\\.hpp)")
          set(segment "${CMAKE_MATCH_1}")
        endif()
        if(NOT segment IN_LIST ours)
          list(APPEND failures "${file}: ${line}")
        endif()
      elseif(NOT included MATCHES "${foreign}")
        list(APPEND failures "${file}: ${line}")
      endif()
    endforeach()
  endforeach()
  set(failures "${failures}" PARENT_SCOPE)
endfunction()

# The folders from the lowest to the highest. structure/run reads them too.
set(core_floors values schedule table describe settings statements store delivery transport
  workflow commit decisions claims checks admin steps replay durable)
set(engine_floors runtime sessions workers notify writer lease control locks workflow queue
  service)
set(engine_parts outbox ingest schedule nodes)

# What each layer may use: of ours, and of others. Within the core a folder is a
# floor, and includes only those below it.
set(core core)
foreach(below IN LISTS core_floors)
  list(APPEND core ${below})
  set(allowed ${core})
  if(below STREQUAL "steps")
    # The installed API and its private part share a floor.
    list(APPEND allowed replay)
  endif()
  if(below STREQUAL "values")
    set(allowed values)
  elseif(NOT below MATCHES "settings|steps|replay|durable")
    list(REMOVE_ITEM allowed core settings)
  endif()
  layer(libinbox/inbox/${below} "${allowed}" "${core_libraries}")
endforeach()
layer(libinbox/inbox "${core}" "${core_libraries}")
layer(dialects/inbox/sql "${core};sql" "${core_foreign}")
layer(dialects/inbox/postgres "${core};sql;postgres"
  "${core_foreign}|${posix}|^pqxx/|^libpq-fe\\.h$|^libpq/")
layer(dialects/inbox/mysql "${core};sql;mysql"
  "${core_foreign}|${posix}|^(boost|cppconn)/|^mysql_(connection|driver)\\.h$")
layer(dialects/inbox/sqlite "${core};sql;sqlite"
  "${core_foreign}|${posix}|^SQLiteCpp/|^sqlite3\\.h$")
layer(dialects/inbox/memory "${core};memory" "${core_foreign}")
layer(dialects/inbox/redis "${core};memory;redis"
  "${core_foreign}|${posix}|^(hiredis|openssl)/")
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
# The engine includes neither monitor/ nor httplib.
layer(actors/inbox/actors "${core};actors" "${engine_foreign}")
layer(actors/inbox/testing "${core};actors;testing" "${engine_foreign}")

# The engine has floors too, and none of them is a client of admin/. A part
# includes the floors, and neither another part nor the body.
set(parts ON)
set(floors ${core} actors)
list(REMOVE_ITEM floors admin)
foreach(floor IN LISTS engine_floors)
  list(APPEND floors "${floor}/")
  layer(actors/inbox/actors/${floor} "${floors}" "${engine_foreign}")
endforeach()
foreach(part IN LISTS engine_parts)
  layer(actors/inbox/actors/${part} "${floors};${part}/" "${engine_foreign}")
endforeach()
# The typed handles are clients of admin/, as the monitor is.
layer(actors/inbox/actors/client "${floors};admin;client/" "${engine_foreign}")
file(GLOB files "${SOURCE}/actors/inbox/actors/*.?pp")
list(FILTER files EXCLUDE REGEX "/result_reader\\.")
foreach(file IN LISTS files)
  file(STRINGS "${file}" lines REGEX "#include \"inbox/admin[/.]")
  if(lines)
    list(APPEND failures "${file}: ${lines}")
  endif()
endforeach()

# The SQL of the core lies in the store, but for checks, adoption and the
# examples of descriptions. So do the transactions that the core begins.
file(GLOB_RECURSE files "${SOURCE}/libinbox/*.?pp" "${SOURCE}/actors/*.?pp")
foreach(file IN LISTS files)
  file(STRINGS "${file}" lines REGEX "\"(SELECT|UPDATE|DELETE FROM|INSERT INTO|CREATE TABLE)[ \"]")
  if(lines AND NOT file MATCHES "/inbox/(store|describe|checks|admin/adopt)/")
    list(APPEND failures "${file}: SQL belongs to the store: ${lines}")
  endif()
  file(STRINGS "${file}" lines REGEX "(database|link|on|connection)_?(\\.|->)begin\\(\\)")
  if(lines AND NOT file MATCHES "/store/executor\\.hpp$")
    list(APPEND failures "${file}: use store::transact: ${lines}")
  endif()
endforeach()

if(failures)
  list(JOIN failures "\n  " text)
  message(FATAL_ERROR "includes against the layers:\n  ${text}")
endif()
