# What holds for the whole source tree.
if(INBOX_POSTGRES AND INBOX_MYSQL AND INBOX_SQLITE)
  inbox_program(statements_document SOURCES statements_document.cpp
    LINK inbox::mysql inbox::postgres inbox::sqlite)
  add_test(NAME statements_document COMMAND ${CMAKE_COMMAND}
    -DPROGRAM=$<TARGET_FILE:statements_document>
    -DDOCUMENT=${PROJECT_SOURCE_DIR}/dialects/STATEMENTS.md
    -DWRITTEN=${CMAKE_CURRENT_BINARY_DIR}/STATEMENTS.md
    -P ${CMAKE_CURRENT_SOURCE_DIR}/compare_statements.cmake)
  set_tests_properties(statements_document PROPERTIES LABELS checks TIMEOUT 60)
endif()

inbox_program(privileges_page SOURCES privileges_page.cpp LINK inbox::core)
add_test(NAME privileges_page COMMAND $<TARGET_FILE:privileges_page>
  ${PROJECT_SOURCE_DIR}/config/site/privileges.md)
set_tests_properties(privileges_page PROPERTIES LABELS checks TIMEOUT 60)

add_test(NAME layers COMMAND ${CMAKE_COMMAND}
  -DSOURCE=${PROJECT_SOURCE_DIR} -P ${CMAKE_CURRENT_SOURCE_DIR}/layers.cmake)
set_tests_properties(layers PROPERTIES LABELS checks TIMEOUT 60)

add_test(NAME structure COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/structure/run)
add_test(NAME structure_planted COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/structure/planted_test.py)
set_tests_properties(structure structure_planted PROPERTIES LABELS checks TIMEOUT 120)

add_test(NAME readme COMMAND
  ${CMAKE_CURRENT_SOURCE_DIR}/readme.sh ${PROJECT_SOURCE_DIR})
set_tests_properties(readme PROPERTIES LABELS checks TIMEOUT 60)

add_test(NAME sqlite_functions COMMAND
  ${CMAKE_CURRENT_SOURCE_DIR}/sqlite_functions.sh ${PROJECT_SOURCE_DIR})
set_tests_properties(sqlite_functions PROPERTIES LABELS checks TIMEOUT 60)

add_test(NAME promises COMMAND
  ${CMAKE_CURRENT_SOURCE_DIR}/promises.sh ${PROJECT_SOURCE_DIR})
set_tests_properties(promises PROPERTIES LABELS checks TIMEOUT 60)

# A sanitizer adds libraries that no package list names.
if(TARGET inboxctl AND NOT INBOX_SANITIZE)
  add_test(NAME deployment COMMAND
    ${CMAKE_CURRENT_SOURCE_DIR}/deployment.sh
    ${PROJECT_SOURCE_DIR} $<TARGET_FILE:inboxctl>)
  set_tests_properties(deployment PROPERTIES LABELS checks TIMEOUT 60)
endif()

include(type_ids.cmake)

get_property(components GLOBAL PROPERTY INBOX_COMPONENTS)
set(installed "")
foreach(component IN LISTS components)
  get_target_property(headers inbox_${component} HEADER_SET)
  list(APPEND installed ${headers})
endforeach()
list(JOIN installed "\n" lines)
file(CONFIGURE OUTPUT installed_headers CONTENT "${lines}\n")
add_test(NAME headers_installed COMMAND ${CMAKE_COMMAND}
  -DHEADERS=${CMAKE_CURRENT_BINARY_DIR}/installed_headers
  -P ${CMAKE_CURRENT_SOURCE_DIR}/headers_installed.cmake)
set_tests_properties(headers_installed PROPERTIES LABELS checks TIMEOUT 60)

# Another version of clang-format lays out some lines another way.
find_program(INBOX_CLANG_FORMAT NAMES clang-format-14
  DOC "clang-format 14, for the test of the layout")
if(INBOX_CLANG_FORMAT)
  add_test(NAME format COMMAND ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR}
    -DCLANG_FORMAT=${INBOX_CLANG_FORMAT}
    -P ${CMAKE_CURRENT_SOURCE_DIR}/format.cmake)
  set_tests_properties(format PROPERTIES LABELS checks TIMEOUT 120)
endif()

# .ci/run calls tests/lint itself; this shows that its checks can fail.
find_program(INBOX_CLANG_TIDY NAMES clang-tidy-22 DOC "For the test of tests/lint")
if(INBOX_CLANG_TIDY AND NOT INBOX_SANITIZE)
  add_test(NAME lint_faults COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/lint_faults.sh)
  set_tests_properties(lint_faults PROPERTIES LABELS "checks;long" TIMEOUT 600)
endif()

if(TARGET inboxctl AND TARGET inbox::monitor)
  add_test(NAME monitoring COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/monitoring.sh
    ${PROJECT_SOURCE_DIR} $<TARGET_FILE:inboxctl>)
  set_tests_properties(monitoring PROPERTIES LABELS checks TIMEOUT 60)
endif()

# Builds the documentation, which fails on what is missing.
find_program(INBOX_DOXYGEN NAMES doxygen DOC "For the test of the documentation")
if(INBOX_DOXYGEN)
  add_test(NAME site COMMAND ${PROJECT_SOURCE_DIR}/config/site/build
    ${CMAKE_CURRENT_BINARY_DIR}/site)
  set_tests_properties(site PROPERTIES LABELS checks TIMEOUT 120)
endif()

inbox_label(source_check format headers_installed layers promises readme
  sqlite_functions structure)
inbox_label(library_check privileges_page statements_document)
inbox_label(compiles lint_faults site structure_planted)
