#pragma once

#include <array>
#include <mutex>
#include <vector>

#include "inbox/statements/driver.hpp"

namespace inbox::store {

/// Keeps the numbers of a queue's finished jobs in the standard table, without
/// reading its whole history for each count.
///
/// It remembers the numbers for spans of finish times. A refresh counts the
/// newest jobs, the oldest span, which pruning shortens, a few spans with dead
/// letters, and one other in turn. Where it finds a change it goes on to the
/// next span. A history of one span is always exact. Thread-safe.
class finished_counts {
public:
  struct totals {
    std::uint64_t processed = 0;
    std::uint64_t dead = 0;
    std::uint64_t discarded = 0; ///< among the processed

    friend bool operator==(const totals&, const totals&) = default;
  };

  finished_counts(const dialect& sql, subscription queue,
                  std::size_t jobs_per_span = 20'000);

  /// After an error, such as a time-out, the next call continues the work.
  expected<totals> refresh(connection& link);

private:
  /// The finish times after `from`, up to and including `until`. NULL leaves
  /// that end open.
  struct span {
    value from;
    value until;
    totals jobs{};
  };

  expected<totals> count(connection& link, const value& from,
                         const value& until) const;
  expected<void> add_spans(connection& link);
  template <class Predicate>
  expected<void> recount(connection& link, std::size_t& next,
                         std::size_t at_least, Predicate is_wanted);

  subscription queue_;
  // The indexes are whether the span has a lower bound, and an upper one.
  std::array<statement, 2> find_span_end_;
  std::array<std::array<statement, 2>, 2> count_span_;
  /// SQL of the application may set the status, and no finish time.
  statement count_undated_;
  std::mutex mutex_;
  std::vector<span> spans_; ///< oldest first
  value counted_until_;
  std::size_t next_with_dead_ = 0;
  std::size_t next_in_turn_ = 0;
};

} // namespace inbox::store
