# What an installed header includes is installed too. Run with
# -DHEADERS=<file that names each installed header, a line each>.
cmake_minimum_required(VERSION 4.4)

file(STRINGS "${HEADERS}" headers)
if(NOT headers)
  message(FATAL_ERROR "no header is installed; is ${HEADERS} still written?")
endif()

set(failures "")
foreach(header IN LISTS headers)
  file(STRINGS "${header}" lines REGEX "^#include \"inbox/")
  foreach(line IN LISTS lines)
    string(REGEX REPLACE "^#include \"(.*)\"$" "\\1" included "${line}")
    if(NOT headers MATCHES "/${included}(;|$)")
      list(APPEND failures "${header}: ${included}")
    endif()
  endforeach()
endforeach()

if(failures)
  list(JOIN failures "\n  " text)
  message(FATAL_ERROR "included by an installed header, and not among the "
    "HEADERS of a library itself:\n  ${text}")
endif()
