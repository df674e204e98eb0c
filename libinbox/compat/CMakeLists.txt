# Include paths and names that a release offered and that have been replaced.
# When an installed header moves, put a forwarding header at its old path below
# this folder and list it under its component.

target_include_directories(inbox_core PUBLIC
  "$<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}>")

# inbox_compat_headers(COMPONENT HEADER...): installs them if it is built.
function(inbox_compat_headers component)
  if(NOT TARGET inbox_${component})
    return()
  endif()
  foreach(header IN LISTS ARGN)
    cmake_path(GET header PARENT_PATH folder)
    install(FILES ${header} DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/${folder}")
    set_property(GLOBAL APPEND PROPERTY INBOX_COMPAT_HEADERS
      "${CMAKE_CURRENT_SOURCE_DIR}/${header}")
  endforeach()
endfunction()

inbox_compat_headers(core
  inbox/announcement.hpp
  inbox/batch.hpp
  inbox/column_type.hpp
  inbox/database_tag.hpp
  inbox/delivery.hpp
  inbox/describe/deprecated.hpp
  inbox/describe/json.hpp
  inbox/describe/own.hpp
  inbox/dialect.hpp
  inbox/driver.hpp
  inbox/error.hpp
  inbox/event.hpp
  inbox/form.hpp
  inbox/handler_adapt.hpp
  inbox/handler_input.hpp
  inbox/headers.hpp
  inbox/lock_key.hpp
  inbox/log.hpp
  inbox/new_row.hpp
  inbox/new_rows.hpp
  inbox/outcome.hpp
  inbox/own_event.hpp
  inbox/own_rules.hpp
  inbox/own_text.hpp
  inbox/param.hpp
  inbox/policy.hpp
  inbox/role.hpp
  inbox/row.hpp
  inbox/sql/finding.hpp
  inbox/statement.hpp
  inbox/statement_set.hpp
  inbox/subscription.hpp
  inbox/table.hpp
  inbox/table/deprecated.hpp
  inbox/table/deprecated_rules.hpp
  inbox/table_name.hpp
  inbox/time.hpp
  inbox/trip.hpp
  inbox/value.hpp)

inbox_compat_headers(actors
  inbox/actors/deprecated.hpp
  inbox/actors/metrics.hpp)

inbox_compat_headers(monitor
  inbox/actors/monitor.hpp
  inbox/actors/ui.hpp)
