# What cpack makes in a build folder: a Debian package of inboxctl, and one of
# all that a C++ service is built with.
function(inbox_make_debian_packages)
  if(NOT PROJECT_IS_TOP_LEVEL)
    return()
  endif()
  set(CPACK_GENERATOR DEB)
  set(CPACK_PACKAGE_NAME libinbox)
  set(CPACK_PACKAGE_CONTACT "nobody <nobody@localhost>" CACHE STRING
    "Who answers for the packages that are made here: NAME <ADDRESS>")
  set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "")
  set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
  set(CPACK_PRE_BUILD_SCRIPTS "${PROJECT_SOURCE_DIR}/config/debian/documents.cmake")
  set(CPACK_STRIP_FILES ON)

  set(CPACK_DEB_COMPONENT_INSTALL ON)
  set(CPACK_COMPONENTS_ALL libinbox-dev)
  if(TARGET inboxctl)
    list(APPEND CPACK_COMPONENTS_ALL inboxctl)
  endif()
  set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
  set(CPACK_DEBIAN_PACKAGE_RELEASE 1)
  set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)

  set(CPACK_DEBIAN_INBOXCTL_PACKAGE_NAME inboxctl)
  set(CPACK_DEBIAN_INBOXCTL_PACKAGE_SECTION database)
  set(CPACK_DEBIAN_INBOXCTL_PACKAGE_SHLIBDEPS ON)
  set(CPACK_DEBIAN_INBOXCTL_DESCRIPTION
    "command line for job queues and outboxes in SQL tables
Serves and operates queues and outboxes that a service keeps in its own tables
of PostgreSQL, MariaDB, MySQL or SQLite, with any program as the handler.")

  get_property(needed GLOBAL PROPERTY INBOX_DEBIAN_PACKAGES)
  list(REMOVE_DUPLICATES needed)
  list(JOIN needed ", " needed)
  set(CPACK_DEBIAN_LIBINBOX-DEV_PACKAGE_NAME libinbox-dev)
  set(CPACK_DEBIAN_LIBINBOX-DEV_PACKAGE_SECTION libdevel)
  set(CPACK_DEBIAN_LIBINBOX-DEV_PACKAGE_DEPENDS "${needed}")
  set(CPACK_DEBIAN_LIBINBOX-DEV_DESCRIPTION
    "durable queues, actors and an outbox in SQL tables, for CAF and C++
Static libraries, headers, and what CMake and pkg-config find them by.")
  include(CPack)
endfunction()
