#pragma once

#include <functional>
#include <memory>
#include <span>
#include <vector>

#include "inbox/statements/driver.hpp"
#include "inbox/table/new_rows.hpp"

namespace inbox {

class job_keys;

/// An insert of one or more rows that write the same columns, and its values,
/// one for each placeholder, row after row.
struct insertion {
  std::shared_ptr<const statement> insert; ///< shared by many, never null
  std::vector<value> values;
  std::size_t rows = 1;
  /// Of a single row that has a unique key; null for all others.
  std::shared_ptr<const unique_row_statements> unique{};
  time_point now{}; ///< whether somebody has a row in work is told by it
  debounce_rule debounce{}; ///< of a row that has a unique key
  /// Null unless the rows have request keys; they then need a transaction.
  std::shared_ptr<const job_keys> keyed{};
  /// Beside `keyed`: the statement for one of the rows.
  std::shared_ptr<const statement> insert_one{};
};

/// Runs a statement with these values, one for each placeholder. It may be
/// prepared, since the same one comes again.
/// @returns the first value of each row that it answers.
using statement_runner = std::function<expected<std::vector<value>>(
  const std::shared_ptr<const statement>& what, std::span<const value> values)>;

/// Gathers rows into inserts: as many rows in each as the database takes,
/// 1000 or 8 MiB of values at most, and only rows that follow one another and
/// write the same columns. So the inserts' rows, one insert after the other,
/// are the rows in the order they were added. A row that has a unique key goes
/// alone, and so does each row of a table with a custom insert.
///
/// Only a few numbers of rows are used, so that a session keeps few texts
/// prepared: 7 rows are an insert of 5 and one of 2.
class insertions {
public:
  /// Takes each insert as soon as it is full.
  /// @returns a failure to end the call that hands it over.
  using consumer = std::function<expected<void>(insertion)>;

  /// @param speaks, to outlive this.
  insertions(const dialect& speaks, const table& to, consumer take);

  /// Adds these rows, the last ones of this.
  /// @returns what a row refuses, or `take` does.
  expected<void> add(const new_rows& rows);

private:
  expected<void> hand_over_custom(std::shared_ptr<const statement> insert);
  expected<void> add_last(std::size_t from);
  void start();
  expected<void> finish();
  expected<void> hand_over(std::size_t rows);
  expected<void> hand_over_unique();
  expected<void> hand_over_with_keys(insertion made);
  bool has_unique_key(std::size_t from) const;
  bool fits_request_keys() const;
  expected<std::shared_ptr<const statement>> text(std::size_t rows);

  const dialect& speaks_;
  const table& to_;
  consumer take_;

  std::vector<std::uint16_t> columns_; ///< what the rows under way write
  std::size_t most_ = 1;
  /// By number of rows; null until used.
  std::vector<std::shared_ptr<const statement>> texts_;
  std::shared_ptr<const unique_row_statements> unique_; ///< null until used
  row_values told_; ///< their values, and the columns of the last one told
  std::size_t rows_ = 0;
  std::size_t octets_ = 0;
  time_point now_;
  std::vector<std::string> request_keys_; ///< of all rows under way, or none
  std::string request_group_;
};

/// The inserts of all these rows.
expected<std::vector<insertion>>
insertions_of(const dialect& speaks, const table& to, const new_rows& rows);

/// Runs one insert.
/// @returns the ids of its rows, in their order.
expected<std::vector<row_id>> run(const insertion& what,
                                  const statement_runner& by);
/// The same on a session.
expected<std::vector<row_id>> run(connection& on, const insertion& what);

/// Writes these rows, one insert after the other.
/// @returns all rows' ids, in their order; the first refusal, with which it
/// ends.
expected<std::vector<row_id>> insert_all(const dialect& speaks, const table& to,
                                         const new_rows& rows,
                                         const statement_runner& by);

/// Whether rows are added in a transaction alone: one that may be replaced is
/// kept from others until it is written.
bool wants_transaction(const table& to) noexcept;

/// Why rows did not come into this table.
failure of_insert(failure why, const table& to);

/// Names the queue in such a failure; for `map_error`.
/// @param queue to outlive the answer.
inline auto naming(const subscription& queue) {
  return [&queue](failure why) {
    return std::move(why).in_subscription(queue.name);
  };
}

/// The ids of an insert's rows, in their order. An insert writes its rows in
/// the order they are written down and answers each id as its row is written;
/// so the ids are in order when there are as many as rows.
/// @param answer the ids that the insert answered. None at all become NULLs: a
///        trigger put the rows elsewhere.
/// @returns `errc::statement` when there are fewer ids than rows, since which
///          rows they belong to cannot be told; `errc::null_in_role` for a row
///          without one.
expected<std::vector<value>> ids_of(std::vector<value> answer,
                                    std::size_t rows);

/// The first value of each row.
std::vector<value> first_values(const row_set& answer);

} // namespace inbox
