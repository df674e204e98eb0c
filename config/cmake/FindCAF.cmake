# Finds the C++ Actor Framework, whose libraries are CAF::core, CAF::io and, where
# it was built, CAF::openssl. CAF 1.x has a package file that says so itself;
# Debian's 0.17 has none, and is looked for where there is no 1.x or where
# `find_package(CAF 0.17)` asks for it.
include(FindPackageHandleStandardArgs)

if(NOT CAF_FIND_VERSION OR CAF_FIND_VERSION VERSION_GREATER_EQUAL 1)
  find_package(CAF ${CAF_FIND_VERSION} CONFIG QUIET)
  if(CAF_FOUND)
    find_package_handle_standard_args(CAF CONFIG_MODE)
    return()
  endif()
endif()

find_path(CAF_INCLUDE_DIR caf/config.hpp)
find_library(CAF_CORE_LIBRARY caf_core)
find_library(CAF_IO_LIBRARY caf_io)
find_library(CAF_OPENSSL_LIBRARY caf_openssl)
if(CAF_INCLUDE_DIR AND EXISTS "${CAF_INCLUDE_DIR}/caf/config.hpp")
  file(STRINGS "${CAF_INCLUDE_DIR}/caf/config.hpp" _caf_line
    REGEX "#define CAF_VERSION [0-9]+")
  string(REGEX REPLACE "[^0-9]*([0-9]+).*" "\\1" _caf_number "${_caf_line}")
  if(_caf_number MATCHES "^[0-9]+$")
    math(EXPR _caf_major "${_caf_number} / 10000")
    math(EXPR _caf_minor "(${_caf_number} / 100) % 100")
    math(EXPR _caf_patch "${_caf_number} % 100")
    set(CAF_VERSION "${_caf_major}.${_caf_minor}.${_caf_patch}")
  endif()
endif()

find_package_handle_standard_args(CAF
  REQUIRED_VARS CAF_CORE_LIBRARY CAF_IO_LIBRARY CAF_INCLUDE_DIR CAF_VERSION
  VERSION_VAR CAF_VERSION)

if(CAF_FOUND AND NOT TARGET CAF::core)
  find_package(Threads REQUIRED)
  add_library(CAF::core UNKNOWN IMPORTED)
  # CAF 0.17 dereferences a null pointer in a `spawn` of a function without further
  # arguments. That aborts under the assertions which libstdc++ turns on by itself
  # in unoptimized builds.
  set_target_properties(CAF::core PROPERTIES
    INTERFACE_COMPILE_DEFINITIONS _GLIBCXX_NO_ASSERTIONS
    IMPORTED_LOCATION "${CAF_CORE_LIBRARY}"
    INTERFACE_INCLUDE_DIRECTORIES "${CAF_INCLUDE_DIR}"
    INTERFACE_LINK_LIBRARIES Threads::Threads)
  add_library(CAF::io UNKNOWN IMPORTED)
  set_target_properties(CAF::io PROPERTIES
    IMPORTED_LOCATION "${CAF_IO_LIBRARY}"
    INTERFACE_LINK_LIBRARIES CAF::core)
  if(CAF_OPENSSL_LIBRARY)
    add_library(CAF::openssl UNKNOWN IMPORTED)
    set_target_properties(CAF::openssl PROPERTIES
      IMPORTED_LOCATION "${CAF_OPENSSL_LIBRARY}"
      INTERFACE_LINK_LIBRARIES CAF::io)
  endif()
endif()
