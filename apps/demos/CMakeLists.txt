# One idea each; the README quotes them.
if(INBOX_SQLITE)
  foreach(demo IN ITEMS 00_first_job 01_first_queue 02_retries 03_actor_handler 04_batches
          05_enqueue 06_custom_statements 07_transactions 08_publishing 11_row_mode
          15_schedules 17_typed_actor own_table traces unique_tasks)
    inbox_program(${demo} SOURCES ${demo}.cpp
      LINK inbox::actors inbox::sqlite SQLiteCpp)
  endforeach()
  foreach(demo IN ITEMS 09_outbox 10_recorded_order 14_by_hand)
    inbox_program(${demo} SOURCES ${demo}.cpp
      LINK inbox::actors inbox::memory inbox::sqlite SQLiteCpp)
  endforeach()
  inbox_program(12_testing SOURCES 12_testing.cpp LINK inbox::testing inbox::sqlite)
  inbox_program(results SOURCES results.cpp LINK inbox::actors inbox::sqlite SQLiteCpp)
  inbox_program(16_admin SOURCES 16_admin.cpp LINK inbox::sqlite)
  inbox_program(orders SOURCES orders.cpp orders/shop.cpp orders/store.cpp
    LINK inbox::actors inbox::memory inbox::sqlite SQLiteCpp)
  if(TARGET inbox::redis)
    target_link_libraries(orders PRIVATE inbox::redis)
    target_compile_definitions(orders PRIVATE ORDERS_WITH_REDIS)
  endif()
endif()

inbox_program(custom_sink SOURCES custom_sink.cpp LINK inbox::core)

if(INBOX_POSTGRES)
  inbox_program(13_own_dialect SOURCES 13_own_dialect.cpp
    LINK inbox::actors inbox::postgres)
  inbox_program(outbox_relay SOURCES outbox_relay.cpp
    LINK inbox::actors inbox::postgres inbox::transports)
  inbox_program(18_postgres_tutorial SOURCES 18_postgres_tutorial.cpp
    LINK inbox::actors inbox::postgres)
  inbox_program(order_consumer SOURCES order_pipeline/consumer.cpp
    LINK inbox::actors inbox::postgres inbox::transports)
endif()

if(INBOX_SQLITE)
  inbox_program(approval_workflow SOURCES approval_workflow.cpp LINK inbox::testing inbox::sqlite SQLiteCpp)
endif()

if(INBOX_SQLITE AND INBOX_POSTGRES AND INBOX_MYSQL)
  inbox_program(order_workflow SOURCES order_workflow.cpp LINK inbox::actors inbox::any)
endif()

if(INBOX_NODES AND INBOX_POSTGRES)
  inbox_program(cluster SOURCES cluster.cpp LINK inbox::nodes inbox::postgres)
endif()

# The main job, run by apps/quickstart.
find_package(OpenSSL)
find_package(ZLIB)
find_package(fmt)
if(INBOX_SQLITE AND OpenSSL_FOUND AND ZLIB_FOUND AND fmt_FOUND)
  inbox_program(quickstart
    SOURCES
      quickstart.cpp
      quickstart/digest.cpp
      quickstart/enqueue.cpp
      quickstart/report.cpp
      quickstart/serve.cpp
      quickstart/store.cpp
    LINK inbox::actors inbox::sqlite SQLiteCpp
         OpenSSL::Crypto ZLIB::ZLIB fmt::fmt)
else()
  message(STATUS "inbox: SQLiteCpp, OpenSSL, zlib or fmt is missing; the quickstart is left out")
endif()
