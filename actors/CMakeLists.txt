# The running system over CAF.
inbox_library(actors
  SOURCES
    inbox/actors/blocking_request.cpp
    inbox/actors/body.cpp
    inbox/actors/caf_error.cpp
    inbox/actors/caf_reports.cpp
    inbox/actors/client/client_actor.cpp
    inbox/actors/client/database_client.cpp
    inbox/actors/client/handle_requests.cpp
    inbox/actors/client/queue_messages.cpp
    inbox/actors/client/queue_requests.cpp
    inbox/actors/client/result_waits.cpp
    inbox/actors/client/result_watcher.cpp
    inbox/actors/control/control_actor.cpp
    inbox/actors/control/control_tables.cpp
    inbox/actors/delivery_log.cpp
    inbox/actors/detail/start_checks.cpp
    inbox/actors/host_options.cpp
    inbox/actors/ingest/ingest_part.cpp
    inbox/actors/ingest/ingest_reader.cpp
    inbox/actors/ingest/ingest_store.cpp
    inbox/actors/lease/endings.cpp
    inbox/actors/lease/lease_flow.cpp
    inbox/actors/lease/leaseholder.cpp
    inbox/actors/lease/settler.cpp
    inbox/actors/locks/lock_registry.cpp
    inbox/actors/locks/session_claims.cpp
    inbox/actors/locks/session_cursor.cpp
    inbox/actors/locks/session_threads.cpp
    inbox/actors/locks/session_work.cpp
    inbox/actors/message.cpp
    inbox/actors/notify/ended_jobs.cpp
    inbox/actors/notify/listener.cpp
    inbox/actors/notify/lookout.cpp
    inbox/actors/notify/probe_plan.cpp
    inbox/actors/outbox/broker_link.cpp
    inbox/actors/outbox/message_id.cpp
    inbox/actors/outbox/outbox.cpp
    inbox/actors/outbox/outbox_actor.cpp
    inbox/actors/outbox/outbox_client.cpp
    inbox/actors/outbox/outbox_core.cpp
    inbox/actors/outbox/outbox_part.cpp
    inbox/actors/outbox/pruning.cpp
    inbox/actors/outbox/record_message.cpp
    inbox/actors/outbox/records.cpp
    inbox/actors/outbox/relay.cpp
    inbox/actors/outbox/resend_policy.cpp
    inbox/actors/outbox/resend_task.cpp
    inbox/actors/outbox/send_policy.cpp
    inbox/actors/outbox/send_throttle.cpp
    inbox/actors/outbox/send_window.cpp
    inbox/actors/outbox/tracker.cpp
    inbox/actors/queue/claim_surveyor.cpp
    inbox/actors/queue/claimer.cpp
    inbox/actors/queue/direct_claims.cpp
    inbox/actors/queue/payload_loader.cpp
    inbox/actors/queue/queue_runtime.cpp
    inbox/actors/queue/supervisor.cpp
    inbox/actors/queue/worker_factory.cpp
    inbox/actors/queue_commands.cpp
    inbox/actors/result_reader.cpp
    inbox/actors/schedule/schedule_cursor.cpp
    inbox/actors/schedule/scheduler.cpp
    inbox/actors/service.cpp
    inbox/actors/service/actor_waker.cpp
    inbox/actors/service/declared_queues.cpp
    inbox/actors/service/end.cpp
    inbox/actors/service/heartbeat.cpp
    inbox/actors/service/periodic_part.cpp
    inbox/actors/service/pruner.cpp
    inbox/actors/service/queue_set.cpp
    inbox/actors/service/queue_set_connect.cpp
    inbox/actors/service/queue_shard.cpp
    inbox/actors/service/request_writer.cpp
    inbox/actors/service/router.cpp
    inbox/actors/service/scheduler_actor.cpp
    inbox/actors/service/signal_watch.cpp
    inbox/actors/service/startup.cpp
    inbox/actors/sessions/connection_pool.cpp
    inbox/actors/sessions/periodic_job.cpp
    inbox/actors/sessions/pool_watches.cpp
    inbox/actors/sessions/schema_watch.cpp
    inbox/actors/sessions/session.cpp
    inbox/actors/sessions/session_pool.cpp
    inbox/actors/sessions/shard_pools.cpp
    inbox/actors/sessions/shared_session.cpp
    inbox/actors/sessions/trouble_watch.cpp
    inbox/actors/spawn_service.cpp
    inbox/actors/workers/actor_call_book.cpp
    inbox/actors/workers/actor_caller.cpp
    inbox/actors/workers/actor_workers.cpp
    inbox/actors/workers/after_calls.cpp
    inbox/actors/workers/async_line.cpp
    inbox/actors/workers/batch_workers.cpp
    inbox/actors/workers/call_ends.cpp
    inbox/actors/workers/call_path.cpp
    inbox/actors/workers/call_timeouts.cpp
    inbox/actors/workers/handler_pool.cpp
    inbox/actors/workers/key_limits.cpp
    inbox/actors/workers/log_queue.cpp
    inbox/actors/workers/permits.cpp
    inbox/actors/workers/rate_table.cpp
    inbox/actors/workers/remote_call.cpp
    inbox/actors/workers/running_batch.cpp
    inbox/actors/workers/task_thread.cpp
    inbox/actors/workers/thread_team.cpp
    inbox/actors/workers/thread_workers.cpp
    inbox/actors/workflow/message_meter.cpp
    inbox/actors/workflow/recent_keys.cpp
    inbox/actors/workflow/signal_router.cpp
    inbox/actors/workflow/workflow_calls.cpp
    inbox/actors/workflow/workflow_workers.cpp
    inbox/actors/writer/batch_writer.cpp
    inbox/actors/writer/job_writer.cpp
    inbox/actors/writer/shared_write.cpp
    inbox/actors/writer/write_backlog.cpp
    inbox/actors/writer/write_transaction.cpp
    inbox/actors/writer/writer_actor.cpp
  HEADERS
    inbox/actors/actor_handler.hpp
    inbox/actors/async_handler.hpp
    inbox/actors/caf.hpp
    inbox/actors/caf_config.hpp
    inbox/actors/caf_error.hpp
    inbox/actors/caf_messages.hpp
    inbox/actors/caf_reports.hpp
    inbox/actors/counters.hpp
    inbox/actors/detail/json_inspector.hpp
    inbox/actors/detail/json_values.hpp
    inbox/actors/detail/queue_requests.hpp
    inbox/actors/detail/start_checks.hpp
    inbox/actors/detail/typed_jobs.hpp
    inbox/actors/detail/uri_text.hpp
    inbox/actors/durable_handle.hpp
    inbox/actors/host_options.hpp
    inbox/actors/inspected.hpp
    inbox/actors/job_info.hpp
    inbox/actors/local_request.hpp
    inbox/actors/message.hpp
    inbox/actors/outbox.hpp
    inbox/actors/outbox/relay.hpp
    inbox/actors/queue_actor.hpp
    inbox/actors/queue_messages.hpp
    inbox/actors/relay_factory.hpp
    inbox/actors/remote_workers.hpp
    inbox/actors/result_reader.hpp
    inbox/actors/service.hpp
    inbox/actors/service/signal_watch.hpp
    inbox/actors/service_settings.hpp
    inbox/actors/service_snapshot.hpp
    inbox/actors/spawn_service.hpp
    inbox/actors/time_histogram.hpp
    inbox/caf.hpp
    inbox/inbox.hpp
  PUBLIC inbox::core CAF::core Threads::Threads)

