# What every folder's CMakeLists.txt uses. No globbing: each names its files.

# Interface target with the warnings and sanitizers of this build; linked
# PRIVATE, so that it never reaches a user of the library.
add_library(inbox_warnings INTERFACE)
add_library(inbox::warnings ALIAS inbox_warnings)
target_compile_options(inbox_warnings INTERFACE
  "$<$<BOOL:${INBOX_WARNINGS}>:-Wall;-Wextra;-Wpedantic>"
  $<$<BOOL:${INBOX_WERROR}>:-Werror>)

# Optimized builds of GCC warn falsely inside std::function and std::string.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(inbox_warnings INTERFACE
    "$<$<NOT:$<CONFIG:Debug>>:-Wno-maybe-uninitialized;-Wno-array-bounds>")
else()
  # CAF's macros for type ids use __COUNTER__.
  target_compile_options(inbox_warnings INTERFACE -Wno-c2y-extensions)
endif()

# CAF binds a reference to nothing where it starts an actor from a function
# without arguments (init_fun_factory.hpp); what is read through a null pointer
# the address sanitizer reports all the same.
if(INBOX_SANITIZE)
  add_compile_options(-fsanitize=${INBOX_SANITIZE} -fno-sanitize=null
    -fno-omit-frame-pointer -fno-sanitize-recover=all)
  add_link_options(-fsanitize=${INBOX_SANITIZE})
endif()

# About ninety programs are linked. gold takes half of bfd's time, and lld much
# less. lld cannot do GCC's link-time optimization, so only debug builds use it.
include(CheckLinkerFlag)
check_linker_flag(CXX -fuse-ld=lld INBOX_HAS_LLD)
check_linker_flag(CXX -fuse-ld=gold INBOX_HAS_GOLD)
if(PROJECT_IS_TOP_LEVEL AND INBOX_HAS_LLD AND CMAKE_BUILD_TYPE STREQUAL "Debug"
   AND NOT (INBOX_SANITIZE AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU"))
  # The build keeps all cores busy, so more threads would only cost CPU time.
  add_link_options(-fuse-ld=lld LINKER:--threads=1)
elseif(PROJECT_IS_TOP_LEVEL AND INBOX_HAS_GOLD)
  add_link_options(-fuse-ld=gold)
endif()

# Sources are compiled in batches. This lets a linker drop what a program does
# not use of a batch.
if(NOT CMAKE_BUILD_TYPE STREQUAL "Debug")
  add_compile_options(-ffunction-sections -fdata-sections)
  check_linker_flag(CXX -Wl,--gc-sections INBOX_HAS_GC_SECTIONS)
  if(INBOX_HAS_GC_SECTIONS)
    add_link_options(-Wl,--gc-sections)
  endif()
endif()

# An unoptimized build otherwise has a function for each type that is moved or
# forwarded: one in twenty. clang-tidy, which reads the commands of debug builds,
# does not know this option.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_FLAGS_RELEASE MATCHES "-O0")
  add_compile_options(-ffold-simple-inlines)
endif()

if(INBOX_FAULTS)
  add_compile_definitions(INBOX_FAULTS)
endif()

# inbox_library(NAME SOURCES ... HEADERS ... PUBLIC ... PRIVATE ...)
# Declares inbox_NAME with its alias inbox::NAME. Headers lie beside their
# sources and install unchanged.
function(inbox_library name)
  cmake_parse_arguments(ARG "" "" "SOURCES;HEADERS;PUBLIC;PRIVATE" ${ARGN})
  set(target inbox_${name})
  add_library(${target} STATIC ${ARG_SOURCES})
  add_library(inbox::${name} ALIAS ${target})
  target_compile_features(${target} PUBLIC cxx_std_23)
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name} POSITION_INDEPENDENT_CODE ON)
  target_sources(${target} PUBLIC FILE_SET HEADERS
    BASE_DIRS "${CMAKE_CURRENT_SOURCE_DIR}" FILES ${ARG_HEADERS})
  target_link_libraries(${target} PUBLIC ${ARG_PUBLIC}
    PRIVATE $<BUILD_INTERFACE:inbox::warnings> ${ARG_PRIVATE})
  install(TARGETS ${target} EXPORT inbox-${name}
    FILE_SET HEADERS DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})
  install(EXPORT inbox-${name} NAMESPACE inbox::
    DESTINATION ${CMAKE_INSTALL_LIBDIR}/cmake/inbox)
  set_property(GLOBAL APPEND PROPERTY INBOX_COMPONENTS ${name})
endfunction()

set(INBOX_UNBATCHED "" CACHE STRING
  "Sources, relative to the project, that are compiled outside their batch")

# Keeps the sources in INBOX_UNBATCHED out of the batches of this directory, so
# that an edit recompiles only one file.
function(inbox_skip_unbatched)
  list(TRANSFORM INBOX_UNBATCHED PREPEND "${PROJECT_SOURCE_DIR}/" OUTPUT_VARIABLE files)
  set_property(SOURCE ${files} PROPERTY SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()

# inbox_in_batches(TARGET [NAME REGEX]...): compiles the target's sources as one
# unit, because most of the time goes into the headers and templates that they
# share. The sources that match a REGEX form a unit of their own; the last match
# wins. A linker takes whole units, so keep apart what many programs do not use.
# Names in unnamed namespaces must be unique within a unit.
function(inbox_in_batches target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
  inbox_skip_unbatched()
  get_target_property(sources ${target} SOURCES)
  set(batches ${target} . ${ARGN})
  while(batches)
    list(POP_FRONT batches name pattern)
    set(members ${sources})
    list(FILTER members INCLUDE REGEX "${pattern}")
    set_property(SOURCE ${members} PROPERTY UNITY_GROUP ${name})
  endwhile()
endfunction()

# The tests start thousands of processes, and spend much of their time in strings.
option(INBOX_FAST_DEBUG "Make the programs of a debug build start and run faster" OFF)
if(INBOX_FAST_DEBUG)
  add_library(optimized_strings OBJECT tests/support/optimized_strings.cpp)
  # libstdc++ checks its preconditions by default only without optimization.
  target_compile_options(optimized_strings PRIVATE -O2 -D_GLIBCXX_ASSERTIONS)
endif()

# inbox_program(NAME SOURCES ... LINK ...): an executable of this project.
function(inbox_program name)
  cmake_parse_arguments(ARG "" "" "SOURCES;LINK" ${ARGN})
  if(INBOX_FAST_DEBUG)
    list(PREPEND ARG_SOURCES $<TARGET_OBJECTS:optimized_strings>)
  endif()
  add_executable(${name} ${ARG_SOURCES})
  if(INBOX_FAST_DEBUG)
    # At a fixed address, the loader has no tables to relocate.
    target_link_options(${name} PRIVATE -no-pie)
  endif()
  target_link_libraries(${name} PRIVATE ${ARG_LINK} inbox::warnings)
  if(INBOX_SANITIZE AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # A sanitizer hides from GCC's analysis what is initialized.
    target_compile_options(${name} PRIVATE -Wno-maybe-uninitialized)
  endif()
endfunction()

# inbox_reuse_headers(TARGET...): gives those of these targets that exist the demos'
# precompiled header. For sources that run a service, and are not test suites.
function(inbox_reuse_headers)
  foreach(target IN LISTS ARGN)
    if(TARGET ${target} AND TARGET demo_headers)
      target_precompile_headers(${target} REUSE_FROM demo_headers)
    endif()
  endforeach()
endfunction()
