#pragma once

#include <optional>
#include <set>
#include <string>
#include <unordered_map>

#include "inbox/decisions/key_limit.hpp"

namespace inbox {

/// When rows come back that found no permit of their key. Each gets a place in
/// a line, so that of ten thousand that wait only a few are claimed at a time:
/// some five while one runs, and some twenty a second unless more can run. Not
/// thread-safe.
class return_times {
public:
  explicit return_times(const key_limit& of) : limit_{of} {}

  /// How long a row waits that found no permit now.
  duration wait_of(const std::string& key, instant now, instant earliest = {});

  /// A row of the key has run so long, which says how soon permits come free.
  void on_run(const std::string& key, duration took);

  /// Keys with a line; those that rest are forgotten.
  std::size_t size() const noexcept { return lines_.size(); }

private:
  struct line {
    instant since;               ///< its first row found no permit
    std::optional<duration> run; ///< of its rows, on average
    std::multiset<instant> places;
    std::size_t back = 0; ///< rows whose time has come
    instant last{};       ///< place of a row that was new
    instant last_again{}; ///< place of one that had come back
  };

  line& line_of(const std::string& key, instant now);
  duration apart(const line& l, instant now) const;

  key_limit limit_;
  std::unordered_map<std::string, line> lines_;
  std::size_t tidy_at_ = 64; ///< so many lines
};

} // namespace inbox
