# Builds the demos of a release, by that release's own apps/demos/CMakeLists.txt,
# against the installed package. RELEASE names the release's source tree, and
# PRECOMPILED lists further headers to precompile.
cmake_minimum_required(VERSION 3.25)
project(released_programs LANGUAGES CXX)

find_package(inbox REQUIRED)
include(unchanged_demos.cmake)
foreach(component IN ITEMS mysql nodes postgres sqlite)
  string(TOUPPER ${component} option)
  set(INBOX_${option} ${inbox_${component}_FOUND})
endforeach()

set(CMAKE_CXX_EXTENSIONS OFF)
add_compile_options(-Wall -Wextra -Wpedantic -Werror -O0 -g0)
add_link_options(-Wl,--strip-debug)
include(CheckLinkerFlag)
check_linker_flag(CXX -fuse-ld=lld HAS_LLD)
check_linker_flag(CXX -fuse-ld=gold HAS_GOLD)
if(HAS_LLD)
  add_link_options(-fuse-ld=lld LINKER:--threads=1)
elseif(HAS_GOLD)
  add_link_options(-fuse-ld=gold)
endif()

# Precompiled headers halve the build time. They would hide a header that no
# longer includes another one; the api tests find that.
# Sources must have the same definitions as the header.
add_compile_definitions($<TARGET_PROPERTY:SQLiteCpp,INTERFACE_COMPILE_DEFINITIONS>
  $<TARGET_PROPERTY:CAF::core,INTERFACE_COMPILE_DEFINITIONS>)
file(STRINGS "${RELEASE}/apps/demos/CMakeLists.txt" release_precompiles
  REGEX "^inbox_precompile")
if(NOT release_precompiles)
  file(CONFIGURE OUTPUT empty.cpp CONTENT "")
  add_library(precompiled OBJECT "${CMAKE_CURRENT_BINARY_DIR}/empty.cpp")
  target_link_libraries(precompiled PRIVATE inbox::actors)
  target_precompile_headers(precompiled PRIVATE
    <iostream> <syncstream> <inbox/actors/service.hpp> <inbox/describe.hpp>
    ${PRECOMPILED})
endif()

# The demos use these parts of the release's build, which are not installed.
add_library(inbox::warnings INTERFACE IMPORTED)

function(inbox_in_batches name)
  set_target_properties(${name} PROPERTIES UNITY_BUILD ON)
endfunction()

function(inbox_program name)
  cmake_parse_arguments(ARG "" "" "SOURCES;LINK" ${ARGN})
  reuse_objects(${name} ARG_SOURCES)
  add_executable(${name} ${ARG_SOURCES})
  set_target_properties(${name} PROPERTIES LINKER_LANGUAGE CXX)
  target_link_libraries(${name} PRIVATE ${ARG_LINK})
  if(TARGET precompiled)
    target_precompile_headers(${name} REUSE_FROM precompiled)
  endif()
  if(ARG_SOURCES MATCHES ";")
    inbox_in_batches(${name})
  endif()
endfunction()

add_subdirectory("${RELEASE}/apps/demos" demos)
