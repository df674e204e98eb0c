# Programs over the library, a folder each.
if(INBOX_TOML)
  add_subdirectory(inboxctl)
endif()

# These are not installed. The demos are built for the tests, and otherwise only
# when named with --target, as the benchmarks are.
set(on_request "")
if(NOT INBOX_TESTS)
  set(on_request EXCLUDE_FROM_ALL)
endif()
add_subdirectory(demos ${on_request})
add_subdirectory(bench EXCLUDE_FROM_ALL)
