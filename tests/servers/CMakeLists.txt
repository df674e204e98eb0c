# Servers other than the usual ones, or with other settings.
if(TARGET inboxctl AND INBOX_MYSQL)
  foreach(script IN ITEMS mysql_backup mysql_galera mysql_server_limits mysql_tls)
    add_test(NAME ${script}
      COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${script}.sh $<TARGET_FILE:inboxctl>)
    set_tests_properties(${script} PROPERTIES TIMEOUT 300 LABELS servers)
  endforeach()
endif()

if(TARGET inbox::stand)
  inbox_suites(servers_citus
    SOURCES citus_test.cpp
    LINK inbox::stand
    LABELS servers
    TIMEOUT 600)
endif()

# Every feature, with the manual's least privileges, on the oldest and the
# newest servers and through PgBouncer.
if(NOT TARGET inboxctl OR NOT TARGET shopping_cart OR NOT TARGET inbox::redis
   OR NOT TARGET inbox::monitor OR NOT TARGET shared_writes)
  return()
endif()

set(servers pgbouncer mariadb)
find_program(micromamba micromamba NO_CACHE)
if(micromamba)
  list(APPEND servers postgres-12 postgres-18 mysql-8.0 mysql-9.6)
endif()

foreach(server IN LISTS servers)
  add_test(NAME servers_${server} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run"
    ${server} $<TARGET_FILE:inboxctl> $<TARGET_FILE:order_workflow>
    $<TARGET_FILE:shopping_cart> $<TARGET_FILE:shared_writes>)
  set_tests_properties(servers_${server} PROPERTIES LABELS servers TIMEOUT 1200)
endforeach()
