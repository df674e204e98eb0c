set(libraries inbox::actors inbox::any inbox::mysql inbox::nodes inbox::postgres
  inbox::sqlite inbox::transports MySQLConnector::MySQLConnector SQLiteCpp)

inbox_program(fault_workload SOURCES main.cpp producer.cpp service.cpp LINK ${libraries})
set_target_properties(fault_workload PROPERTIES UNITY_BUILD ON)
# The driver finds this program beside the other.
inbox_program(fault_front SOURCES front.cpp LINK ${libraries})
add_dependencies(fault_workload fault_front)
