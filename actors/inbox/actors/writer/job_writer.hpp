#pragma once

#include "inbox/actors/runtime/shared_slot.hpp"
#include "inbox/actors/sessions/shard_pools.hpp"
#include "inbox/statements/added_signal.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/notify/notifier.hpp"
#include "inbox/table/new_rows.hpp"

namespace inbox::actors {

/// The job that a message becomes in a table.
new_row job_for_message(const outgoing& message);

/// Rows whose statements and values are ready, so that they can be sent again.
struct prepared_rows {
  std::vector<insertion> inserts;
  store::notifier::groups groups; ///< those with new work
};

/// Inserts jobs, all or none, then announces them and wakes their queues. A
/// write whose outcome is unknown is never repeated. Thread-safe.
class job_writer {
public:
  /// Runs before the insert, in the same transaction. A failure cancels both.
  using precondition = std::function<expected<void>(connection&)>;

  job_writer(shared_database database, std::shared_ptr<const shard_pools> pools,
             clock_source clock, std::shared_ptr<const added_signal> added)
    : job_writer{std::move(database), pools->main(), std::move(clock),
                 std::move(added)} {
    shards_ = std::move(pools);
  }

  /// For use without a service.
  job_writer(shared_database database,
             std::shared_ptr<const connection_pool> pool, clock_source clock,
             std::shared_ptr<const added_signal> added)
    : database_{std::move(database)},
      pool_{std::move(pool)},
      clock_{std::move(clock)},
      added_{std::move(added)} {}

  /// From now on, other processes are notified of new jobs.
  std::shared_ptr<store::notifier>
  start_notifying(store::notifier::settings settings);

  /// Sends the notifications that closing the pools would cut off.
  void finish_notifying() const;

  time_point now() const { return clock_(); }
  const dialect& sql() const noexcept { return database_->speaks(); }
  const connection_pool& pool_of(const subscription& queue) const {
    return shards_ ? *shards_->of(queue.description.name()) : *pool_;
  }
  std::vector<shard_pools::shared_pool> pools() const {
    return shards_ ? shards_->all() : std::vector{pool_};
  }
  duration statement_timeout() const { return database_->statement_timeout(); }
  bool has_one_writer() const { return database_->has_one_writer(); }
  duration lock_timeout() const { return database_->lock_timeout(); }

  /// Refuses a write that would wait for the handler that asks for it.
  expected<void> may_write() const;

  /// @param target describes the rows; it has the name of the queue's table.
  [[nodiscard]] expected<prepared_rows>
  prepare(const table& target, const new_rows& rows, time_point now) const;

  /// Commits them on a connection that the caller has.
  [[nodiscard]] expected<std::vector<row_id>>
  insert(connection& database, const subscription& queue,
         const prepared_rows& rows, const precondition& first = {}) const;

  /// Prepares and inserts.
  expected<std::vector<row_id>> write_on(connection& database,
                                         const subscription& queue,
                                         const new_rows& rows,
                                         const precondition& first) const;

  /// Announces committed jobs, and wakes their queues in this process.
  void wake(connection& database, const subscription& queue,
            const store::notifier::groups& groups) const;

  /// Announces jobs that became due in another way.
  void announce(connection& database, const subscription& queue,
                const store::notifier::groups& groups) const;

private:
  shared_database database_;
  std::shared_ptr<const connection_pool> pool_;
  std::shared_ptr<const shard_pools> shards_; ///< null without a service
  clock_source clock_;
  std::shared_ptr<const added_signal> added_;
  shared_slot<store::notifier> notifier_;
};

} // namespace inbox::actors
