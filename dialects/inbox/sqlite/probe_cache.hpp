#pragma once

#include <algorithm>
#include <map>
#include <vector>

#include "inbox/statements/driver.hpp"

namespace inbox::sqlite {

/// The last result of each probe on one connection. It is reused while the file
/// has not changed, but only briefly, because jobs also become due by time.
class probe_cache {
public:
  static constexpr duration lifetime = 70ms;

  /// `PRAGMA data_version` does not count the connection's own commits.
  struct version {
    std::int64_t of_others = 0;
    std::int64_t own_changes = 0;

    friend bool operator==(const version&, const version&) = default;
  };

  /// @param seen read before `run` is called.
  template <class Run>
  expected<execution> get(std::string_view text, std::span<const value> values,
                          version seen, instant now, const Run& run) {
    auto found = last_.find(text);
    if (found == last_.end())
      found = last_.emplace(text, entry{}).first;
    auto& last = found->second;
    if (last.seen == seen && now < last.expiry
        && std::ranges::equal(last.values, values, are_alike))
      return last.result;
    return run().transform([&](const execution& result) {
      last = {.values = {values.begin(), values.end()},
              .seen = seen,
              .expiry = now + lifetime,
              .result = result};
      return result;
    });
  }

private:
  /// Each probe has another time, which `lifetime` accounts for.
  static bool are_alike(const value& old, const value& next) {
    return old == next
           || (old.kind() == value_kind::time && next.kind() == old.kind());
  }

  struct entry {
    std::vector<value> values{};
    version seen{};
    instant expiry{};
    execution result{};
  };

  std::map<std::string, entry, std::less<>> last_;
};

} // namespace inbox::sqlite
