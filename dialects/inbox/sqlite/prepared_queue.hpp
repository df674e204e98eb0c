#pragma once

#include <algorithm>
#include <array>
#include <map>
#include <vector>

#include "inbox/sqlite/unreadable_times.hpp"
#include "inbox/statements/driver.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/cost_pace.hpp"

namespace inbox::sqlite {

/// Many rows are a fifth faster when one run of a statement takes them. Each
/// run builds a tree of the ids, which fewer rows than `least_at_once` are not
/// worth.
constexpr std::size_t most_at_once = 100;
constexpr std::size_t least_at_once = 25;

/// A queue as one session serves it: all of its statements, prepared.
class prepared_queue {
public:
  /// @param log hears of due times that cannot be read; may be empty.
  /// @returns `errc::schema`, naming table and event, when the database lacks
  ///          what a statement names (C-103).
  static expected<prepared_queue>
  make(open_file& in, const shared_statements& from, log_sink log);

  const statement_set& set() const noexcept { return *set_; }
  const table& description() const noexcept { return set_->description(); }

  /// The statements of an event, in order; empty when it has none.
  std::span<ready_statement> at(event e) noexcept;

  /// The statement that takes `most_at_once` rows. Null for an event that
  /// writes each row alone.
  ready_statement* at_once(event e) noexcept;

  struct sized {
    std::uint32_t limit; ///< the rows that it will take
    ready_statement& select;
  };

  /// The claim to run for an order. With turns, it runs once for each.
  sized claim(const claim_order& order);

  /// Where a claim may begin that need not look at all rows.
  /// @param since the mark that it was given. Claims in turn have come further
  ///        by now, when others asked for theirs in the meantime.
  std::optional<time_point>
  begin_at(std::optional<time_point> since) const noexcept {
    return since && reached_ ? std::max(since, reached_) : since;
  }

  /// A claim has taken all rows it asked for, up to this due time.
  void reach(std::optional<time_point> due) noexcept { reached_ = due; }

  /// Whether a claim leaves the standard table's delayed jobs unread. A due
  /// time with an offset east of Greenwich sorts among them, so a sweep reads
  /// them: in every claim while that is cheap, else a fiftieth of the time.
  bool skips_delayed(instant now) const noexcept {
    return is_standard_table(description()) && sweeps_.cost() >= 1ms
           && !sweeps_.is_due(now);
  }
  void on_sweep(instant::duration cost, instant now) noexcept {
    sweeps_.on_run(cost, now);
  }

  /// Tells the log of rows whose due time cannot be read. To be called when a
  /// claim found no row.
  void look(open_file& in, time_point now) { unreadable_.look(in, now); }

private:
  prepared_queue(const shared_statements& from, log_sink log)
    : set_{from}, unreadable_{from, std::move(log)} {}
  expected<void> prepare(open_file& in);
  expected<void> add(open_file& in, event e, const statement& s,
                     std::size_t rows, std::vector<ready_statement>& to);

  shared_statements set_;
  std::array<std::vector<ready_statement>, event_count> by_event_;
  std::array<std::vector<ready_statement>, event_count> at_once_; ///< 1 or none
  std::vector<ready_statement> claims_; ///< in the order of `set_->claims()`
  std::vector<ready_statement> marked_claims_; ///< the same, or none
  std::vector<ready_statement> turn_claim_;    ///< 1 or none
  std::optional<time_point> reached_;
  unreadable_times unreadable_;
  cost_pace sweeps_{50};
};

/// The queues that a connection has served, each prepared when it is needed.
class prepared_queues {
public:
  /// @param log see `prepared_queue::make`.
  explicit prepared_queues(log_sink log) : log_{std::move(log)} {}

  expected<prepared_queue*> of(open_file& in, const shared_statements& set);

  /// Statements have to end before their file closes.
  void clear() { made_.clear(); }

private:
  log_sink log_;
  std::map<shared_statements, prepared_queue> made_;
};

} // namespace inbox::sqlite
