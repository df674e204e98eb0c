#pragma once

#include <utility>

namespace inbox::actors {

/// How far a queue's end has come: it drains, its handlers are asked to end,
/// and it is over once nothing comes any more and nothing is in work. Kept by
/// the supervisor alone.
class drain_stages {
public:
  /// @returns false when it drains already.
  bool begin() noexcept { return !std::exchange(draining_, true); }
  /// @returns false when the handlers have been asked to end already.
  bool ask_to_end() noexcept { return !std::exchange(asked_, true); }
  void on_source_end() noexcept { source_ended_ = true; }

  bool is_draining() const noexcept { return draining_; }
  bool is_over(std::size_t in_work) const noexcept {
    return draining_ && source_ended_ && in_work == 0;
  }

private:
  bool draining_ = false;
  bool asked_ = false;
  bool source_ended_ = false;
};

} // namespace inbox::actors
