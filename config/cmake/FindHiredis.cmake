# Finds hiredis and defines Hiredis::hiredis. Its own package file, which
# Debian's 0.14 lacks, has other names in other versions.
# If hiredis_ssl lies beside it, the target links that too, and HIREDIS_HAS_TLS is set.
include(FindPackageHandleStandardArgs)

find_path(HIREDIS_INCLUDE_DIR hiredis/hiredis.h)
find_library(HIREDIS_LIBRARY hiredis)

find_package_handle_standard_args(Hiredis
  REQUIRED_VARS HIREDIS_LIBRARY HIREDIS_INCLUDE_DIR)

set(HIREDIS_HAS_TLS OFF)
if(Hiredis_FOUND AND EXISTS "${HIREDIS_INCLUDE_DIR}/hiredis/hiredis_ssl.h")
  get_filename_component(_hiredis_folder "${HIREDIS_LIBRARY}" DIRECTORY)
  find_library(HIREDIS_SSL_LIBRARY hiredis_ssl PATHS "${_hiredis_folder}" NO_DEFAULT_PATH)
  find_package(OpenSSL 1.1.1 QUIET)
  if(HIREDIS_SSL_LIBRARY AND OPENSSL_FOUND)
    set(HIREDIS_HAS_TLS ON)
  endif()
endif()

if(Hiredis_FOUND AND NOT TARGET Hiredis::hiredis)
  add_library(Hiredis::hiredis UNKNOWN IMPORTED)
  set_target_properties(Hiredis::hiredis PROPERTIES
    IMPORTED_LOCATION "${HIREDIS_LIBRARY}"
    INTERFACE_INCLUDE_DIRECTORIES "${HIREDIS_INCLUDE_DIR}")
  if(HIREDIS_HAS_TLS)
    set_target_properties(Hiredis::hiredis PROPERTIES
      IMPORTED_LOCATION "${HIREDIS_SSL_LIBRARY}"
      INTERFACE_LINK_LIBRARIES "${HIREDIS_LIBRARY};OpenSSL::SSL"
      INTERFACE_COMPILE_DEFINITIONS INBOX_HIREDIS_HAS_TLS)
  endif()
endif()
