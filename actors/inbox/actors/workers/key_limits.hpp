#pragma once

#include <condition_variable>
#include <memory>
#include <unordered_map>
#include <vector>

#include "inbox/actors/workers/permits.hpp"
#include "inbox/actors/workers/rate_table.hpp"
#include "inbox/delivery/handler.hpp"
#include "inbox/store/control/limit_scope.hpp"

namespace inbox::actors {

/// Keeps `most_at_once` and `most_a_minute` of a queue, over all processes: it
/// carries out what a `permit_book` decides. Any thread.
class key_limits : public std::enable_shared_from_this<key_limits> {
public:
  /// @param pool counts the starts under a rate limit.
  key_limits(const subscription& queue, limit_scope scope,
             std::shared_ptr<const connection_pool> pool, const log_sink& log);

  static bool are_set(const subscription_settings& how) noexcept {
    return how.most_at_once || how.most_a_minute;
  }

  /// @returns why the limits cannot be kept.
  expected<void> open(caf::actor_system& system,
                      const failure_sink& on_death = {});
  /// Call it before that actor system ends.
  void stop();

  /// Called on any thread, in the order of the events; neither may block.
  struct listeners {
    std::function<void()> may_start{}; ///< `admit` may answer differently now
    std::function<void(std::optional<claims::refused_job>,
                       std::vector<claims::key_room>)>
      on_change{};
  };
  void report_to(listeners queue);

  void on_request(const claims::permit_request& request);

  /// A layer: calls the handler, or sends the row away for a while. Only this
  /// blocks.
  handled pass(const delivery& d, context& about, const handler& next);

  // The steps of `pass`, for a job that has no thread; see `permit_book`.

  /// `on_end` follows. No limit concerns a job without a key.
  void on_arrived(const delivery& job);
  /// A job that is refused counts as ended.
  in_work::admission admit(delivery_number job);
  void on_start(delivery_number job);
  /// Only the first call for a job counts.
  void on_end(delivery_number job);
  /// The answer for a job that was refused and has ended.
  handled put_off(const delivery& job);

private:
  struct limited_job {
    std::string key;
    std::optional<claims::job_permit> permit{};
  };

  /// Blocks. @returns whether the job may start.
  bool await_permit(delivery_number job);
  /// Lets the count of the job's start pass the write lock of its transaction.
  expected<bool> await_permit(delivery_number job, lent_client* transaction);
  /// Carries out the book's news, and unlocks it.
  void finish(std::unique_lock<std::mutex>& lock,
              std::optional<claims::refused_job> refused = {});
  void take_permit(const std::string& key, const permits::taker& take);
  void drop(std::int64_t lock);
  void count_starts(connection* database, const failure* why);
  duration on_time();

  subscription queue_;
  limit_scope scope_;
  std::shared_ptr<const connection_pool> pool_;
  log_sink log_;
  std::shared_ptr<permits> permits_;
  rate_table rates_;
  std::mutex mutex_; ///< guards the members below
  claims::permit_book book_;
  std::unordered_map<delivery_number, limited_job> jobs_; ///< that have a key
  listeners listeners_;
  std::condition_variable changed_;
  std::uint64_t changes_ = 0;
  bool is_failing_ = false;
  bool is_stopped_ = false;
  std::optional<periodic_job> timer_; ///< Last: it uses the others.
};

} // namespace inbox::actors
