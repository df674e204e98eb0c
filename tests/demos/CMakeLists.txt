# The demos, run as their reader would.
if(TARGET 01_first_queue)
  add_test(NAME demos COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run.sh
    $<TARGET_FILE_DIR:01_first_queue> ${PROJECT_SOURCE_DIR}/apps/demos)
  set_tests_properties(demos PROPERTIES LABELS apps TIMEOUT 120)
endif()

if(TARGET quickstart)
  add_test(NAME quickstart COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/quickstart.sh
    $<TARGET_FILE:quickstart>)
  set_tests_properties(quickstart PROPERTIES LABELS apps TIMEOUT 120)
endif()

if(TARGET caf_shop)
  add_test(NAME caf_shop COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/caf_shop.sh $<TARGET_FILE:caf_shop>)
  add_test(NAME caf_shop_test COMMAND caf_shop_test)
  set_tests_properties(caf_shop caf_shop_test PROPERTIES LABELS apps TIMEOUT 180)
endif()

if(TARGET bank)
  add_test(NAME bank COMMAND ${PROJECT_SOURCE_DIR}/apps/demos/bank/run $<TARGET_FILE:bank>)
  set_tests_properties(bank PROPERTIES LABELS "apps;kill" TIMEOUT 300)
  add_test(NAME charging COMMAND ${PROJECT_SOURCE_DIR}/apps/demos/charging/run $<TARGET_FILE:charging>)
  set_tests_properties(charging PROPERTIES LABELS "apps;kill" TIMEOUT 300)
  add_test(NAME charging_test COMMAND charging_test)
  set_tests_properties(charging_test PROPERTIES LABELS apps TIMEOUT 60)
  add_test(NAME first_actor COMMAND sh -c "rm -f bank.db* && $0 && $0" $<TARGET_FILE:first_actor>)
  set_tests_properties(first_actor PROPERTIES LABELS apps TIMEOUT 180
    PASS_REGULAR_EXPRESSION "reply 100, state 100.*reply 100, state 100")
endif()

# Worker nodes are killed, stopped and cut off.
if(TARGET cluster)
  add_test(NAME cluster COMMAND ${PROJECT_SOURCE_DIR}/apps/demos/cluster/run
    6000 $<TARGET_FILE:cluster>)
  set_tests_properties(cluster PROPERTIES LABELS "apps;kill" TIMEOUT 300)
endif()

# Orders cross each transport while the relay, the broker and the consumer die.
foreach(broker IN ITEMS redis nats rabbitmq kafka http)
  if(TARGET order_consumer AND TARGET inbox::${broker})
    add_test(NAME order_pipeline_${broker} COMMAND
      ${PROJECT_SOURCE_DIR}/apps/demos/order_pipeline/run ${broker} ${PROJECT_BINARY_DIR})
    set_tests_properties(order_pipeline_${broker} PROPERTIES
      LABELS "apps;kill" TIMEOUT 600)
  endif()
endforeach()

if(TARGET orders AND INBOX_FAULTS)
  add_test(NAME orders COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/orders.sh
    $<TARGET_FILE:orders>)
  set_tests_properties(orders PROPERTIES LABELS "apps;kill" TIMEOUT 300)
endif()

# manual_blocks runs the guide's commands.
if(TARGET guide_test)
  add_test(NAME guide_test COMMAND guide_test)
  set_tests_properties(guide_test PROPERTIES LABELS apps TIMEOUT 120)
endif()

if(TARGET reference_examples)
  add_test(NAME reference_examples COMMAND reference_examples)
  set_tests_properties(reference_examples PROPERTIES LABELS apps TIMEOUT 120)
endif()

if(TARGET approval_workflow)
  add_test(NAME approval_workflow COMMAND approval_workflow)
  set_tests_properties(approval_workflow PROPERTIES LABELS apps TIMEOUT 120)
endif()

if(TARGET order_workflow AND TARGET inboxctl AND INBOX_FAULTS)
  foreach(database IN ITEMS postgres mysql sqlite)
    add_test(NAME order_workflow_${database}
      COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/order_workflow.sh ${database}
              $<TARGET_FILE:order_workflow> $<TARGET_FILE:inboxctl>)
    set_tests_properties(order_workflow_${database}
      PROPERTIES LABELS "apps;kill" TIMEOUT 300)
  endforeach()
endif()

foreach(demo IN ITEMS 00_first_job fair_turns shopping_cart)
  if(TARGET ${demo})
    string(REGEX REPLACE "^[0-9]+_" "" name ${demo})
    add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/standard_table.sh
      ${name} $<TARGET_FILE:${demo}>)
    set_tests_properties(${name} PROPERTIES LABELS apps TIMEOUT 120)
  endif()
endforeach()
