#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "inbox/any/inspect.hpp"

namespace inboxctl {

using inbox::sql::row_state;

/// Numbers as text in the order of the numbers.
struct by_number {
  bool operator()(const std::string& a, const std::string& b) const {
    return a.size() != b.size() ? a.size() < b.size() : a < b;
  }
};

/// A time as one; SQLite keeps times as text, in whatever form they came.
inbox::value as_time(const inbox::value_view& v);

/// What a queue holds.
struct queue_counts {
  std::map<row_state, std::uint64_t> rows;
  std::uint64_t dead = 0;
  std::optional<double> oldest_ready_seconds;
  /// Unfinished rows by attempt; as text, since a column may hold anything.
  std::map<std::string, std::uint64_t, by_number> attempts;
};

/// One row, as far as its roles tell.
struct row_summary {
  inbox::value id;
  inbox::value group;
  std::string state;
  inbox::value attempt;
  inbox::value retry_after;
  inbox::value locked_until;
  inbox::value processed_at;
  std::optional<inbox::value> last_error; ///< where the table has the column
};

/// Looks into one queue through a connection it is lent. Changes nothing.
class inspector {
public:
  /// @param speaks and `queue` outlive this.
  static inbox::expected<inspector> make(const inbox::dialect& speaks,
                                         const inbox::subscription& queue);

  inbox::expected<queue_counts> count(inbox::connection& through) const;

  inbox::expected<std::vector<row_summary>> list(inbox::connection& through,
                                                 std::optional<row_state> only,
                                                 std::uint32_t limit) const;

  /// The first unfinished rows, from a table of any size.
  inbox::expected<std::vector<row_summary>>
  list_first(inbox::connection& through) const;

  /// The queue's dead letters.
  /// @returns `errc::declaration` when it has no place for them.
  inbox::expected<std::vector<row_summary>>
  list_dead(inbox::connection& through, std::uint32_t limit) const;

  /// The row with every column, or the dead letter; nothing without one.
  inbox::expected<std::optional<inbox::row>> find(inbox::connection& through,
                                                  const inbox::value& id) const;

  /// True when a row is claimable now or held by somebody.
  inbox::expected<bool> has_work(inbox::connection& through) const;

  /// True where rows in work are told as ready, so as not to lock any.
  bool hides_work() const {
    return how_.of.description.kind() == inbox::form::row_lock
           && !inbox::sql::looks_at_locks(how_);
  }

private:
  explicit inspector(inbox::sql::inspection how) : how_{std::move(how)} {}

  inbox::expected<std::vector<row_summary>>
  summaries(inbox::connection& through, const inbox::statement& what) const;
  /// @param id of the row that it is about, if any.
  inbox::expected<inbox::shared_rows> read(inbox::connection& through,
                                           const inbox::statement& what,
                                           const inbox::value& id = {}) const;

  inbox::sql::inspection how_;
};

} // namespace inboxctl
