# As a user runs it: each test starts the program itself.
if(TARGET inboxctl AND INBOX_SQLITE)
  inbox_suites(inboxctl_parts_tests
    SOURCES inboxctl_parts.cpp line_writer.cpp progress.cpp
    LINK inboxctl_parts
    LABELS apps)
  inbox_suites(inboxctl_tests
    SOURCES
      inboxctl_adopt.cpp
      inboxctl_adopt_risks.cpp
      inboxctl_check.cpp
      inboxctl_doctor.cpp
      inboxctl_doctor_tables.cpp
      inboxctl_input.cpp
      inboxctl_mend.cpp
      inboxctl_outage.cpp
      inboxctl_outbox.cpp
      inboxctl_pause.cpp
      inboxctl_process.cpp
      inboxctl_prune.cpp
      inboxctl_redrive.cpp
      inboxctl_refusals.cpp
      inboxctl_rejected_rows.cpp
      inboxctl_relay.cpp
      inboxctl_row_text.cpp
      inboxctl_rows.cpp
      inboxctl_schedule.cpp
      inboxctl_secrets.cpp
      inboxctl_serve.cpp
      inboxctl_show.cpp
      inboxctl_slips.cpp
      inboxctl_sqlite.cpp
      inboxctl_standard.cpp
      inboxctl_startup.cpp
      inboxctl_stopping.cpp
      inboxctl_top.cpp
      user.cpp
    LINK inbox::any
    LABELS apps
    TIMEOUT 300)
  target_compile_definitions(inboxctl_tests PRIVATE
    INBOXCTL="$<TARGET_FILE:inboxctl>")
  add_dependencies(inboxctl_tests inboxctl)
  # The command that compiles what `init --cpp` prints.
  set_source_files_properties(inboxctl_adopt.cpp PROPERTIES COMPILE_DEFINITIONS
    "INBOX_CHECK_SYNTAX=\"${INBOX_USER_COMPILER} -std=c++23 -fsyntax-only -Wall -Werror -I'$<JOIN:$<TARGET_PROPERTY:inbox_core,INCLUDE_DIRECTORIES>,' -I'>'\"")
  if(INBOX_MONITOR)
    inbox_suites(inboxctl_ui_tests
      SOURCES inboxctl_ui.cpp user.cpp
      LINK inbox::any Httplib::httplib
      LABELS apps
      TIMEOUT 300)
    target_compile_definitions(inboxctl_ui_tests PRIVATE
      INBOXCTL="$<TARGET_FILE:inboxctl>")
    add_dependencies(inboxctl_ui_tests inboxctl)
    add_test(NAME browser
      COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/browser/page_test.py"
      "$<TARGET_FILE:inboxctl>")
    set_tests_properties(browser PROPERTIES LABELS apps TIMEOUT 900)
    add_test(NAME browser_dialogs
      COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/browser/dialog_test.py"
      "$<TARGET_FILE:inboxctl>")
    set_tests_properties(browser_dialogs PROPERTIES LABELS apps TIMEOUT 900)
  endif()
endif()

if(TARGET inboxctl)
  add_test(NAME completion COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/completion.sh"
    "${PROJECT_SOURCE_DIR}" "$<TARGET_FILE:inboxctl>")
  add_test(NAME manual_page COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/manual_page.sh"
    "$<TARGET_FILE_DIR:inboxctl>/inboxctl.1")
  set_tests_properties(completion manual_page PROPERTIES LABELS apps TIMEOUT 120)
endif()

if(TARGET inboxctl)
  add_test(NAME inboxctl_sources COMMAND ${CMAKE_COMMAND}
    -DSOURCE=${PROJECT_SOURCE_DIR}
    -P ${CMAKE_CURRENT_SOURCE_DIR}/inboxctl_sources.cmake)
  set_tests_properties(inboxctl_sources PROPERTIES LABELS apps TIMEOUT 60)
endif()

