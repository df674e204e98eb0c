# A project that knows of inbox only what is installed.
cmake_minimum_required(VERSION 4.4)
project(user LANGUAGES CXX)

set(COMPONENTS actors any sqlite CACHE STRING "Components that must be there")
set(WANTED 0.1 CACHE STRING "Version of inbox that must be there")

find_package(inbox ${WANTED} REQUIRED COMPONENTS ${COMPONENTS}
  OPTIONAL_COMPONENTS oracle)
if(inbox_oracle_FOUND)
  message(FATAL_ERROR "a component that nobody installed was found")
endif()

add_executable(user main.cpp)
target_link_libraries(user PRIVATE inbox::actors inbox::sqlite)

# By the database that the environment names, or by what was saved of it.
if(inbox_any_FOUND)
  inbox_check_statements(TARGET user HEADER letter.hpp TABLES letter signed_letter
    SAVED "${CMAKE_BINARY_DIR}/tables.json")
endif()
