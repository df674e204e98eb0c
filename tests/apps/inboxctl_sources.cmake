# inboxctl is a client of the installed API: it includes only installed headers
# of the library, and holds no SQL. Neither does the page. Run with
# -DSOURCE=<root of the sources> and -DHEADERS=<file that names each installed
# header, a line each>.
cmake_minimum_required(VERSION 4.4)

file(STRINGS "${HEADERS}" installed)
file(GLOB_RECURSE tool "${SOURCE}/apps/inboxctl/*.?pp")
file(GLOB_RECURSE page "${SOURCE}/actors/inbox/monitor/*.?pp")
if(NOT installed OR NOT tool OR NOT page)
  message(FATAL_ERROR "found no installed headers, or no sources to check")
endif()
# A build without the page compiles no source that includes its headers.
list(APPEND installed /inbox/monitor/monitor.hpp /inbox/monitor/ui.hpp)
# A build without worker nodes compiles none of the lines that include theirs.
list(APPEND installed /inbox/actors/node_access.hpp /inbox/actors/node_port.hpp
  /inbox/actors/worker_node.hpp)
# Long-running programs are a part of the call path, and share its rules. Users
# do not need these headers, so they are not installed.
list(APPEND installed /inbox/actors/workers/async_line.hpp
  /inbox/decisions/suspects.hpp)

set(failures "")
foreach(file IN LISTS tool)
  file(STRINGS "${file}" lines REGEX "^[ \t]*#[ \t]*include.*inbox/")
  foreach(line IN LISTS lines)
    string(REGEX MATCH "[<\"]([^>\"]+)[>\"]" ignored "${line}")
    if(NOT installed MATCHES "/${CMAKE_MATCH_1}(;|$)")
      list(APPEND failures "${file}: not installed: ${line}")
    elseif(line MATCHES "inbox/actors/outbox/")
      list(APPEND failures "${file}: installed only for older programs: ${line}")
    endif()
  endforeach()
endforeach()

foreach(file IN LISTS tool page)
  file(STRINGS "${file}" lines REGEX
    "\"[^\"]*(SELECT|INSERT|UPDATE|DELETE|CREATE|WHERE) |(\\.|->)execute\\(")
  foreach(line IN LISTS lines)
    list(APPEND failures "${file}: SQL belongs to inbox::admin: ${line}")
  endforeach()
endforeach()

if(failures)
  list(JOIN failures "\n  " text)
  message(FATAL_ERROR "outside the installed API:\n  ${text}")
endif()
