# Today's benchmark programs, built against an installed release.
cmake_minimum_required(VERSION 4.4)
project(inbox_bench_beside LANGUAGES CXX)

find_package(inbox REQUIRED
  COMPONENTS actors any mysql nodes postgres sqlite transports)
find_path(CLI11_INCLUDE_DIR CLI/CLI.hpp REQUIRED)
set(CMAKE_CXX_EXTENSIONS OFF)

function(inbox_program name)
  cmake_parse_arguments(ARG "" "" "SOURCES;LINK" ${ARGN})
  add_executable(${name} ${ARG_SOURCES})
  target_link_libraries(${name} PRIVATE ${ARG_LINK})
endfunction()

include(../programs.cmake)
