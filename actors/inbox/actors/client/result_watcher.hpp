#pragma once

#include "inbox/actors/client/result_waits.hpp"
#include "inbox/actors/runtime/supervision.hpp"
#include "inbox/steps/detail/actor_reads.hpp"

namespace inbox::actors {

struct watcher_link;
class watcher_state;

/// Changes the watcher's waits, which only its actor may touch.
struct watcher_call {
  using local = void;
  std::function<void(watcher_state&)> call;
};

/// Runs the actor that serves all waits for results and replies in one
/// database, on one connection. A result always comes from the table, and so
/// never before its commit. Thread-safe; only the destructor blocks.
class result_watcher {
public:
  using state_callback
    = std::function<void(expected<inbox::detail::stored_state>)>;

  /// @param system outlives this.
  /// @param pause_per_wait see `result_waits`.
  result_watcher(caf::actor_system& system, shared_database database,
                 const failure_sink& on_death, duration pause_per_wait = 50us);
  /// Drops the open waits, and closes the connection.
  ~result_watcher();
  result_watcher(const result_watcher&) = delete;
  result_watcher& operator=(const result_watcher&) = delete;

  /// `wait.done` is called once, on the actor's thread, and must not block.
  void add(std::shared_ptr<const subscription> queue, result_wait wait) const;
  void add(std::shared_ptr<const subscription> queue, reply_wait wait) const;
  /// Reads a durable actor's state at once. `done` must not block.
  void read_state(std::shared_ptr<const subscription> queue,
                  std::string unique_key, state_callback done) const;
  /// `call` runs on the actor's thread, and must not block.
  void call_at(instant due, std::function<void()> call) const;
  /// Drops the waits of an owner.
  void forget(const void* owner) const;

private:
  std::shared_ptr<watcher_link> link_;
};

} // namespace inbox::actors