set(INBOX_FIRST_TYPE_ID "" CACHE STRING
  "The first of the 200 CAF 1.x type ids that libinbox uses; 1000 when empty")
if(INBOX_FIRST_TYPE_ID)
  target_compile_definitions(inbox_actors PUBLIC INBOX_FIRST_TYPE_ID=${INBOX_FIRST_TYPE_ID})
endif()

# CAF takes most of the time that a source of actors is compiled for.
target_precompile_headers(inbox_actors PRIVATE
  <algorithm> <filesystem> <future> <map> <random> <ranges> <nlohmann/json.hpp>
  <inbox/actors/caf.hpp> <inbox/actors/service.hpp> <inbox/admin.hpp>
  <inbox/job_queue.hpp> <inbox/statements/driver.hpp> <inbox/workflow.hpp>)

# For tests of services that use the others
inbox_library(testing
  SOURCES
    inbox/testing/deliver.cpp
    inbox/testing/test_service.cpp
  HEADERS
    inbox/testing/deliver.hpp
    inbox/testing/test_service.hpp
  PUBLIC inbox::actors)
target_precompile_headers(inbox_testing REUSE_FROM inbox_actors)
inbox_in_batches(inbox_testing)

# Metrics as text need no HTTP server, so inbox::actors provides them.
target_sources(inbox_actors PRIVATE inbox/monitor/metrics.cpp
  PUBLIC FILE_SET HEADERS FILES inbox/monitor/metrics.hpp)

