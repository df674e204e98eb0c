# The workload. As a project of its own, it builds against an installed release.
cmake_minimum_required(VERSION 3.25)
set(sources main.cpp producer.cpp service.cpp)
set(libraries inbox::actors inbox::any inbox::mysql inbox::nodes inbox::postgres
  inbox::sqlite inbox::transports MySQLConnector::MySQLConnector SQLiteCpp)

if(COMMAND inbox_program)
  inbox_program(fault_workload SOURCES ${sources} LINK ${libraries})
  target_compile_definitions(fault_workload PRIVATE WORKLOAD_HAS_VERSIONS)
else()
  project(fault_workload LANGUAGES CXX)
  find_package(inbox REQUIRED)
  add_executable(fault_workload ${sources})
  target_link_libraries(fault_workload PRIVATE ${libraries})
  install(TARGETS fault_workload)
endif()
set_target_properties(fault_workload PROPERTIES UNITY_BUILD ON)
