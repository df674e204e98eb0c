#pragma once

#include <set>
#include <span>
#include <string>

#include "inbox/store/executor.hpp"

namespace inbox {

/// One queue's rows in the table "inbox_ingested", which lies beside the
/// queue's table and remembers the messages that became jobs.
class ingested_ids {
public:
  /// @param sql outlives this.
  ingested_ids(const dialect& sql, const subscription& queue);

  /// CREATE TABLE IF NOT EXISTS, without a semicolon.
  std::string ddl() const { return ddl(sql_, jobs_); }
  static std::string ddl(const dialect& sql, const table_name& beside);

  /// Creates the table if it is missing.
  expected<void> create(connection& link) const;

  /// Those of the keys that are remembered.
  expected<std::set<std::string>> find(connection& link,
                                       std::span<const std::string> keys) const;

  /// Fails if another transaction has added one of the keys meanwhile.
  expected<void> add(connection& link, std::span<const std::string> keys,
                     time_point now) const;

  /// Forgets some of the keys that were added before that time.
  /// @returns whether there may be more.
  expected<bool> prune(connection& link, time_point before) const;

private:
  const dialect& sql_;
  table_name jobs_;
  std::string queue_;
};

} // namespace inbox
