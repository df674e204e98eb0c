#pragma once

#include <atomic>
#include <mutex>
#include <unordered_map>
#include <vector>

#include "inbox/actors/workers/task_thread.hpp"
#include "inbox/delivery/client.hpp"
#include "inbox/statements/trip.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

/// Keeps what the handlers of a queue left to be done once their rows' ends are
/// written, and does it then, one after the other, on a thread that starts with
/// the first of it. Any thread.
class after_calls {
public:
  explicit after_calls(log_sink log) : log_{std::move(log)} {}

  void keep(std::vector<after_call> later);

  /// A row's end came back from the database. What was left for another end is
  /// dropped.
  void on_settled(const settlement& end, const settled& went);

  /// Runs user code on the thread, after what is due already.
  void run(std::function<void()> call);

  /// Waits for what is due, but not for ever.
  void close();

private:
  log_sink log_;
  std::mutex mutex_;
  std::unordered_multimap<delivery_number, after_call> kept_;
  std::atomic<std::size_t> count_{0}; ///< of those; most rows have none
  task_thread thread_;
};

} // namespace inbox::actors
