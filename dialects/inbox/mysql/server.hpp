#pragma once

#include <string_view>

#include "inbox/mysql/address.hpp"
#include "inbox/statements/dialect.hpp"
#include "inbox/table/own_dialect.hpp"
#include "inbox/values/row.hpp"

namespace inbox::mysql {

/// What is known of a server once it is reached.
struct server {
  product which = product::mysql;
  server_facts facts;
  /// The octets that the server takes at a time, as a value or as a statement.
  std::uint64_t largest_packet = 0;
  /// Whether the binary log records statements. Writes at READ COMMITTED are
  /// refused then.
  bool logs_statements = false;
  bool offers_tls = false;
  /// A lock wait that times out undoes its whole transaction.
  bool rolls_back_on_timeout = false;
  /// Whether it has the setting innodb_snapshot_isolation.
  bool has_snapshot_isolation = false;
  /// The kind of cluster, if other nodes accept writes without seeing this
  /// node's locks. Empty otherwise.
  std::string_view cluster;
};

/// Checks that the server's SQL and locks are those that the statements are
/// made for. SKIP LOCKED came with MySQL 8.0.1 and MariaDB 10.6.
/// @param version as VERSION() says it: "10.11.19-MariaDB-0+deb12u1", "8.4.3".
/// @returns `errc::server_too_old`, naming the server and what is needed.
expected<server> check_server(std::string_view version,
                              const server_rules& rules = {});

/// Checks that a value is not larger than what the server takes at a time.
/// @returns `errc::too_large` for a value that would end the session if it were
///          sent.
expected<void> check_size(const server& on, const value_view& v);

/// The ids that the server made for the rows of one insert.
/// @param first what LAST_INSERT_ID() answers after the insert. It is 0 if
///        AUTO_INCREMENT made no id, and the result is then empty.
/// @param step the server's auto_increment_increment.
shared_rows ids_in_turn(const value_view& first, std::int64_t step,
                        std::uint64_t rows);

} // namespace inbox::mysql
