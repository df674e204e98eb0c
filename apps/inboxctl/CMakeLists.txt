# What programs are started through, in half a millisecond, and what ends them
# when inboxctl dies. Linked to no library of ours.
add_executable(inboxctl-launch program/launch.cpp)
add_executable(inboxctl-guard program/guard_main.cpp)
foreach(helper IN ITEMS inboxctl-launch inboxctl-guard)
  target_link_libraries(${helper} PRIVATE inbox::warnings)
  target_link_options(${helper} PRIVATE -Wl,--as-needed)
endforeach()

# Everything but main, so that tests can look at the parts.
add_library(inboxctl_parts STATIC
  command_line.cpp
  commands/asyncapi.cpp
  commands/cancel.cpp
  commands/check.cpp
  commands/counting.cpp
  commands/ddl.cpp
  commands/doctor.cpp
    commands/process_report.cpp
  commands/enqueue.cpp
  commands/left_records.cpp
  commands/list.cpp
  commands/listening.cpp
  commands/mend.cpp
  commands/mending.cpp
  commands/metrics.cpp
  commands/monitored.cpp
  commands/new_row.cpp
  commands/outbox.cpp
  commands/outbox_changes.cpp
  commands/pause.cpp
  commands/prune.cpp
  commands/rejected_rows.cpp
  commands/relay.cpp
  commands/relay_checks.cpp
  commands/relaying.cpp
  commands/schedule.cpp
  commands/serve.cpp
  commands/served_queues.cpp
  commands/serving.cpp
  commands/statements.cpp
  commands/show.cpp
  commands/stats.cpp
  commands/top.cpp
  command_groups.cpp
  completion.cpp
  duration_option.cpp
  json_text.cpp
  line_writer.cpp
  manual.cpp
  octets.cpp
  program/answer.cpp
  program/batch_answer.cpp
  program/call.cpp
  program/find.cpp
  program/guard.cpp
  program/handler.cpp
  program/input.cpp
  program/lines.cpp
  program/memory_file.cpp
  program/orphans.cpp
  program/outage.cpp
  program/run.cpp
  program/spawn.cpp
  program/spawner.cpp
  progress.cpp
  reporter.cpp
  secrets.cpp
  text_table.cpp
  who.cpp
  whole_number.cpp
  workspace.cpp
  commands/init.cpp
  commands/migrate.cpp
  commands/migrate_queues.cpp
  commands/shared_tables.cpp
  config_file.cpp
  adopt/adopt.cpp
  adopt/options.cpp
  adopt/questions.cpp
  adopt/report.cpp
  commands/enqueued_jobs.cpp
  escaped_output.cpp
  input/iconv_decoder.cpp
  input/payload_parser.cpp
  input/read_payloads.cpp
  input/spool.cpp
  commands/ingest.cpp
  program/http_handler.cpp
  commands/signal.cpp
  commands/actor.cpp
  commands/actor_keys.cpp
  commands/actor_list.cpp
  commands/actor_send.cpp
  commands/actor_text.cpp
  commands/erase.cpp
  commands/mail.cpp
  commands/mail_list.cpp
  commands/step_list.cpp
  commands/result.cpp
  commands/waiting_enqueue.cpp
  commands/node_access.cpp
  program/job_dispatch.cpp
  program/long_running.cpp
  program/worker_process.cpp
  program/worker_protocol.cpp
  program/worker_supervisor.cpp
  commands/outbox_broker.cpp
  commands/job_filter.cpp
  commands/job_status.cpp
  commands/actor_guard.cpp
  commands/start_checks.cpp
  undeclared_outboxes.cpp)
target_include_directories(inboxctl_parts PUBLIC "${CMAKE_CURRENT_SOURCE_DIR}")
target_include_directories(inboxctl_parts SYSTEM PUBLIC "${CLI11_INCLUDE_DIR}")
target_link_libraries(inboxctl_parts
  PUBLIC inbox::actors inbox::any inbox::transports
  PRIVATE inbox::warnings)
if(TARGET inbox::http)
  target_link_libraries(inboxctl_parts PRIVATE inbox::http)
  target_compile_definitions(inboxctl_parts PRIVATE INBOXCTL_WITH_HTTP)
endif()
if(TARGET inbox::monitor)
  target_sources(inboxctl_parts PRIVATE
    commands/service_figures.cpp commands/ui.cpp)
  target_link_libraries(inboxctl_parts PRIVATE
    inbox::monitor Httplib::httplib)
  target_compile_definitions(inboxctl_parts PRIVATE INBOXCTL_WITH_MONITOR)
endif()
if(TARGET inbox::nodes)
  target_sources(inboxctl_parts PRIVATE commands/node.cpp)
  target_link_libraries(inboxctl_parts PRIVATE inbox::nodes)
  target_compile_definitions(inboxctl_parts PRIVATE INBOXCTL_WITH_NODES)
endif()

# A precompiled header needs the options with which it was made.
set_target_properties(inboxctl_parts PROPERTIES POSITION_INDEPENDENT_CODE ON)
target_precompile_headers(inboxctl_parts REUSE_FROM inbox_actors)

# Only "commands" includes CLI11, which is slow to compile.
inbox_in_batches(inboxctl_parts
  commands "^(adopt/|commands/|command_groups|command_line|completion|duration_option|manual|whole_number)")

inbox_program(inboxctl SOURCES main.cpp LINK inboxctl_parts)
# They lie beside it, in the build as when installed.
add_dependencies(inboxctl inboxctl-launch inboxctl-guard)
add_custom_command(TARGET inboxctl POST_BUILD
  COMMAND inboxctl manual > inboxctl.1 BYPRODUCTS inboxctl.1)

install(TARGETS inboxctl inboxctl-launch inboxctl-guard COMPONENT inboxctl)
install(FILES "${CMAKE_CURRENT_BINARY_DIR}/inboxctl.1"
  DESTINATION "${CMAKE_INSTALL_MANDIR}/man1" COMPONENT inboxctl)
install(FILES "${PROJECT_SOURCE_DIR}/config/completion/inboxctl"
  DESTINATION "${CMAKE_INSTALL_DATADIR}/bash-completion/completions"
  COMPONENT inboxctl)
install(FILES "${PROJECT_SOURCE_DIR}/config/completion/inboxctl.fish"
  DESTINATION "${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d"
  COMPONENT inboxctl)
install(FILES "${PROJECT_SOURCE_DIR}/config/completion/_inboxctl"
  DESTINATION "${CMAKE_INSTALL_DATADIR}/zsh/site-functions"
  COMPONENT inboxctl)
install(FILES "${PROJECT_SOURCE_DIR}/config/inboxctl.service"
  DESTINATION lib/systemd/system COMPONENT inboxctl)
install(FILES "${PROJECT_SOURCE_DIR}/config/Dockerfile"
  "${PROJECT_SOURCE_DIR}/config/inboxctl.example.toml"
  "${PROJECT_SOURCE_DIR}/config/monitoring/grafana.json"
  "${PROJECT_SOURCE_DIR}/config/monitoring/inbox.rules.yml"
  DESTINATION "${CMAKE_INSTALL_DATADIR}/inboxctl" COMPONENT inboxctl)
install(PROGRAMS "${PROJECT_SOURCE_DIR}/apps/demos/workers/worker.py"
  "${PROJECT_SOURCE_DIR}/apps/demos/workers/worker.mjs"
  DESTINATION "${CMAKE_INSTALL_DATADIR}/inboxctl" COMPONENT inboxctl)
