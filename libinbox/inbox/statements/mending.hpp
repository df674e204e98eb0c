#pragma once

#include "inbox/statements/statement.hpp"
#include "inbox/table/subscription.hpp"

namespace inbox {

/// A column that a row fills in another table, and where the value comes from.
struct copied_column {
  std::string there;
  std::string here;
};

/// Rows of a queue that somebody changes by hand, and what becomes of them. The
/// queues outlive it.
struct mending {
  /// Which rows. Nobody works on them, but for those in work.
  enum class rows : std::uint8_t {
    dead,     ///< The queue's dead letters.
    in_work,  ///< Those that a lease holds. It is taken off.
    finished, ///< Those that are marked as processed.
    waiting,  ///< All others.
    ready,    ///< Those that wait and are due ..
    delayed,  ///< .. or are not.
  };

  const subscription& of;
  rows which = rows::dead;
  /// The queue they go to, at their first attempt; dead letters are due now.
  /// Without one, dead letters and finished rows are deleted once they are old.
  const subscription* to = nullptr;
  /// What they fill there where it is another table; `mend` finds it.
  std::vector<copied_column> columns{};

  bool deletes() const noexcept {
    return !to && (which == rows::dead || which == rows::finished);
  }

  /// Where they lie.
  table_name from() const {
    const auto dead = which == rows::dead ? of.dead_letter_table()
                                          : std::nullopt;
    return dead.value_or(of.description.name());
  }
  bool changes_table() const { return to && to->description.name() != from(); }
};

/// Changes as many rows as it takes ids, by one statement after the other.
struct mending_write {
  std::size_t ids = 1;
  std::vector<statement> texts;
};

/// How rows are found and changed by hand. Each placeholder is one of now, id,
/// ids, group (they lie in) and destination (they go to). Where rows are
/// deleted, now is the instant since which they are old.
struct mending_statements {
  statement count;
  statement first;      ///< The first ids, in their order; locks their rows.
  statement next;       ///< Those behind an id.
  statement one;        ///< The same for the row of one id.
  std::size_t page = 0; ///< Ids that `first` and `next` answer at most.
  std::vector<mending_write> change; ///< by falling number of ids
  /// As `first`, in any order; set for deletions. In the standard table it
  /// returns the oldest jobs from the finish time that is bound as the id.
  statement unordered{};
  /// Read many ids without a lock, so that a planner which sorts all remaining
  /// rows for each call does so rarely. `some` then locks a page of them.
  statement scan_first{};
  statement scan_next{};
  statement some{};
  /// Reads up to `scan_size` ids by any index. If it finds fewer, it has found
  /// all, and no scan walks the primary key past the other rows.
  statement scan_any{};
  static constexpr std::size_t scan_size = 100'000;
};

} // namespace inbox