# Only programs that use host_options link the configuration reader.
inbox_in_batches(inbox_actors
  options "/host_options"
  queues "/(control|lease|locks|notify|queue|workers)/"
  outbox "/(client|ingest|outbox|schedule)/")

# Figures, health and a page to look at, over HTTP
if(INBOX_MONITOR)
  # The page's files become texts of the library.
  set(page_files "")
  foreach(name IN ITEMS index.html page.css
      actor_list.js actor_mail.js actor_parts.js actor_report.js mail_actions.js
      danger_zone.js dialogs.css erase.js failure_rows.js
      actions.js ask.js drawing.js job.js job_parts.js job_table.js outboxes.js
      keys.js matches.js page.js plots.js processes.js
      redraw.js route.js rows.js schedules.js search.js timeline.js
      words.js zones.js
      find.js find_results.js overview.js queue_page.js queue_status.js)
    set(file "${CMAKE_CURRENT_SOURCE_DIR}/inbox/monitor/ui/page/${name}")
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${file}")
    file(READ "${file}" text)
    string(APPEND page_files "\n{\"${name}\", R\"page(${text})page\"},")
  endforeach()
  configure_file(inbox/monitor/ui/page.cpp.in page.cpp @ONLY)

  inbox_library(monitor
    SOURCES
      inbox/monitor/looks/look_loop.cpp
      inbox/monitor/looks/queue_look.cpp
      inbox/monitor/looks/table_figures.cpp
      inbox/monitor/monitor.cpp
      inbox/monitor/ui.cpp
      inbox/monitor/ui/action_routes.cpp
      inbox/monitor/ui/actor_routes.cpp
      inbox/monitor/ui/actor_views.cpp
      inbox/monitor/ui/job_routes.cpp
      inbox/monitor/ui/job_search.cpp
      inbox/monitor/ui/page_access.cpp
      inbox/monitor/ui/queue_plots.cpp
      inbox/monitor/ui/queue_questions.cpp
      inbox/monitor/ui/row_history.cpp
      inbox/monitor/ui/workflow_steps.cpp
      inbox/monitor/web_server.cpp
      "${CMAKE_CURRENT_BINARY_DIR}/page.cpp"
      inbox/monitor/ui/page_routes.cpp
      inbox/monitor/ui/page_server.cpp
    HEADERS
      inbox/monitor/monitor.hpp
      inbox/monitor/ui.hpp
    PUBLIC inbox::actors
    PRIVATE Httplib::httplib)
  target_precompile_headers(inbox_monitor REUSE_FROM inbox_actors)
  inbox_in_batches(inbox_monitor)
endif()

# Worker nodes and front nodes, over CAF's TCP module
if(INBOX_NODES)
  inbox_library(nodes
    SOURCES
      inbox/actors/nodes/front_book.cpp
      inbox/actors/nodes/front_calls.cpp
      inbox/actors/nodes/front_client.cpp
      inbox/actors/nodes/front_desk.cpp
      inbox/actors/nodes/front_node.cpp
      inbox/actors/nodes/front_wire.cpp
      inbox/actors/nodes/gate.cpp
      inbox/actors/nodes/link.cpp
      inbox/actors/nodes/network.cpp
      inbox/actors/nodes/node_book.cpp
      inbox/actors/nodes/node_hub.cpp
      inbox/actors/nodes/node_options.cpp
      inbox/actors/nodes/node_port.cpp
      inbox/actors/nodes/proof.cpp
      inbox/actors/nodes/reachable.cpp
      inbox/actors/nodes/received_rows.cpp
      inbox/actors/nodes/server_choice.cpp
      inbox/actors/nodes/service_address.cpp
      inbox/actors/nodes/service_seat.cpp
      inbox/actors/nodes/tls.cpp
      inbox/actors/nodes/wire.cpp
      inbox/actors/nodes/worker_node.cpp
      inbox/actors/nodes/node_workers.cpp
    HEADERS
      inbox/actors/offered_queue.hpp
      inbox/actors/front_node.hpp
      inbox/actors/node_access.hpp
      inbox/actors/node_options.hpp
      inbox/actors/node_port.hpp
      inbox/actors/worker_node.hpp
    PUBLIC inbox::actors
    PRIVATE CAF::io CAF::openssl OpenSSL::SSL)
  target_precompile_headers(inbox_nodes REUSE_FROM inbox_actors)
  inbox_in_batches(inbox_nodes options "/node_options")
endif()
