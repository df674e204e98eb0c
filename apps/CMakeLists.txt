# Programs over the library, a folder each.
if(INBOX_TOML)
  add_subdirectory(inboxctl)
endif()
add_subdirectory(demos)
add_subdirectory(bench)
