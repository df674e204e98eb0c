# bench: the library beside raw loops on the databases' C interfaces.
inbox_program(bench
  SOURCES
    check_raw.cpp
    enqueue.cpp
    jobs.cpp
    library.cpp
    main.cpp
    measure.cpp
    options.cpp
    process_tree.cpp
    report.cpp
    report_json.cpp
    stopwatch.cpp
    summary.cpp
  LINK inbox::actors)
target_include_directories(bench SYSTEM PRIVATE "${CLI11_INCLUDE_DIR}")

if(INBOX_NODES)
  target_sources(bench PRIVATE actor_scenarios.cpp)
  target_compile_definitions(bench PRIVATE BENCH_NODES)
  target_link_libraries(bench PRIVATE inbox::nodes)
endif()

if(INBOX_POSTGRES)
  target_sources(bench PRIVATE
    postgres_advisory.cpp
    postgres_arguments.cpp
    postgres_backlog.cpp
    postgres_waiting_keys.cpp
    postgres_workers.cpp
    postgres_workflows.cpp
    postgres_enqueue.cpp
    postgres_fair.cpp
    postgres_fifo.cpp
    postgres_held.cpp
    postgres_idle.cpp
    postgres_latency.cpp
    postgres_latency_held.cpp
    postgres_lease.cpp
    postgres_link.cpp
    postgres_listen.cpp
    postgres_long_run.cpp
    postgres_outbox.cpp
    postgres_queues.cpp
    postgres_records.cpp
    postgres_row_lock.cpp
    postgres_scenarios.cpp
    postgres_stage.cpp
    postgres_steady.cpp
    postgres_transactions.cpp
    postgres_standard.cpp)
  target_compile_definitions(bench PRIVATE BENCH_POSTGRES)
  target_link_libraries(bench PRIVATE inbox::memory inbox::postgres Pqxx::pqxx)
  if(INBOX_MONITOR)
    target_sources(bench PRIVATE postgres_metrics.cpp)
    target_compile_definitions(bench PRIVATE BENCH_MONITOR)
    target_link_libraries(bench PRIVATE inbox::monitor Httplib::httplib)
  endif()
endif()

find_package(PkgConfig QUIET)
if(INBOX_MYSQL AND PKG_CONFIG_FOUND)
  # Its own headers: the library itself needs the connector's alone.
  pkg_check_modules(MARIADB IMPORTED_TARGET libmariadb)
endif()
if(MARIADB_FOUND)
  target_sources(bench PRIVATE
    mysql_link.cpp
    mysql_loops.cpp
    mysql_scenarios.cpp
    mysql_stage.cpp)
  target_compile_definitions(bench PRIVATE BENCH_MYSQL)
  target_link_libraries(bench PRIVATE inbox::mysql PkgConfig::MARIADB)
endif()

if(INBOX_SQLITE)
  target_sources(bench PRIVATE
    sqlite_enqueue.cpp
    sqlite_file.cpp
    sqlite_loops.cpp
    sqlite_scenarios.cpp
    sqlite_stage.cpp)
  target_compile_definitions(bench PRIVATE BENCH_SQLITE)
  target_link_libraries(bench PRIVATE inbox::sqlite SQLiteCpp)
endif()

if(INBOX_POSTGRES)
  target_sources(bench PRIVATE relay_loop.cpp relay_scenarios.cpp relay_stage.cpp)
  target_link_libraries(bench PRIVATE inbox::transports)
  # The raw loops use the brokers' own client libraries.
  function(bench_broker name package library)
    string(TOUPPER ${name} option)
    if(INBOX_${option})
      target_sources(bench PRIVATE broker_${name}.cpp)
      target_compile_definitions(bench PRIVATE BENCH_${option})
      target_link_libraries(bench PRIVATE ${package}::${library})
    endif()
  endfunction()
  bench_broker(redis Hiredis hiredis)
  bench_broker(nats Nats nats)
  bench_broker(rabbitmq Rabbitmq rabbitmq)
endif()

# The advisory loop brings the names of all placeholders into its namespace.
inbox_in_batches(bench
  postgres "^(postgres|relay|broker)_"
  advisory "^postgres_advisory")

if(INBOX_NODES AND INBOX_POSTGRES AND INBOX_MYSQL AND INBOX_SQLITE)
  include(programs.cmake)
endif()

inbox_reuse_headers(bench bench_actors bench_delay bench_jobs bench_load)
