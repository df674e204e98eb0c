#pragma once

#include <memory>
#include <string>
#include <vector>

#include <mysql.h>

#include "inbox/values/error.hpp"

namespace bench {

struct close_mysql {
  void operator()(MYSQL* m) const noexcept { mysql_close(m); }
};
struct free_mysql_rows {
  void operator()(MYSQL_RES* r) const noexcept { mysql_free_result(r); }
};

/// A statement's rows, as text; null where it has none.
using mysql_rows = std::unique_ptr<MYSQL_RES, free_mysql_rows>;

/// A connection through bare libmariadb, at READ COMMITTED, which takes several
/// statements at once. Belongs to one thread at a time.
class mysql_link {
public:
  /// @param url as `inbox::mysql::pool` takes it.
  static inbox::expected<mysql_link> open(const std::string& url);

  /// Runs statements, separated by semicolons: one trip.
  /// @returns the rows of each.
  inbox::expected<std::vector<mysql_rows>> run(const std::string& texts);

private:
  explicit mysql_link(MYSQL* m) : link_{m} {}
  std::unexpected<inbox::failure> failed() const;

  std::unique_ptr<MYSQL, close_mysql> link_;
};

/// The number in each row's first column.
std::vector<std::int64_t> ids_in(const mysql_rows& rows);

} // namespace bench
