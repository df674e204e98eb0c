# What every database writes alike.
inbox_library(sql
  SOURCES
    inbox/sql/answers.cpp
    inbox/sql/build.cpp
    inbox/sql/called_trip.cpp
    inbox/sql/claims.cpp
    inbox/sql/common_dialect.cpp
    inbox/sql/custom.cpp
    inbox/sql/examine.cpp
    inbox/sql/fetch.cpp
    inbox/sql/fifo.cpp
    inbox/sql/history.cpp
    inbox/sql/inspect.cpp
    inbox/sql/key_counts.cpp
    inbox/sql/keyed_trip.cpp
    inbox/sql/lent_trip.cpp
    inbox/sql/lists.cpp
    inbox/sql/lock_key.cpp
    inbox/sql/login.cpp
    inbox/sql/mend.cpp
    inbox/sql/records.cpp
    inbox/sql/request_keys.cpp
    inbox/sql/row_writes.cpp
    inbox/sql/schema.cpp
    inbox/sql/session_locks.cpp
    inbox/sql/settlements.cpp
    inbox/sql/tables.cpp
    inbox/sql/unique_rows.cpp
    inbox/sql/standard_schema.cpp
    inbox/sql/similar_groups.cpp
    inbox/sql/writing_trip.cpp
    inbox/sql/contended_jobs.cpp
    inbox/sql/search.cpp
    inbox/sql/search_passes.cpp
    inbox/sql/key_order.cpp
    inbox/sql/turns.cpp
  PUBLIC inbox::core)

# Postgres
if(INBOX_POSTGRES)
  inbox_library(postgres
    SOURCES
      inbox/postgres/address.cpp
      inbox/postgres/advisory.cpp
      inbox/postgres/advisory_trip.cpp
      inbox/postgres/bind.cpp
      inbox/postgres/claim.cpp
      inbox/postgres/client.cpp
      inbox/postgres/column_text.cpp
      inbox/postgres/connection.cpp
      inbox/postgres/decode.cpp
      inbox/postgres/dialect.cpp
      inbox/postgres/encode.cpp
      inbox/postgres/enqueue.cpp
      inbox/postgres/c_api.cpp
      inbox/postgres/caller.cpp
      inbox/postgres/pqxx_caller.cpp
      inbox/postgres/errors.cpp
      inbox/postgres/examine.cpp
      inbox/postgres/fifo.cpp
      inbox/postgres/guarded_settlements.cpp
      inbox/postgres/inspect.cpp
      inbox/postgres/lease_trip.cpp
      inbox/postgres/link.cpp
      inbox/postgres/listener.cpp
      inbox/postgres/pipeline.cpp
      inbox/postgres/pool.cpp
      inbox/postgres/bounded_locks.cpp
      inbox/postgres/pooler.cpp
      inbox/postgres/pqxx.cpp
      inbox/postgres/prepared.cpp
      inbox/postgres/row_lock_trip.cpp
      inbox/postgres/rows.cpp
      inbox/postgres/schema.cpp
      inbox/postgres/session.cpp
      inbox/postgres/set_up.cpp
      inbox/postgres/settled_answers.cpp
      inbox/postgres/shared_commit.cpp
      inbox/postgres/tables.cpp
      inbox/postgres/standard_schema.cpp
      inbox/postgres/online_changes.cpp
      inbox/postgres/index_activity.cpp
      inbox/postgres/surveyor.cpp
      inbox/postgres/endpoints.cpp
      inbox/postgres/hazards.cpp
      inbox/postgres/sequences.cpp
      inbox/postgres/login.cpp
      inbox/postgres/unusable_indexes.cpp
      inbox/postgres/write_rows.cpp
      inbox/postgres/outbox_schema.cpp
      inbox/postgres/key_claim.cpp
      inbox/postgres/turns.cpp
      inbox/postgres/citus.cpp
      inbox/postgres/citus_transactions.cpp
    HEADERS
      inbox/postgres/enqueue.hpp
      inbox/postgres/c_api.hpp
      inbox/postgres/jobs.hpp
      inbox/postgres/signal.hpp
      inbox/postgres/pool.hpp
      inbox/postgres/transaction.hpp
    PUBLIC inbox::core Pqxx::pqxx
    PRIVATE inbox::sql)
endif()

