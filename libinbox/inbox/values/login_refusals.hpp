#pragma once

#include <cstdint>
#include <mutex>

#include "inbox/values/error.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// Measures how long a server has kept refusing logins. A series of refusals
/// ends with a success, or after a minute without a refusal. Any thread.
class login_refusals {
public:
  /// Ignores errors other than `errc::login_refused`, such as an outage.
  template <class T>
  void record(const expected<T>& attempt, instant now) {
    if (attempt)
      record_success();
    else if (attempt.error().code() == errc::login_refused)
      record_refusal(now);
  }

  void record_success() {
    const std::lock_guard lock{mutex_};
    count_ = 0;
  }

  void record_refusal(instant now) {
    const std::lock_guard lock{mutex_};
    if (now - last_ > longest_gap)
      count_ = 0;
    if (count_++ == 0)
      first_ = now;
    last_ = now;
  }

  /// The time from the first to the last refusal of the current series; zero
  /// before its third refusal.
  duration refused_for(instant now) const {
    const std::lock_guard lock{mutex_};
    if (count_ < 3 || now - last_ > longest_gap)
      return {};
    return std::chrono::ceil<duration>(last_ - first_);
  }

private:
  static constexpr duration longest_gap = 1min;

  mutable std::mutex mutex_;
  std::uint64_t count_ = 0;
  instant first_;
  instant last_;
};

} // namespace inbox
