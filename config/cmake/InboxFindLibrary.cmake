# What the Find modules beside this file share.
include(FindPackageHandleStandardArgs)

# Sets `result` to the version in the pkg-config file beside a library, if any.
function(inbox_version_beside result library module)
  cmake_path(REPLACE_FILENAME library "pkgconfig/${module}.pc")
  set(line "")
  if(EXISTS "${library}")
    file(STRINGS "${library}" line REGEX "^Version:")
  endif()
  string(REGEX MATCH "[0-9][0-9.]*" version "${line}")
  set(${result} "${version}" PARENT_SCOPE)
endfunction()

# inbox_find_library(NAME PACKAGE p TARGETS t... HEADER h... LIBRARY l [MODULE m]
#                    [PATH_SUFFIXES s...] [SKIP_SYSTEM_PACKAGE])
# Finds a library by its own CMake package, or else by its files. The cache
# variables NAME_LIBRARY and NAME_INCLUDE_DIR, in capitals, override both.
# Sets NAME_LINK to a target or file if it was found, NAME_INCLUDES, and
# NAME_VERSION if that is known.
function(inbox_find_library name)
  cmake_parse_arguments(ARG SKIP_SYSTEM_PACKAGE "PACKAGE;LIBRARY;MODULE" "TARGETS;HEADER;PATH_SUFFIXES" ${ARGN})
  string(TOUPPER ${name} prefix)
  set(link "")
  set(includes "")
  set(places NO_SYSTEM_ENVIRONMENT_PATH) # not a conda that is merely on the PATH
  if(ARG_SKIP_SYSTEM_PACKAGE)
    list(APPEND places NO_CMAKE_SYSTEM_PATH PATHS /usr/local)
    list(APPEND CMAKE_IGNORE_PATH # in case /usr is in CMAKE_PREFIX_PATH
      "/usr/lib/${CMAKE_LIBRARY_ARCHITECTURE}/cmake/${ARG_PACKAGE}")
  endif()
  if(NOT ${prefix}_LIBRARY)
    find_package(${ARG_PACKAGE} CONFIG QUIET ${places})
    foreach(target IN LISTS ARG_TARGETS)
      if(${ARG_PACKAGE}_FOUND AND TARGET ${target} AND NOT link)
        set(link ${target})
      endif()
    endforeach()
  endif()
  set(version "${${ARG_PACKAGE}_VERSION}")
  if(NOT link)
    find_path(${prefix}_INCLUDE_DIR NAMES ${ARG_HEADER} PATH_SUFFIXES ${ARG_PATH_SUFFIXES})
    find_library(${prefix}_LIBRARY ${ARG_LIBRARY})
    if(${prefix}_INCLUDE_DIR AND ${prefix}_LIBRARY)
      set(link "${${prefix}_LIBRARY}")
      set(includes "${${prefix}_INCLUDE_DIR}")
      inbox_version_beside(version "${link}" "${ARG_MODULE}")
    endif()
  endif()
  set(${name}_LINK "${link}" PARENT_SCOPE)
  set(${name}_INCLUDES "${includes}" PARENT_SCOPE)
  set(${name}_VERSION "${version}" PARENT_SCOPE)
endfunction()

# inbox_provide_target(NAME TARGET [REQUIRED_VARIABLE...]) ends a Find module. It
# defines TARGET by NAME_LINK, NAME_INCLUDES and NAME_DEFINITIONS.
macro(inbox_provide_target name target)
  find_package_handle_standard_args(${name}
    REQUIRED_VARS ${name}_LINK ${ARGN} VERSION_VAR ${name}_VERSION)
  if(${name}_FOUND AND NOT TARGET ${target})
    add_library(${target} INTERFACE IMPORTED)
    set_target_properties(${target} PROPERTIES
      INTERFACE_LINK_LIBRARIES "${${name}_LINK}"
      INTERFACE_INCLUDE_DIRECTORIES "${${name}_INCLUDES}"
      INTERFACE_COMPILE_DEFINITIONS "${${name}_DEFINITIONS}")
  endif()
endmacro()
