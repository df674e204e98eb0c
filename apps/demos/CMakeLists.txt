# One idea each; the README quotes them.

# The demos that run a service share one precompiled header.
file(CONFIGURE OUTPUT empty.cpp CONTENT "")
add_library(demo_headers OBJECT "${CMAKE_CURRENT_BINARY_DIR}/empty.cpp")
target_link_libraries(demo_headers PRIVATE inbox::actors inbox::warnings)
inbox_precompile(demo_headers <syncstream>)

function(inbox_demo name)
  inbox_program(${name} ${ARGN})
  target_precompile_headers(${name} REUSE_FROM demo_headers)
endfunction()

if(INBOX_SQLITE)
  foreach(demo IN ITEMS 00_first_job 01_first_queue 02_retries 03_actor_handler 04_batches
          05_enqueue 06_custom_statements 07_transactions 08_publishing 11_row_mode
          15_schedules fair_turns own_table traces unique_tasks)
    inbox_demo(${demo} SOURCES ${demo}.cpp
      LINK inbox::actors inbox::sqlite SQLiteCpp)
  endforeach()
  foreach(demo IN ITEMS 09_outbox 10_recorded_order 14_by_hand)
    inbox_demo(${demo} SOURCES ${demo}.cpp
      LINK inbox::actors inbox::memory inbox::sqlite SQLiteCpp)
  endforeach()
  inbox_demo(12_testing SOURCES 12_testing.cpp LINK inbox::testing inbox::sqlite)
  inbox_demo(results SOURCES results.cpp LINK inbox::actors inbox::sqlite SQLiteCpp)
  inbox_program(16_admin SOURCES 16_admin.cpp LINK inbox::sqlite)
  inbox_demo(orders SOURCES orders.cpp orders/shop.cpp orders/store.cpp
    LINK inbox::actors inbox::memory inbox::sqlite SQLiteCpp)
  inbox_in_batches(orders)
  if(TARGET inbox::redis)
    target_link_libraries(orders PRIVATE inbox::redis)
    target_compile_definitions(orders PRIVATE ORDERS_WITH_REDIS)
  endif()
endif()

inbox_program(custom_sink SOURCES custom_sink.cpp LINK inbox::core)

if(INBOX_POSTGRES)
  inbox_demo(13_own_dialect SOURCES 13_own_dialect.cpp
    LINK inbox::actors inbox::postgres)
  inbox_demo(outbox_relay SOURCES outbox_relay.cpp
    LINK inbox::actors inbox::postgres inbox::transports)
  inbox_demo(order_consumer SOURCES order_pipeline/consumer.cpp
    LINK inbox::actors inbox::postgres inbox::transports)
endif()

if(INBOX_POSTGRES AND INBOX_SQLITE AND INBOX_NODES AND TARGET inbox::monitor)
  inbox_demo(guide_shop SOURCES guide/main.cpp
    LINK inbox::nodes inbox::postgres inbox::transports inbox::monitor)
  inbox_demo(guide_front SOURCES guide/front.cpp LINK inbox::nodes inbox::postgres)
  inbox_demo(guide_test SOURCES guide/test.cpp LINK inbox::testing inbox::sqlite inbox::postgres)
endif()

if(INBOX_SQLITE)
  inbox_demo(approval_workflow SOURCES approval_workflow.cpp LINK inbox::testing inbox::sqlite SQLiteCpp)
  add_subdirectory(reference)
endif()

if(INBOX_SQLITE AND INBOX_POSTGRES AND INBOX_MYSQL)
  inbox_demo(order_workflow SOURCES order_workflow.cpp LINK inbox::actors inbox::any)
  inbox_demo(shopping_cart SOURCES shopping_cart.cpp LINK inbox::actors inbox::any)
endif()

if(INBOX_NODES AND INBOX_SQLITE)
  inbox_demo(bank SOURCES bank/main.cpp LINK inbox::nodes inbox::any)
  inbox_demo(charging SOURCES charging/main.cpp LINK inbox::nodes inbox::sqlite SQLiteCpp)
  inbox_demo(charging_test SOURCES charging/test.cpp LINK inbox::actors)
  inbox_demo(first_actor SOURCES bank/first_actor.cpp LINK inbox::actors inbox::sqlite)
  inbox_demo(caf_shop SOURCES caf_shop/main.cpp LINK inbox::nodes inbox::any)
  inbox_demo(caf_shop_test SOURCES caf_shop/test.cpp LINK inbox::testing inbox::sqlite)
endif()

if(INBOX_NODES AND INBOX_POSTGRES)
  inbox_demo(cluster SOURCES cluster.cpp LINK inbox::nodes inbox::postgres)
endif()

# The main job, run by apps/quickstart.
find_package(OpenSSL)
find_package(ZLIB)
if(INBOX_SQLITE AND OpenSSL_FOUND AND ZLIB_FOUND)
  inbox_program(quickstart
    SOURCES
      quickstart.cpp
      quickstart/digest.cpp
      quickstart/enqueue.cpp
      quickstart/report.cpp
      quickstart/serve.cpp
      quickstart/store.cpp
    LINK inbox::actors inbox::sqlite SQLiteCpp
         OpenSSL::Crypto ZLIB::ZLIB)
  inbox_in_batches(quickstart)
else()
  message(STATUS "inbox: SQLiteCpp, OpenSSL or zlib is missing; the quickstart is left out")
endif()
