#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <future>
#include <mutex>
#include <vector>

namespace bench {

struct meter_settings {
  double warm_up = 2; ///< in seconds
  double seconds = 4;
  int server_pid = 0; ///< of the database server, or 0
};

/// In seconds.
struct cpu_times {
  double library = 0; ///< of this process
  double server = 0;  ///< of the database server and its children
  double total = 0;   ///< of the whole machine

  [[nodiscard]] static cpu_times now(int server_pid);
  [[nodiscard]] cpu_times since(const cpu_times& start) const;
};

struct measurement {
  double seconds = 0;
  std::vector<double> delays; ///< in seconds, one for each unit of work
  cpu_times cpu;
  std::uint64_t claims = 0;

  /// Prints a line of NAME=VALUE: the rate, the median delay, peak memory, and
  /// the CPU times and claims for each unit of work. Omits what is zero.
  /// @returns an exit code.
  [[nodiscard]] int report();
};

/// Measures the work that ends after the warm-up. Thread-safe.
class meter {
public:
  using clock = std::chrono::steady_clock;

  explicit meter(const meter_settings& settings);

  [[nodiscard]] bool is_running() const { return clock::now() < end_; }
  /// Includes the warm-up.
  [[nodiscard]] std::size_t done() const { return done_; }

  void await_warm_up() const;
  void await_end() const;
  void on_done(clock::time_point sent);

  /// Waits for the end. Call it once.
  [[nodiscard]] measurement finish();

private:
  [[nodiscard]] cpu_times measure_cpu(int server_pid) const;

  clock::time_point start_;
  clock::time_point end_;
  std::atomic<std::size_t> done_{0};
  std::mutex mutex_;
  std::vector<double> delays_;
  std::future<cpu_times> cpu_;
};

} // namespace bench
