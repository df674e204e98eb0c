#pragma once

#include "inbox/mysql/bind.hpp"
#include "inbox/mysql/key_claim.hpp"
#include "inbox/mysql/link.hpp"
#include "inbox/statements/driver.hpp"

namespace inbox::mysql {

/// What a session knows of a queue's table: what its columns hold, and the
/// index that its claims walk.
class prepared_queue {
public:
  /// Asks the server about the table.
  /// @returns `errc::schema` for a missing table or column, for a column of a
  ///          type that does not fit (C-103, C-104), and for a time that the
  ///          server writes by itself (B22).
  static expected<prepared_queue> make(link& on,
                                       const shared_statements& statements);

  const statement_set& set() const noexcept { return *set_; }

  /// The claim for so many rows, walking the index that the table has.
  const sized_claim& claim(std::uint32_t wanted) const noexcept {
    return walking_->claim(wanted);
  }

  /// What runs in place of that claim. Null unless the queue is ordered by key.
  const key_claim* claim_by_key(std::uint32_t wanted) const {
    return by_key_.empty() ? nullptr : &by_key_.at(claim(wanted).limit);
  }

  /// The claim for one key's turn, walking the indexes that the table has.
  const statement& turn_claim() const noexcept { return turn_claim_; }

  /// The claim for so many rows that begins after the bound id.
  statement resumed_claim(std::uint32_t wanted) const;

  /// The index that finds a job by its id; may be empty.
  const std::string& id_index() const noexcept { return id_index_; }

  /// The column of a claim's result that counts attempts.
  const std::optional<count_column>& counts() const noexcept { return counts_; }
  const column_bounds& bounds() const noexcept { return bounds_; }
  /// See `find_ack_of_many`.
  const std::optional<statement>& ack_of_many() const noexcept {
    return ack_of_many_;
  }

private:
  explicit prepared_queue(const shared_statements& of)
    : set_{of}, walking_{of} {}
  expected<void> read_columns(link& on);
  expected<void> read_times(link& on);
  expected<void> find_index(link& on);

  shared_statements set_;
  shared_statements walking_; ///< its claims walk the table's index
  std::string index_;         ///< which they walk; may be empty
  std::string id_index_;
  std::map<std::uint32_t, key_claim> by_key_;
  statement turn_claim_;
  std::optional<count_column> counts_;
  column_bounds bounds_;
  std::optional<statement> ack_of_many_;
};

/// See `online_changes::schema_version`.
expected<std::string> read_schema_version(inbox::connection& on,
                                          const table_name& table);

} // namespace inbox::mysql