# MySQL and MariaDB
if(INBOX_MYSQL)
  inbox_library(mysql
    SOURCES
      inbox/mysql/address.cpp
      inbox/mysql/advisory.cpp
      inbox/mysql/advisory_trip.cpp
      inbox/mysql/bind.cpp
      inbox/mysql/cells.cpp
      inbox/mysql/claim.cpp
      inbox/mysql/client.cpp
      inbox/mysql/client_options.cpp
      inbox/mysql/connection.cpp
      inbox/mysql/dialect.cpp
      inbox/mysql/enqueue.cpp
      inbox/mysql/errors.cpp
      inbox/mysql/examine.cpp
      inbox/mysql/fifo.cpp
      inbox/mysql/inspect.cpp
      inbox/mysql/lease_trip.cpp
      inbox/mysql/lent_session.cpp
      inbox/mysql/link.cpp
      inbox/mysql/link_transactions.cpp
      inbox/mysql/lock_limit.cpp
      inbox/mysql/locked_rows.cpp
      inbox/mysql/pool.cpp
      inbox/mysql/prepared_queue.cpp
      inbox/mysql/row_lock_trip.cpp
      inbox/mysql/schema.cpp
      inbox/mysql/server.cpp
      inbox/mysql/session.cpp
      inbox/mysql/set_up.cpp
      inbox/mysql/tables.cpp
      inbox/mysql/standard_schema.cpp
      inbox/mysql/online_changes.cpp
      inbox/mysql/cluster.cpp
      inbox/mysql/insert_text.cpp
      inbox/mysql/keepalive_check.cpp
      inbox/mysql/key_checks.cpp
      inbox/mysql/tls.cpp
      inbox/mysql/surveyor.cpp
      inbox/mysql/outbox_schema.cpp
      inbox/mysql/key_claim.cpp
      inbox/mysql/turns.cpp
      inbox/mysql/unique_keys.cpp
    HEADERS
      inbox/mysql/enqueue.hpp
      inbox/mysql/jobs.hpp
      inbox/mysql/signal.hpp
      inbox/mysql/pool.hpp
      inbox/mysql/transaction.hpp
    PUBLIC inbox::core
    PRIVATE inbox::sql MySQLConnector::MySQLConnector Threads::Threads ${CMAKE_DL_LIBS})
endif()

# SQLite
if(INBOX_SQLITE)
  inbox_library(sqlite
    SOURCES
      inbox/sqlite/caller_transaction.cpp
      inbox/sqlite/claim_rows.cpp
      inbox/sqlite/connection.cpp
      inbox/sqlite/dialect.cpp
      inbox/sqlite/due_times.cpp
      inbox/sqlite/enqueue.cpp
      inbox/sqlite/errors.cpp
      inbox/sqlite/examine.cpp
      inbox/sqlite/fetch.cpp
      inbox/sqlite/file_facts.cpp
      inbox/sqlite/file_locks.cpp
      inbox/sqlite/inspect.cpp
      inbox/sqlite/key_book.cpp
      inbox/sqlite/location.cpp
      inbox/sqlite/open_file.cpp
      inbox/sqlite/pool.cpp
      inbox/sqlite/prepared.cpp
      inbox/sqlite/prepared_queue.cpp
      inbox/sqlite/row_events.cpp
      inbox/sqlite/schema.cpp
      inbox/sqlite/session_keys.cpp
      inbox/sqlite/shared_writer.cpp
      inbox/sqlite/statement_keys.cpp
      inbox/sqlite/statement_values.cpp
      inbox/sqlite/tables.cpp
      inbox/sqlite/temporary.cpp
      inbox/sqlite/times.cpp
      inbox/sqlite/trip_run.cpp
      inbox/sqlite/unreadable_times.cpp
      inbox/sqlite/write_queue.cpp
      inbox/sqlite/standard_schema.cpp
      inbox/sqlite/online_changes.cpp
      inbox/sqlite/index_checks.cpp
      inbox/sqlite/wal_check.cpp
      inbox/sqlite/surveyor.cpp
      inbox/sqlite/outbox_schema.cpp
      inbox/sqlite/key_claim.cpp
    HEADERS
      inbox/sqlite/enqueue.hpp
      inbox/sqlite/c_api.hpp
      inbox/sqlite/jobs.hpp
      inbox/sqlite/signal.hpp
      inbox/sqlite/pool.hpp
      inbox/sqlite/temporary.hpp
      inbox/sqlite/transaction.hpp
    PUBLIC inbox::core
    PRIVATE inbox::sql SQLiteCpp Threads::Threads)
endif()

# A broker within the process
inbox_library(memory
  SOURCES
    inbox/memory/broker.cpp
    inbox/memory/mailbox.cpp
    inbox/memory/session.cpp
    inbox/memory/store.cpp
  HEADERS
    inbox/memory/broker.hpp
    inbox/memory/mailbox.hpp
    inbox/memory/store.hpp
  PUBLIC inbox::core)

# A broker between processes, over Redis
if(INBOX_REDIS)
  inbox_library(redis
    SOURCES
      inbox/redis/address.cpp
      inbox/redis/broker.cpp
      inbox/redis/envelope.cpp
      inbox/redis/kept_links.cpp
      inbox/redis/link.cpp
      inbox/redis/subscriber.cpp
      inbox/redis/tls.cpp
      inbox/redis/stream_entry.cpp
      inbox/redis/stream_sink.cpp
      inbox/redis/stream_source.cpp
      inbox/redis/stream_url.cpp
      inbox/redis/message_limit.cpp
    HEADERS
      inbox/redis/broker.hpp
      inbox/redis/transport.hpp
    PUBLIC inbox::core
    PRIVATE inbox::memory Hiredis::hiredis Threads::Threads)
