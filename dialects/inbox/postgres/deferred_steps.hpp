#pragma once

#include <forward_list>
#include <string>

#include "inbox/postgres/pipeline.hpp"

namespace inbox::postgres {

/// Statements of a transaction that wait to share the next round trip.
class deferred_steps {
public:
  [[nodiscard]] bool empty() const noexcept { return steps_.empty(); }
  /// Bounds their memory, and the work that shares one statement timeout.
  [[nodiscard]] bool is_full() const noexcept { return steps_.size() >= 8; }

  /// Keeps a copy of the step's text.
  void add(step next) {
    next.text = texts_.emplace_front(next.text);
    steps_.push_back(std::move(next));
  }

  void clear() noexcept {
    steps_.clear();
    texts_.clear();
  }

  /// Runs them, and then `next`.
  /// @returns the results of `next`, or the first error of all.
  segment_result run_before(const segment& next, link& on,
                            prepared_statements& known, deadline until) {
    const std::array both{std::move(steps_), next};
    auto results = run_as_one(on, both, until);
    auto& last = results.back();
    if (const auto at = results.front().results.size();
        last.why && at < both.front().size())
      last.why = failure{*last.why}.at(both.front()[at].text);
    last.is_stale |= results.front().is_stale;
    if (last.is_stale)
      known.forget_outdated();
    clear();
    return std::move(last);
  }

private:
  segment steps_;
  std::forward_list<std::string> texts_;
};

} // namespace inbox::postgres
