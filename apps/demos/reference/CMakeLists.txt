# Examples of the manual's reference pages, in one program that checks them.
inbox_demo(reference_examples
  SOURCES actors.cpp descriptions.cpp handlers.cpp main.cpp workflows.cpp
  LINK inbox::testing inbox::sqlite SQLiteCpp)
if(TARGET inbox::monitor)
  target_sources(reference_examples PRIVATE monitor.cpp)
  target_link_libraries(reference_examples PRIVATE inbox::monitor)
  target_compile_definitions(reference_examples PRIVATE REFERENCE_WITH_MONITOR)
endif()
if(TARGET inbox::nodes)
  target_sources(reference_examples PRIVATE nodes.cpp)
  target_link_libraries(reference_examples PRIVATE inbox::nodes)
  target_compile_definitions(reference_examples PRIVATE REFERENCE_WITH_NODES)
endif()
inbox_in_batches(reference_examples)