endif()

# NATS JetStream
if(INBOX_NATS)
  inbox_library(nats
    SOURCES
      inbox/nats/address.cpp
      inbox/nats/connection.cpp
      inbox/nats/consumer.cpp
      inbox/nats/message.cpp
      inbox/nats/publisher.cpp
      inbox/nats/sink.cpp
      inbox/nats/source.cpp
    HEADERS
      inbox/nats/transport.hpp
    PUBLIC inbox::core
    PRIVATE Nats::nats Threads::Threads)
endif()

# RabbitMQ
if(INBOX_RABBITMQ)
  inbox_library(rabbitmq
    SOURCES
      inbox/rabbitmq/address.cpp
      inbox/rabbitmq/confirm_channel.cpp
      inbox/rabbitmq/connection.cpp
      inbox/rabbitmq/consumer.cpp
      inbox/rabbitmq/exchange_sink.cpp
      inbox/rabbitmq/new_socket.cpp
      inbox/rabbitmq/pending_confirms.cpp
      inbox/rabbitmq/properties.cpp
      inbox/rabbitmq/queue_source.cpp
    HEADERS
      inbox/rabbitmq/transport.hpp
    PUBLIC inbox::core
    PRIVATE Rabbitmq::rabbitmq)
endif()

# Kafka
if(INBOX_KAFKA)
  inbox_library(kafka
    SOURCES
      inbox/kafka/client.cpp
      inbox/kafka/configuration.cpp
      inbox/kafka/consumer.cpp
      inbox/kafka/group_offsets.cpp
      inbox/kafka/group_source.cpp
      inbox/kafka/producer.cpp
      inbox/kafka/records.cpp
      inbox/kafka/topic_sink.cpp
    HEADERS
      inbox/kafka/transport.hpp
    PUBLIC inbox::core
    PRIVATE Rdkafka::rdkafka)
endif()

# Webhooks
if(INBOX_HTTP)
  inbox_library(http
    SOURCES
      inbox/http/client.cpp
      inbox/http/endpoint.cpp
      inbox/http/parallel_post.cpp
      inbox/http/request_headers.cpp
      inbox/http/signature.cpp
      inbox/http/transfer.cpp
      inbox/http/webhook_sink.cpp
    HEADERS
      inbox/http/client.hpp
      inbox/http/transport.hpp
    PUBLIC inbox::core
    PRIVATE CURL::libcurl OpenSSL::Crypto)
endif()

# Any transport by URL
inbox_library(transports
  SOURCES inbox/transports/by_url.cpp
  HEADERS inbox/transports/by_url.hpp
  PUBLIC inbox::core)
foreach(transport IN ITEMS redis nats rabbitmq kafka http)
  if(TARGET inbox_${transport})
    string(TOUPPER ${transport} option)
    target_link_libraries(inbox_transports PRIVATE inbox::${transport})
    target_compile_definitions(inbox_transports PRIVATE INBOX_WITH_${option})
  endif()
endforeach()

# Any database by URL
inbox_library(any
  SOURCES
    inbox/any/by_url.cpp
    inbox/any/check_statements.cpp
    inbox/any/doctor.cpp
    inbox/any/saved_tables.cpp
  HEADERS
    inbox/any/by_url.hpp
    inbox/any/check_statements.hpp
    inbox/any/detail/detect_pooler.hpp
    inbox/any/doctor.hpp
  PUBLIC inbox::core inbox::sql)
if(INBOX_POSTGRES)
  target_link_libraries(inbox_any PRIVATE inbox::postgres)
  target_compile_definitions(inbox_any PRIVATE INBOX_WITH_POSTGRES
    PUBLIC ${Pqxx_DEFINITIONS})
endif()
if(INBOX_MYSQL)
  target_link_libraries(inbox_any PRIVATE inbox::mysql)
  target_compile_definitions(inbox_any PRIVATE INBOX_WITH_MYSQL)
endif()
if(INBOX_SQLITE)
  target_link_libraries(inbox_any PRIVATE inbox::sqlite)
  target_compile_definitions(inbox_any PRIVATE INBOX_WITH_SQLITE)
  # GCC uses a precompiled header only if nothing is included before it.
  set(headers "$<TARGET_PROPERTY:PRECOMPILE_HEADERS>$<TARGET_PROPERTY:PRECOMPILE_HEADERS_REUSE_FROM>")
  foreach(target IN ITEMS inbox_any inbox_sqlite)
    target_compile_options(${target} INTERFACE
      "$<$<AND:$<COMPILE_LANGUAGE:CXX>,$<NOT:$<BOOL:${headers}>>>:${inbox_sqlite_option}>")
  endforeach()
endif()

get_property(components GLOBAL PROPERTY INBOX_COMPONENTS)
list(REMOVE_ITEM components core)
foreach(component IN LISTS components)
  target_precompile_headers(inbox_${component} REUSE_FROM inbox_core)
  inbox_in_batches(inbox_${component})
endforeach()
