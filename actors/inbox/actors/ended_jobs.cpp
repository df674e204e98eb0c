#include "inbox/actors/ended_jobs.hpp"

#include <atomic>
#include <mutex>

namespace inbox::actors {

namespace {

struct end_listeners {
  /// Never destroyed, because a service may be a global object.
  static end_listeners& instance() {
    static auto* const all = new end_listeners;
    return *all;
  }

  std::atomic<std::size_t> count{0};
  std::mutex mutex;
  ended_jobs::listeners by_queue;
};

} // namespace

ended_jobs::ended_jobs(std::string queue, listener on_end) {
  auto& all = end_listeners::instance();
  const std::lock_guard lock{all.mutex};
  entry_ = all.by_queue.emplace(std::move(queue), std::move(on_end));
  ++all.count;
}

ended_jobs::~ended_jobs() {
  auto& all = end_listeners::instance();
  const std::lock_guard lock{all.mutex};
  all.by_queue.erase(entry_);
  --all.count;
}

void ended_jobs::report(const std::string& queue, const value& id) {
  auto& all = end_listeners::instance();
  if (all.count == 0)
    return;
  const std::lock_guard lock{all.mutex};
  for (auto [at, end] = all.by_queue.equal_range(queue); at != end; ++at)
    at->second(id);
}

} // namespace inbox::actors
