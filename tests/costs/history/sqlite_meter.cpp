// Loaded with LD_PRELOAD. For each statement that SQLite runs, it appends
// "INSTRUCTIONS ROWS TEXT" and a NUL byte to the file $INBOX_TEST_METER. ROWS
// are those that the statement returned or changed.

#include <cstdlib>
#include <string>
#include <utility>

#include <fcntl.h>
#include <sqlite3.h>
#include <unistd.h>

namespace {

int on_event(unsigned event, void* /*context*/, void* subject, void* /*more*/) {
  static const int file = open(secure_getenv("INBOX_TEST_METER"),
                               O_WRONLY | O_APPEND | O_CLOEXEC);
  thread_local int rows = 0;
  if (event == SQLITE_TRACE_ROW) {
    ++rows;
    return 0;
  }
  auto* statement = static_cast<sqlite3_stmt*>(subject);
  if (sqlite3_stmt_readonly(statement) == 0)
    rows = sqlite3_changes(sqlite3_db_handle(statement));
  const auto line = std::to_string(sqlite3_stmt_status(
                      statement, SQLITE_STMTSTATUS_VM_STEP, 1))
                    + " " + std::to_string(std::exchange(rows, 0)) + " "
                    + sqlite3_sql(statement);
  if (write(file, line.c_str(), line.size() + 1) < 0)
    std::abort();
  return 0;
}

int on_open(sqlite3* database, char** /*error*/, const void* /*api*/) {
  return sqlite3_trace_v2(database, SQLITE_TRACE_PROFILE | SQLITE_TRACE_ROW,
                          on_event, nullptr);
}

[[gnu::constructor]] void watch_connections() {
  sqlite3_auto_extension(reinterpret_cast<void (*)()>(on_open));
}

} // namespace
