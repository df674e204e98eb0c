# Runs the shell, TOML and SQL blocks of the manual and the README.
if(TARGET inboxctl AND TARGET bank AND INBOX_POSTGRES AND INBOX_MYSQL AND INBOX_MONITOR
   AND TARGET inbox::nats AND TARGET inbox::kafka AND TARGET inbox::http)
  add_test(NAME manual_blocks COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run"
    $<TARGET_FILE:inboxctl> $<TARGET_FILE:bank> $<TARGET_FILE:caf_shop>
    $<TARGET_FILE:guide_shop> $<TARGET_FILE:guide_front>)
  set_tests_properties(manual_blocks PROPERTIES LABELS manual TIMEOUT 600)
endif()
