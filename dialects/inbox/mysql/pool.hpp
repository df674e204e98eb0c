#pragma once

#include <string>

#include "inbox/statements/driver.hpp"
#include "inbox/statements/pool.hpp"
#include "inbox/table/own_dialect.hpp"
#include "inbox/values/password.hpp"

/// MariaDB and MySQL, over mysql-connector-c++.
namespace inbox::mysql {

/// How a pool of MySQL or MariaDB sessions is kept.
struct pool_settings {
  /// Sessions at most; 2 or more, so that one stays free for settling.
  std::uint32_t size = 8;
  /// How each is opened and bounded.
  session_settings sessions{};
  /// Supplies the password of each new connection, in place of the URL's.
  password_source password{};
};

/// A MySQL or MariaDB database by its URL:
/// `mysql://user:password@host:port/database?setting=value`, or the same with
/// the scheme mariadb. The settings are `socket`, a path, `tls=true`, and `ca`,
/// a PEM file. This does not connect yet. The scheme says which of the two
/// products the server is, until the first session finds out.
inbox::pool pool(std::string_view url, pool_settings settings = {});

/// A pool whose queues use a custom dialect in place of the driver's.
inbox::pool pool(std::string_view url, pool_settings settings,
                 dialect_words speaks);
/// A pool with the custom dialect `D`.
template <own_dialect D>
inbox::pool pool(std::string_view url, pool_settings settings = {}) {
  return pool(url, std::move(settings), words_of<D>());
}

} // namespace inbox::mysql
