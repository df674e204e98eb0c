# The workload. As a project of its own, it builds against an installed release.
cmake_minimum_required(VERSION 4.4)
set(sources main.cpp producer.cpp service.cpp)
set(libraries inbox::actors inbox::any inbox::mysql inbox::nodes inbox::postgres
  inbox::sqlite inbox::transports MySQLConnector::MySQLConnector SQLiteCpp)

if(COMMAND inbox_program)
  inbox_program(fault_workload SOURCES ${sources} LINK ${libraries})
  target_compile_definitions(fault_workload PRIVATE WORKLOAD_HAS_VERSIONS)
  # No release has front nodes. The driver finds this program beside the other.
  inbox_program(fault_front SOURCES front.cpp LINK ${libraries})
  add_dependencies(fault_workload fault_front)
else()
  project(fault_workload LANGUAGES CXX)
  find_package(inbox REQUIRED)
  add_executable(fault_workload ${sources})
  target_link_libraries(fault_workload PRIVATE ${libraries})
  if(inbox_VERSION VERSION_GREATER_EQUAL 0.4)
    target_compile_definitions(fault_workload PRIVATE WORKLOAD_HAS_VERSIONS)
  endif()
  install(TARGETS fault_workload)
endif()
set_target_properties(fault_workload PROPERTIES UNITY_BUILD ON)
