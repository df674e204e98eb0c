#pragma once

#include <algorithm>
#include <atomic>
#include <chrono>
#include <mutex>
#include <vector>

#include <fmt/format.h>
#include <sys/resource.h>

namespace bench {

/// In seconds.
struct period {
  double warm_up = 2;
  double seconds = 4;
};

/// Measures the work that ends after the warm-up. Thread-safe.
class meter {
public:
  using clock = std::chrono::steady_clock;

  explicit meter(period measured) : period_{measured} {}

  [[nodiscard]] bool is_running() const {
    return seconds_since(begin_) < period_.warm_up + period_.seconds;
  }
  /// Includes the warm-up.
  [[nodiscard]] std::size_t done() const { return done_; }

  void on_done(clock::time_point sent) {
    ++done_;
    if (seconds_since(begin_) <= period_.warm_up || !is_running())
      return;
    const std::lock_guard lock{mutex_};
    delays_.push_back(seconds_since(sent));
  }

  /// Prints the rate a second, the median delay in ms, and peak memory in MB.
  /// @returns an exit code.
  int report() {
    const std::lock_guard lock{mutex_};
    if (delays_.empty()) {
      fmt::print(stderr, "no work ended after the warm-up\n");
      return 1;
    }
    std::ranges::sort(delays_);
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    fmt::print("{:.0f} {:.2f} {}\n",
               static_cast<double>(delays_.size()) / period_.seconds,
               delays_[delays_.size() / 2] * 1000, usage.ru_maxrss / 1024);
    return 0;
  }

private:
  static double seconds_since(clock::time_point then) {
    return std::chrono::duration<double>{clock::now() - then}.count();
  }

  period period_;
  clock::time_point begin_ = clock::now();
  std::atomic<std::size_t> done_{0};
  std::mutex mutex_;
  std::vector<double> delays_;
};

} // namespace bench
