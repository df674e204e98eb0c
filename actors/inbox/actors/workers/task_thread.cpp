#include "inbox/actors/workers/task_thread.hpp"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <system_error>
#include <thread>

namespace inbox::actors {

struct task_thread::state {
  void run() {
    std::unique_lock lock{mutex};
    while (true) {
      has_work.wait(lock, [this] { return is_closed || !tasks.empty(); });
      if (tasks.empty())
        break;
      auto next = std::move(tasks.front());
      tasks.pop_front();
      busy_since = std::chrono::steady_clock::now();
      lock.unlock();
      next();
      next = nullptr; // its destructor may post
      lock.lock();
      busy_since = instant::max();
      ++finished;
      has_progress.notify_all();
    }
    thread = {};
  }

  std::mutex mutex;
  std::condition_variable has_work;
  std::condition_variable has_progress;
  std::deque<task> tasks;
  std::uint64_t posted = 0;
  std::uint64_t finished = 0;
  instant busy_since = instant::max(); ///< when the current task began
  std::thread::id thread;              ///< empty while there is none
  bool is_closed = false;
};

task_thread::task_thread() : state_{std::make_shared<state>()} {}

task_thread::~task_thread() {
  close(duration::zero());
}

expected<void> task_thread::post(task work) {
  const std::lock_guard lock{state_->mutex};
  state_->tasks.push_back(std::move(work));
  ++state_->posted;
  state_->has_work.notify_one();
  if (state_->thread != std::thread::id{})
    return {};
  try {
    // Detached, because user code may never return.
    std::thread started{[shared = state_] { shared->run(); }};
    state_->thread = started.get_id();
    started.detach();
    return {};
  } catch (const std::system_error& error) {
    return refuse(errc::invalid_setting,
                  std::string{"cannot start a thread: "} + error.what());
  }
}

std::size_t task_thread::pending() const {
  const std::lock_guard lock{state_->mutex};
  return state_->posted - state_->finished;
}

bool task_thread::flush(duration at_most) const {
  std::unique_lock lock{state_->mutex};
  if (state_->thread == std::this_thread::get_id())
    return false;
  const auto since = std::min(std::chrono::steady_clock::now(),
                              state_->busy_since);
  return state_->has_progress.wait_until(
    lock, since + at_most,
    [this, target = state_->posted] { return state_->finished >= target; });
}

bool task_thread::close(duration at_most) {
  {
    const std::lock_guard lock{state_->mutex};
    state_->is_closed = true;
    state_->has_work.notify_one();
  }
  return flush(at_most);
}

} // namespace inbox::actors
