#include "inbox/actors/workers/log_queue.hpp"

#include <atomic>
#include <mutex>
#include <set>

#include "inbox/actors/workers/task_thread.hpp"
#include "inbox/delivery/argument.hpp"

namespace inbox::actors {

class log_queue::state : public std::enable_shared_from_this<state> {
public:
  /// The queues of this process.
  struct registry {
    std::mutex mutex;
    std::set<std::shared_ptr<state>> queues;
  };

  /// Never destroyed, because a service may be a global object.
  static registry& all() {
    static auto* const instance = new registry;
    return *instance;
  }

  void add(const std::shared_ptr<const log_sink>& sink,
           const log_entry& entry) {
    if (is_closed_)
      return;
    if (thread_.pending() >= capacity) {
      ++dropped_;
      return;
    }
    // Without a thread the entry waits for the next one, which tries again.
    (void)thread_.post([self = shared_from_this(), sink, entry] {
      self->write(*sink, entry);
      self->report_dropped(*sink);
    });
  }

  void flush() const { thread_.flush(flush_limit); }

  void close() {
    thread_.close(flush_limit);
    is_closed_ = true;
    thread_.flush(flush_limit); // a call that began just before
  }

private:
  static constexpr duration flush_limit = 3s;

  void write(const log_sink& sink, const log_entry& entry) {
    if (is_closed_)
      return;
    try {
      sink(entry);
    } catch (...) {
      const auto why = inbox::detail::exception_failure(
        errc::handler_failed, "the log sink threw an exception: ");
      if (!std::exchange(has_thrown_, true))
        log_to_stderr(
          {.level = log_level::error, .text = why.message(), .fields = {}});
      log_to_stderr(entry);
    }
  }

  void report_dropped(const log_sink& sink) {
    if (dropped_ > 0 && thread_.pending() <= 1)
      write(
        sink,
        {.level = log_level::warning,
         .text = "log entries were dropped because the log sink is too slow",
         .fields = {{"dropped", std::to_string(dropped_.exchange(0))}}});
  }

  task_thread thread_;
  std::atomic<std::uint64_t> dropped_{0};
  std::atomic<bool> is_closed_{false};
  bool has_thrown_ = false; ///< used by the thread only
};

log_queue::log_queue() : state_{std::make_shared<state>()} {
  const std::lock_guard lock{state::all().mutex};
  state::all().queues.insert(state_);
}

log_queue::~log_queue() {
  state_->close();
  const std::lock_guard lock{state::all().mutex};
  state::all().queues.erase(state_);
}

log_sink log_queue::wrap(log_sink target) const {
  auto sink = std::make_shared<const log_sink>(target ? std::move(target)
                                                      : log_to_stderr);
  return [queue = state_, sink = std::move(sink)](const log_entry& entry) {
    queue->add(sink, entry);
  };
}

void log_queue::flush() const {
  state_->flush();
}

void log_queue::flush_all() {
  std::unique_lock lock{state::all().mutex};
  const auto queues = state::all().queues;
  lock.unlock();
  for (const auto& queue : queues)
    queue->flush();
}

} // namespace inbox::actors
