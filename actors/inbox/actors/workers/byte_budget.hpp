#pragma once

#include <condition_variable>
#include <list>
#include <mutex>
#include <numeric>
#include <stop_token>

namespace inbox::actors {

/// Limits the bytes that threads hold at once. They get their shares in the
/// order of their requests. Thread-safe.
class byte_budget {
public:
  explicit byte_budget(std::size_t max_bytes) : max_bytes_{max_bytes} {}

  /// Holds bytes until it is destroyed.
  class share {
  public:
    /// Waits for room or a stop. More than the budget is granted alone.
    share(byte_budget& budget, std::size_t bytes, const std::stop_token& stop)
      : budget_{budget} {
      std::unique_lock lock{budget.mutex_};
      auto& shares = budget.shares_;
      place_ = shares.insert(shares.end(), bytes);
      budget.freed_.wait(lock, stop, [&] {
        const auto before = std::accumulate(shares.begin(), place_,
                                            std::size_t{0});
        return bytes == 0 || before == 0 || before + bytes <= budget.max_bytes_;
      });
    }
    share(const share&) = delete;
    share& operator=(const share&) = delete;
    ~share() {
      const std::scoped_lock lock{budget_.mutex_};
      budget_.shares_.erase(place_);
      budget_.freed_.notify_all();
    }

  private:
    byte_budget& budget_;
    std::list<std::size_t>::iterator place_;
  };

private:
  std::size_t max_bytes_;
  std::mutex mutex_; ///< guards `shares_`
  std::condition_variable_any freed_;
  std::list<std::size_t> shares_; ///< granted or awaited, the oldest first
};

} // namespace inbox::actors
