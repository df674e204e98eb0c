#pragma once

#include "inbox/delivery/transaction.hpp"
#include "inbox/mysql/enqueue.hpp"
#include "inbox/mysql/signal.hpp"

namespace inbox {

/// A handler writes on MySQL and MariaDB by the connector's own connection,
/// whose transaction is open. It must neither commit nor roll it back, since
/// the handler's outcome does. For queries of its own it takes another such
/// connection.
template <>
struct client_of<mysql_db> {
  using type = ::sql::Connection;
  using connection = ::sql::Connection;

  static expected<std::vector<row_id>> add(type& in, const table& to,
                                           const new_rows& rows, bool) {
    return mysql::detail::enqueue_many(in, to, rows);
  }
};

} // namespace inbox
