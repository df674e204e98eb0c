#pragma once

#include "inbox/delivery/transaction.hpp"
#include "inbox/sqlite/enqueue.hpp"
#include "inbox/sqlite/signal.hpp"

namespace inbox {

/// A handler writes on SQLite by SQLiteCpp's own database, whose transaction is
/// open. It must neither commit nor roll it back, since the handler's outcome
/// does. From its first write on it keeps every other writer of the file out,
/// also the other database that it may take for queries of its own.
template <>
struct client_of<sqlite_db> {
  using type = SQLite::Database;
  using connection = SQLite::Database;

  static expected<std::vector<row_id>> add(type& in, const table& to,
                                           const new_rows& rows, bool) {
    return sqlite::detail::enqueue_many(in, to, rows);
  }
};

} // namespace inbox