if(TARGET inboxctl AND INBOX_SQLITE)
  add_test(NAME inboxctl_mail COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/mail.sh"
    "$<TARGET_FILE:inboxctl>")
  add_test(NAME inboxctl_actor_commands COMMAND
    "${CMAKE_CURRENT_SOURCE_DIR}/actor_commands.sh" "$<TARGET_FILE:inboxctl>")
  add_test(NAME inboxctl_erase_described COMMAND
    "${CMAKE_CURRENT_SOURCE_DIR}/erase_described.sh" "$<TARGET_FILE:inboxctl>")
  set_tests_properties(inboxctl_mail inboxctl_actor_commands inboxctl_erase_described
    PROPERTIES LABELS apps TIMEOUT 300)
endif()

if(TARGET results AND TARGET inboxctl)
  add_test(NAME inboxctl_results COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/results.sh"
    "$<TARGET_FILE:inboxctl>" "$<TARGET_FILE:results>")
  set_tests_properties(inboxctl_results PROPERTIES LABELS apps TIMEOUT 300)
endif()

if(TARGET inboxctl AND TARGET outbox_relay AND TARGET inbox::redis
   AND INBOX_SQLITE AND INBOX_MONITOR)
  add_test(NAME relay_broker COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/relay_broker.sh"
    "$<TARGET_FILE:inboxctl>" "$<TARGET_FILE:outbox_relay>")
  set_tests_properties(relay_broker PROPERTIES LABELS apps TIMEOUT 180)
endif()

if(TARGET inboxctl AND TARGET inbox::http
   AND INBOX_POSTGRES AND INBOX_MYSQL AND INBOX_SQLITE)
  add_test(NAME relay_failures
    COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/relay_failures.py" "$<TARGET_FILE:inboxctl>")
  set_tests_properties(relay_failures PROPERTIES LABELS apps TIMEOUT 600)
endif()

if(TARGET 16_admin)
  add_test(NAME admin_demo COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/admin_demo.sh"
    "${PROJECT_SOURCE_DIR}" "$<TARGET_FILE:16_admin>")
  set_tests_properties(admin_demo PROPERTIES LABELS apps TIMEOUT 60)
endif()

if(TARGET inboxctl AND INBOX_SQLITE)
  set(scripts long_running values)
  if(TARGET inbox::nodes)
    list(APPEND scripts node)
    if(TARGET inbox::http)
      list(APPEND scripts http)
    endif()
  endif()
  if(TARGET inbox::redis AND TARGET inbox::nats)
    list(APPEND scripts ingest)
  endif()
  if(TARGET inbox::kafka)
    list(APPEND scripts kafka_ingest)
  endif()
  if(TARGET inbox::http AND TARGET inbox::nats)
    list(APPEND scripts relay_limits nats_cluster)
  endif()
  if(INBOX_POSTGRES)
    list(APPEND scripts producers)
  endif()
  foreach(script IN LISTS scripts)
    add_test(NAME inboxctl_${script} COMMAND python3 -B
      "${CMAKE_CURRENT_SOURCE_DIR}/programs/${script}_test.py")
    set_tests_properties(inboxctl_${script} PROPERTIES LABELS apps TIMEOUT 300
      ENVIRONMENT "INBOXCTL=$<TARGET_FILE:inboxctl>")
  endforeach()
  if(nats_cluster IN_LIST scripts)
    set_tests_properties(inboxctl_nats_cluster PROPERTIES LABELS "apps;long")
  endif()
endif()

if(TARGET inboxctl AND TARGET order_workflow AND INBOX_MONITOR)
  # Debian's Python, since it has the database drivers.
  add_test(NAME other_languages COMMAND /usr/bin/python3 -B
    "${CMAKE_CURRENT_SOURCE_DIR}/programs/other_languages_test.py")
  set_tests_properties(other_languages PROPERTIES LABELS apps TIMEOUT 300
    ENVIRONMENT
    "INBOXCTL=$<TARGET_FILE:inboxctl>;ORDER_WORKFLOW=$<TARGET_FILE:order_workflow>")
endif()

inbox_label(source_check inboxctl_sources)
inbox_label(compiles inboxctl_adopt)
