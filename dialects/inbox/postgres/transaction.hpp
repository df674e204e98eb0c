#pragma once

#include <pqxx/connection>
#include <pqxx/except>
#include <pqxx/transaction_base>
#include <pqxx/version>

#include "inbox/delivery/transaction.hpp"
#include "inbox/postgres/enqueue.hpp"
#include "inbox/postgres/signal.hpp"

namespace inbox {

/// A handler writes on Postgres by libpqxx's own transaction. It must neither
/// commit nor abort it, since the handler's outcome does. For queries of its
/// own it takes libpqxx's own connection.
///
/// The transaction's session also claims rows. So, unless it is behind a
/// pooler, it plans a prepared statement once, and has `enable_seqscan`,
/// `enable_bitmapscan` and `jit` off. A handler leaves them so, since the row's
/// settlement is planned after it. Its own connection plans as the server does.
template <>
struct client_of<postgres_db> {
  using type = pqxx::transaction_base;
#if PQXX_VERSION_MAJOR < 8
  using connection = pqxx::connection_base;
#else
  using connection = pqxx::connection;
#endif

  static expected<std::vector<row_id>>
  add(type& in, const table& to, const new_rows& rows, bool announces) {
    return postgres::detail::enqueue_many(in, to, rows,
                                          {.announce = announces});
  }
};

namespace postgres {

namespace detail {

/// The name by which a text runs on the session that is lent.
std::string prepare(lent_client& on, std::string_view text);
/// Has statements that are stale prepared anew for the next call.
void note_refusal(lent_client& on, const pqxx::sql_error& why);

} // namespace detail

/// Runs a statement in a handler's transaction, on the handler's thread. The
/// server parses and plans it once for each session, whatever its values.
/// Behind a pooler by transaction, and past 200 different texts, it does so
/// each time.
/// @param values for `$1`, `$2` and so on, as libpqxx takes them.
/// @throws what libpqxx throws. After a migration has changed the columns that
///         the statement gives back, it is refused in one call on each session.
template <class... Values>
pqxx::result exec_prepared(const transaction<postgres_db>& in,
                           std::string_view text, const Values&... values) {
  const auto name = detail::prepare(in.lent(), text);
  try {
#if PQXX_VERSION_MAJOR >= 8 // arrays of text need the transaction's encoding
    return in->exec(pqxx::prepped{name}, pqxx::params{*in, values...});
#elif PQXX_VERSION_MAJOR * 100 + PQXX_VERSION_MINOR >= 710
    return in->exec(pqxx::prepped{name}, pqxx::params{values...});
#else
    return in->exec_prepared(name, values...);
#endif
  } catch (const pqxx::sql_error& why) {
    detail::note_refusal(in.lent(), why);
    throw;
  }
}

} // namespace postgres

} // namespace inbox
