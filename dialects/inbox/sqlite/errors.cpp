#include "inbox/sqlite/errors.hpp"

#include <string>

#include "inbox/store/schema/needed_tables.hpp"

namespace inbox::sqlite {

namespace {

/// SQLite has one code for every mistake in a text. Only its message tells a
/// missing table or column.
bool names_schema(std::string_view message) {
  return message.starts_with("no such table")
         || message.starts_with("no such column")
         || message.find("has no column named") != std::string_view::npos;
}

errc classify(int code, std::string_view message) {
  switch (code & 0xff) {
    case SQLITE_BUSY:
    case SQLITE_LOCKED: return errc::busy;
    case SQLITE_FULL: return errc::full;
    case SQLITE_READONLY: return errc::read_only;
    case SQLITE_CONSTRAINT:
    case SQLITE_MISMATCH: return errc::constraint;
    case SQLITE_TOOBIG: return errc::too_large;
    case SQLITE_INTERRUPT:
    case SQLITE_IOERR:
    case SQLITE_CANTOPEN:
    case SQLITE_PROTOCOL: return errc::connection_lost;
    default: return names_schema(message) ? errc::schema : errc::statement;
  }
}

std::string_view advice(int code) {
  switch (code & 0xff) {
    case SQLITE_BUSY:
    case SQLITE_LOCKED:
      return "; the statement waited for a lock held by another connection; "
             "find it, or allow a longer busy timeout";
    case SQLITE_FULL:
      return "; make room on its disk or raise its max_page_count";
    case SQLITE_READONLY:
      return "; the file and its folder must be writable by this user";
    case SQLITE_CORRUPT:
      return "; run PRAGMA integrity_check and restore a backup";
    case SQLITE_NOTADB: return "; name a database file that SQLite has written";
    case SQLITE_CANTOPEN:
      return "; the file and its folder must exist and be writable";
    case SQLITE_IOERR: return "; check the disk that holds the file";
    default: return {};
  }
}

} // namespace

failure to_failure(int code, sqlite3* db) {
  // A handle of the service's own may answer the short code alone.
  if (const auto whole = sqlite3_extended_errcode(db); (whole & 0xff) == code)
    code = whole;
  std::string text = sqlite3_errmsg(db);
  const auto kind = classify(code, text);
  if (text.starts_with("no such table"))
    text += store::migration_advice(text);
  if ((code & 0xff) == SQLITE_TOOBIG)
    text += "; a row can have "
            + std::to_string(sqlite3_limit(db, SQLITE_LIMIT_LENGTH, -1))
            + " bytes at most; store the value elsewhere and put a reference "
              "to it in the job";
  text += text.ends_with("SQL statements in progress")
            ? "; finish or reset the connection's running write first"
            : advice(code);
  return failure{kind, std::move(text)}.with_native("SQLite "
                                                    + std::to_string(code));
}

bool is_of_one_row(const failure& f) noexcept {
  switch (f.code()) {
    case errc::statement:
    case errc::constraint:
    case errc::too_large:
    case errc::full:
    case errc::schema: return true;
    default: return false;
  }
}

} // namespace inbox::sqlite
