# Every write (writes.hpp) through every target (targets.hpp), on each database.
if(TARGET inbox::stand AND INBOX_MYSQL)
  inbox_suites(writes
    SOURCES custom_table_keys_test.cpp every_write_test.cpp pipelined_test.cpp signal_batch_test.cpp
            write_locks_test.cpp
    LINK inbox::stand inbox::mysql MySQLConnector::MySQLConnector SQLiteCpp
    LABELS writes)
endif()
