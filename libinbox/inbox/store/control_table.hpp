#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "inbox/table/subscription.hpp"

namespace inbox {

class connection;
class dialect;

/// What processes tell each other of queues beside their rows: that one is
/// paused, say, or which time of a schedule came last.
struct control_line {
  /// The kinds that a service has to heed as soon as they are there.
  static constexpr std::string_view pause = "pause", cancel = "cancel";

  std::string kind;  ///< "pause"
  std::string name;  ///< what it is about: a queue, a row, a schedule
  std::string value; ///< what `kind` wants to know
};

/// The table "inbox_control", which lies in the schema of the queues' tables.
/// It has a few lines and is made when somebody needs it first. Every write is
/// guarded by what it expects. The calling thread waits for the database.
class control_table {
public:
  /// @param speaks outlives this.
  /// @param beside a queue's table.
  control_table(const dialect& speaks, const table_name& beside);

  /// What a queue is called there: processes may give one queue different
  /// names, but its table and group are the same.
  static std::string name_of(const subscription& queue);

  /// False for a broker, which has no tables.
  bool is_possible() const;
  /// CREATE TABLE IF NOT EXISTS, with its semicolon.
  std::string ddl() const;
  /// Makes the table, unless it is there.
  /// @returns `errc::declaration` where it is not possible.
  expected<void> create(connection& on) const;
  /// Whether it is there.
  expected<bool> exists(connection& on) const;

  /// A query that has a row once it is there.
  std::string lookup() const;
  /// A query that has a row while a queue is paused or a row cancelled.
  std::string steering_lookup() const;

  /// The lines of a kind; every line without one.
  /// @returns `errc::schema` without the table.
  expected<std::vector<control_line>> read(connection& on,
                                           std::string_view kind = {}) const;
  /// @returns false when there is a line of that kind and name already. Not to
  ///          be used within a transaction, which the refusal of a line that
  ///          comes at the same moment would end.
  expected<bool> add(connection& on, const control_line& line) const;
  /// Gives a line another value.
  /// @returns false unless its value was `from`.
  expected<bool> change(connection& on, const control_line& to,
                        std::string_view from) const;
  /// @returns false when there was none.
  expected<bool> remove(connection& on, std::string_view kind,
                        std::string_view name) const;

private:
  expected<bool> has(connection& on, const control_line& line) const;

  const dialect& speaks_;
  table_name there_;
};

} // namespace inbox
