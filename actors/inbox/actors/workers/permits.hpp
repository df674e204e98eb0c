#pragma once

#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <vector>

#include "inbox/actors/sessions/periodic_job.hpp"

namespace inbox::actors {

/// This process's share of the permits of a queue's limits. A permit is a
/// database lock, so it is freed when its connection ends. While any is held,
/// the connection is checked every second, and lost locks are taken again.
/// `open` and `close` belong to one thread; the rest is thread-safe.
class permits {
public:
  permits(shared_database database, log_sink log);
  ~permits() { close(); }
  permits(const permits&) = delete;
  permits& operator=(const permits&) = delete;

  /// @returns why the database provides no locks.
  expected<void> open(caf::actor_system& system,
                      const failure_sink& on_death = {});
  /// Frees every permit. Call it before the actor system ends. Idempotent.
  void close();

  /// The connection's next work frees it first.
  void give_back(std::int64_t permit);

  /// Returns one that was free; nothing if there is none, or if the database
  /// does not respond.
  using taker
    = std::function<std::optional<std::int64_t>(std::span<const std::int64_t>)>;
  /// Returns at once. On the connection's thread, frees the permits that were
  /// given back and calls `work`, which keeps this alive.
  void submit(std::function<void(const taker&)> work);

private:
  using lock_work = std::function<void(number_locks&)>;

  expected<std::optional<std::int64_t>>
  lock_one(number_locks& locks, std::span<const std::int64_t> of);
  std::optional<std::int64_t>
  noting_failure(const expected<std::optional<std::int64_t>>& taken);
  /// @pre The caller has borrowed the pool's connection.
  void run(connection& borrowed, const lock_work& work);
  void release(number_locks& locks);
  void retake(number_locks& locks);
  void check(number_locks& locks);
  void on_loss();

  const shared_database database_;
  const log_sink log_;
  const std::int64_t probe_; ///< a lock that is taken to test the connection
  const std::shared_ptr<connection_pool> pool_
    = std::make_shared<connection_pool>();
  std::optional<periodic_job> timer_;
  std::atomic<instant> last_failure_{instant::min()};
  std::atomic<bool> is_lost_{false}; ///< no new connection has been used yet

  std::mutex mutex_; ///< guards `releases_`
  std::vector<std::int64_t> releases_;

  // Used only by the borrower of the pool's single connection.
  std::set<std::int64_t> held_;
  std::set<std::int64_t> unlocked_; ///< held, but their locks were lost
  instant next_check_{};
};

} // namespace inbox::actors
