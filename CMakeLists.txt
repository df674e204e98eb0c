cmake_minimum_required(VERSION 4.4)
file(STRINGS libinbox/inbox/version.hpp version REGEX "^#define .* [0-9]+$")
list(TRANSFORM version REPLACE "[^0-9]" "")
list(JOIN version . version)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS
  libinbox/inbox/version.hpp)
project(inbox VERSION ${version} LANGUAGES CXX
  DESCRIPTION "Durable queues, actors and an outbox in a service's own SQL tables")

# A parent project sets this for its own libraries, which can link to ours.
if(BUILD_SHARED_LIBS AND PROJECT_IS_TOP_LEVEL)
  message(FATAL_ERROR "libinbox builds only static libraries, because it has no "
    "stable ABI. Configure with -DBUILD_SHARED_LIBS=OFF. The libraries are "
    "position-independent, so a shared library can link to them.")
endif()

include(GNUInstallDirs)
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME libinbox-dev)
list(APPEND CMAKE_MODULE_PATH "${PROJECT_SOURCE_DIR}/config/cmake")
include(InboxLanguage)
include(InboxComponents)
include(InboxDebian)
include(InboxPackage)
include(InboxPkgConfig)
include(InboxCheckStatements)
include(InboxPrecompile)

option(INBOX_WARNINGS "Turn on the compiler's warnings" ON)
option(INBOX_WERROR "Treat warnings as errors" OFF)
option(INBOX_FAULTS "Compile in the named fault points the kill tests use" OFF)
set(INBOX_SANITIZE "" CACHE STRING "Sanitizers, as -fsanitize takes them")

inbox_find_dependencies()
include(InboxHelpers)

add_subdirectory(libinbox)
add_subdirectory(dialects)
if(INBOX_ACTORS)
  add_subdirectory(actors)
endif()
if(INBOX_APPS)
  add_subdirectory(apps)
endif()
if(INBOX_TESTS)
  enable_testing()
  set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES
    "${PROJECT_SOURCE_DIR}/tests/support/times.cmake")
  add_subdirectory(tests)
endif()

inbox_install_package()
inbox_install_pkg_config()
inbox_make_debian_packages()
