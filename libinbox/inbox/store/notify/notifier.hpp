#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <vector>

#include "inbox/statements/pool.hpp"
#include "inbox/store/notify/notify_backlog.hpp"
#include "inbox/store/notify/own_notifications.hpp"
#include "inbox/values/log.hpp"

namespace inbox::store {

/// Sends all notifications of the library's own writes. It runs after their
/// commit, so an error costs no job. Thread-safe.
///
/// NOTIFY takes one lock for the whole server, and a caller's connection waits
/// only 5 ms for it. After that, the default leaves the jobs to the
/// probe, and `pool::listen_notify` sends the notification later.
class notifier : public std::enable_shared_from_this<notifier> {
public:
  using groups = notify_backlog::groups;
  /// Receives a connection, or why there is none.
  using task = std::function<void(connection*, const failure*)>;

  struct settings {
    pool source;
    log_sink log{};
    duration interval{}; ///< see `service_settings::announce_interval`
    /// The queues that this service wakes itself.
    std::vector<shared_statements> served{};
    /// Runs a task on a connection of the table's pool, after a delay. Without
    /// it, a caller under `listen_notify` waits for the lock itself.
    std::function<void(const table_name&, duration, task)> run_later{};
  };

  explicit notifier(settings options) : settings_{std::move(options)} {}

  /// @param queue names the table, and is woken by the caller afterwards.
  /// @pre no transaction is open.
  void notify(connection& database, const subscription& queue, groups added);

  /// Notifies on a connection of the pool. @pre `run_later` is set.
  void notify_later(added_rows added);

  /// The tables whose notifications are due, and are still to be sent.
  [[nodiscard]] std::vector<table> unsent() const;

  /// Waits up to a second for the lock under `listen_notify`.
  void send(connection& database, const table& jobs, const groups& added) const;

  /// What this service's listener will receive from the service itself.
  [[nodiscard]] const std::shared_ptr<own_notifications>& own() const noexcept {
    return own_;
  }

private:
  struct table_state {
    table jobs;
    notify_backlog backlog;
  };

  const dialect& sql() const { return (*settings_.source.to)->speaks(); }
  bool select(const table_name& jobs, groups& added) const;
  table_state& state_of(const table_name& jobs);
  bool try_direct(const table_name& jobs);
  void defer(const table_name& jobs, const groups& added);
  void schedule(table_state& state, std::optional<duration> delay);
  void flush(table_state& state, connection* database, const failure* why);
  void warn(const table& jobs, const failure& why) const;

  const settings settings_;
  const std::shared_ptr<own_notifications> own_
    = std::make_shared<own_notifications>();
  mutable std::mutex mutex_; ///< guards the backlogs
  std::map<std::string, table_state> tables_;
};

} // namespace inbox::store
