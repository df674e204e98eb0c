# Finds cpp-httplib and defines Httplib::httplib. It can be a CMake package, a
# library with a pkg-config file, as on Debian, or only a header.
# Httplib_PKG_CONFIG lists what a user of pkg-config must link.
include("${CMAKE_CURRENT_LIST_DIR}/InboxFindLibrary.cmake")

set(Httplib_LINK "")
set(Httplib_PKG_CONFIG "")

macro(_httplib_uses condition)
  if(${condition})
    list(APPEND Httplib_PKG_CONFIG ${ARGN})
  endif()
endmacro()

# An installed monitor that was built with the library needs that one.
if(NOT _inbox_httplib_by_pkg_config)
  find_package(httplib CONFIG QUIET NO_SYSTEM_ENVIRONMENT_PATH)
endif()
if(NOT _inbox_httplib_by_pkg_config AND TARGET httplib::httplib)
  set(Httplib_LINK httplib::httplib)
  set(Httplib_VERSION "${httplib_VERSION}")
  _httplib_uses(HTTPLIB_IS_COMPILED -lcpp-httplib)
  _httplib_uses(HTTPLIB_IS_USING_OPENSSL openssl)
  _httplib_uses(HTTPLIB_IS_USING_ZLIB zlib)
  _httplib_uses(HTTPLIB_IS_USING_BROTLI libbrotlienc libbrotlidec)
  _httplib_uses(httplib_zstd_FOUND libzstd)
  inbox_provide_target(Httplib Httplib::httplib)
  return()
endif()

find_package(PkgConfig QUIET)
if(PkgConfig_FOUND)
  pkg_check_modules(HTTPLIB QUIET IMPORTED_TARGET GLOBAL cpp-httplib)
endif()
if(TARGET PkgConfig::HTTPLIB)
  set(Httplib_LINK PkgConfig::HTTPLIB)
  set(Httplib_VERSION "${HTTPLIB_VERSION}")
  set(Httplib_PKG_CONFIG cpp-httplib)
  set(_inbox_httplib_by_pkg_config ON)
  # Its header calls OpenSSL, too, where the library was built with it.
  find_package(OpenSSL QUIET)
  if("-DCPPHTTPLIB_OPENSSL_SUPPORT" IN_LIST HTTPLIB_CFLAGS AND TARGET OpenSSL::SSL)
    list(APPEND Httplib_LINK OpenSSL::SSL OpenSSL::Crypto)
    list(APPEND Httplib_PKG_CONFIG openssl)
  endif()
  inbox_provide_target(Httplib Httplib::httplib)
  return()
endif()

# The header of a compiled library lacks the definitions.
find_path(HTTPLIB_HEADER_DIR httplib.h)
if(EXISTS "${HTTPLIB_HEADER_DIR}/httplib.h")
  file(STRINGS "${HTTPLIB_HEADER_DIR}/httplib.h" _httplib_lines
    REGEX "^#define CPPHTTPLIB_VERSION |^inline Server::Server")
  if(_httplib_lines MATCHES "\"([0-9.]+)\".*inline")
    set(Httplib_VERSION ${CMAKE_MATCH_1})
    set(Httplib_LINK Threads::Threads)
    set(Httplib_INCLUDES "${HTTPLIB_HEADER_DIR}")
  endif()
endif()
inbox_provide_target(Httplib Httplib::httplib)
