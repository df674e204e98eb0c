#pragma once

#include "any_handler.hpp"
#include "inbox/actors/queue/queue_runtime.hpp"

namespace inbox::simulation {

/// A process that serves the queue: the real actors and sessions, and workers
/// in virtual time.
class process {
public:
  process(surroundings& in, int number);
  /// All of it is gone at once, as after a SIGKILL.
  ~process();

  void wake() const { queue_->wake(); }
  /// Its clock is set.
  void set_clock(duration ahead) { *ahead_ = ahead; }
  void drain();
  bool is_drained() const { return *drained_; }
  /// Rows it holds, by its own figures.
  std::uint64_t held() const { return queue_->snapshot().held; }
  int number() const noexcept { return number_; }

private:
  void open_pool();
  void start_queue();
  actors::own_workers workers() const;
  clock_source clock() const;

  surroundings& in_;
  int number_;
  std::shared_ptr<any_handler> handler_;
  std::shared_ptr<bool> severed_ = std::make_shared<bool>(false);
  std::shared_ptr<bool> drained_ = std::make_shared<bool>(false);
  std::shared_ptr<duration> ahead_ = std::make_shared<duration>();
  std::shared_ptr<std::vector<actors::session>> sessions_
    = std::make_shared<std::vector<actors::session>>();
  actors::session_pool pool_;
  std::unique_ptr<actors::queue_runtime> queue_;
};

} // namespace inbox::simulation
