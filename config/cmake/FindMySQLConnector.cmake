# Finds the JDBC library of mysql-connector-c++, and the headers of Boost, and
# defines MySQLConnector::MySQLConnector.
include("${CMAKE_CURRENT_LIST_DIR}/InboxFindLibrary.cmake")

set(_mysql_folders jdbc mysql-cppconn/jdbc mysql-cppconn-8/jdbc)
inbox_find_library(MySQLConnector
  PACKAGE mysql-concpp TARGETS mysql::concpp-jdbc mysql::concpp-jdbc-static
  HEADER mysql_driver.h PATH_SUFFIXES ${_mysql_folders} LIBRARY mysqlcppconn)
if(TARGET "${MySQLConnector_LINK}")
  # The package names the folder above the one that has the headers.
  get_target_property(_mysql_includes ${MySQLConnector_LINK} INTERFACE_INCLUDE_DIRECTORIES)
  find_path(MYSQLCONNECTOR_INCLUDE_DIR mysql_driver.h
    HINTS ${_mysql_includes} PATH_SUFFIXES ${_mysql_folders})
endif()
find_path(MYSQLCONNECTOR_BOOST_INCLUDE_DIR boost/scoped_ptr.hpp)

set(MySQLConnector_INCLUDES "${MYSQLCONNECTOR_INCLUDE_DIR}" "${MYSQLCONNECTOR_BOOST_INCLUDE_DIR}")
inbox_provide_target(MySQLConnector MySQLConnector::MySQLConnector
  MYSQLCONNECTOR_INCLUDE_DIR MYSQLCONNECTOR_BOOST_INCLUDE_DIR)
