#pragma once

// Layers, limits, tracers and the outbox wrap a function. For a queue that has
// them, an actor or a worker node is called through a function that waits for
// its answer.

#include <future>
#include <map>

#include "inbox/actors/workers/thread_workers.hpp"

namespace inbox::actors {

/// Makes the workers that report to these `call_ends`.
using line_factory
  = std::function<std::shared_ptr<worker_line>(std::shared_ptr<call_ends>)>;

/// Calls an actor or a worker node, and blocks until it answers. Thread-safe.
class remote_calls : public std::enable_shared_from_this<remote_calls> {
public:
  /// @param on_capacity called when worker nodes come or go; must not block.
  static std::shared_ptr<remote_calls> open(const line_factory& make_line,
                                            std::function<void()> on_capacity);

  /// A handler that forwards each call, and a request to stop it.
  handler as_handler();

  /// How many calls can run at once, where that changes over time.
  std::optional<std::uint32_t> capacity() const;

  /// Calls that still wait return `errc::interrupted`. Idempotent.
  void close();

private:
  handled call(const delivery& job, const context& about);
  void on_answers(std::vector<call_end>& answers);
  std::shared_ptr<worker_line> line() const;

  mutable std::mutex mutex_;
  std::shared_ptr<worker_line> line_; ///< null once it is closed
  std::shared_ptr<call_ends> ends_;
  std::map<delivery_number, std::promise<handled>> waiting_;
};

/// Threads that call through `remote_calls`. They take no more jobs than the
/// other side can run, and start as they are needed.
class remote_threads final : public thread_workers {
public:
  remote_threads(handler_call call, std::size_t most,
                 std::shared_ptr<call_ends> ends,
                 std::shared_ptr<const remote_calls> remote)
    : thread_workers{std::move(call), most, 1, std::move(ends)},
      remote_{std::move(remote)} {}

  std::uint32_t room(std::uint32_t line) const override;
  std::optional<std::uint32_t> places() const override;
  void run(std::vector<shared_delivery> jobs) override;
  /// A call's time depends on the other side, so nothing is claimed ahead.
  std::uint32_t pace(duration) const override { return 0; }

private:
  std::size_t threads_at_start() const override { return 1; }
  std::uint32_t taken() const;

  std::shared_ptr<const remote_calls> remote_;
};

} // namespace inbox::actors
