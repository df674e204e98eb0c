# The programs that the script compare runs. They use only installed headers,
# so that beside/ can also build them against an earlier release.
set(here "${CMAKE_CURRENT_LIST_DIR}")

add_library(bench_load STATIC
  "${here}/application.cpp" "${here}/meter.cpp" "${here}/process_tree.cpp")
set_target_properties(bench_load PROPERTIES CXX_EXTENSIONS OFF UNITY_BUILD ON)
target_include_directories(bench_load SYSTEM PUBLIC "${CLI11_INCLUDE_DIR}")
target_link_libraries(bench_load
  PUBLIC inbox::actors inbox::any inbox::mysql inbox::postgres inbox::sqlite
    MySQLConnector::MySQLConnector Pqxx::pqxx SQLiteCpp
  PRIVATE $<TARGET_NAME_IF_EXISTS:inbox::warnings>)

inbox_program(bench_actors
  SOURCES "${here}/durable_actors.cpp" LINK bench_load inbox::nodes CAF::io)
inbox_program(bench_delay SOURCES "${here}/start_delay.cpp" LINK bench_load)
inbox_program(bench_jobs
  SOURCES "${here}/steady_jobs.cpp" LINK bench_load inbox::transports)
