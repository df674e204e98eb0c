# Builds the demos of a release, by that release's own apps/demos/CMakeLists.txt,
# against the installed package. RELEASE names the release's source tree, and
# LEFT_OUT lists the demos that its manual does not show.
cmake_minimum_required(VERSION 4.4)
project(released_programs LANGUAGES CXX)

# The manual asks for its own version.
find_package(inbox ${RELEASE_VERSION} REQUIRED)
include(unchanged_demos.cmake)
foreach(component IN ITEMS mysql nodes postgres sqlite)
  string(TOUPPER ${component} option)
  set(INBOX_${option} ${inbox_${component}_FOUND})
endforeach()

set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
add_compile_options(-Wall -Wextra -Wpedantic -Werror -O0 -g0)
add_link_options(-Wl,--strip-debug)
include(CheckLinkerFlag)
check_linker_flag(CXX -fuse-ld=lld HAS_LLD)
if(HAS_LLD)
  add_link_options(-fuse-ld=lld LINKER:--threads=1)
endif()

# Sources must have the same definitions as the demos' precompiled header.
add_compile_definitions($<TARGET_PROPERTY:SQLiteCpp,INTERFACE_COMPILE_DEFINITIONS>
  $<TARGET_PROPERTY:CAF::core,INTERFACE_COMPILE_DEFINITIONS>)

# The demos use these parts of the release's build, which are not installed.
add_library(inbox::warnings INTERFACE IMPORTED)

function(inbox_in_batches name)
  set_target_properties(${name} PROPERTIES UNITY_BUILD ON)
endfunction()

function(inbox_program name)
  cmake_parse_arguments(ARG "" "" "SOURCES;LINK" ${ARGN})
  add_executable(${name} ${ARG_SOURCES})
  target_link_libraries(${name} PRIVATE ${ARG_LINK})
  set_property(GLOBAL APPEND PROPERTY DEMOS ${name})
endfunction()

# So the precompiled header is built only if a demo has to be compiled.
add_subdirectory("${RELEASE}/apps/demos" demos EXCLUDE_FROM_ALL)

get_property(demos GLOBAL PROPERTY DEMOS)
list(REMOVE_ITEM demos ${LEFT_OUT})
foreach(demo IN LISTS demos)
  reuse_objects(${demo})
  set_target_properties(${demo} PROPERTIES EXCLUDE_FROM_ALL OFF)
endforeach()
