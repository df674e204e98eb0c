# Finds hiredis and defines Hiredis::hiredis. If it has hiredis_ssl, the target
# links that too, and HIREDIS_HAS_TLS is set.
include("${CMAKE_CURRENT_LIST_DIR}/InboxFindLibrary.cmake")

inbox_find_library(Hiredis PACKAGE hiredis TARGETS hiredis::hiredis
  HEADER hiredis/hiredis.h LIBRARY hiredis MODULE hiredis)
find_package(OpenSSL QUIET)

set(_hiredis_tls "")
if(TARGET "${Hiredis_LINK}")
  # Conan has both targets in one package.
  if(NOT TARGET hiredis::hiredis_ssl)
    find_package(hiredis_ssl CONFIG QUIET PATHS "${hiredis_DIR}/.." NO_DEFAULT_PATH)
  endif()
  if(TARGET hiredis::hiredis_ssl)
    set(_hiredis_tls hiredis::hiredis_ssl)
  endif()
elseif(Hiredis_LINK AND EXISTS "${HIREDIS_INCLUDE_DIR}/hiredis/hiredis_ssl.h")
  get_filename_component(_hiredis_folder "${HIREDIS_LIBRARY}" DIRECTORY)
  find_library(HIREDIS_SSL_LIBRARY hiredis_ssl PATHS "${_hiredis_folder}" NO_DEFAULT_PATH)
  set(_hiredis_tls "${HIREDIS_SSL_LIBRARY}")
endif()

set(HIREDIS_HAS_TLS OFF)
if(_hiredis_tls AND TARGET OpenSSL::SSL)
  set(HIREDIS_HAS_TLS ON)
  set(Hiredis_LINK "${_hiredis_tls}" "${Hiredis_LINK}" OpenSSL::SSL)
  set(Hiredis_DEFINITIONS INBOX_HIREDIS_HAS_TLS)
endif()
inbox_provide_target(Hiredis Hiredis::hiredis)
