# Neither inboxctl nor the page holds SQL. Run with -DSOURCE=<root of the sources>.
cmake_minimum_required(VERSION 4.4)

file(GLOB_RECURSE tool "${SOURCE}/apps/inboxctl/*.?pp")
file(GLOB_RECURSE page "${SOURCE}/actors/inbox/monitor/*.?pp")
if(NOT tool OR NOT page)
  message(FATAL_ERROR "found no sources to check")
endif()

set(failures "")
foreach(file IN LISTS tool page)
  file(STRINGS "${file}" lines REGEX
    "\"[^\"]*(SELECT|INSERT|UPDATE|DELETE|CREATE|WHERE) |(\\.|->)execute\\(")
  foreach(line IN LISTS lines)
    list(APPEND failures "${file}: SQL belongs to inbox::admin: ${line}")
  endforeach()
endforeach()

if(failures)
  list(JOIN failures "\n  " text)
  message(FATAL_ERROR "SQL outside the library:\n  ${text}")
endif()
