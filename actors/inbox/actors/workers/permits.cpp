#include "inbox/actors/workers/permits.hpp"

#include <algorithm>
#include <atomic>
#include <iterator>
#include <random>
#include <utility>

#include "inbox/actors/sessions/dedicated_connection.hpp"

namespace inbox::actors {

namespace {

using std::chrono::steady_clock;

constexpr duration lock_check_interval = 1s;

/// Lets a pool manage a database's `number_locks`.
class lock_connection final : public dedicated_connection {
public:
  explicit lock_connection(const database& target) : locks_{target.locks()} {}

  expected<server_facts> open() override {
    if (!locks_)
      return std::unexpected(locks_.error());
    return locks().open().transform([] { return server_facts{}; });
  }
  bool is_lost() const noexcept override { return locks().is_lost(); }
  void interrupt() noexcept override {
    is_interrupted_ = true;
    if (locks_)
      locks().interrupt();
  }
  bool is_interrupted() const noexcept { return is_interrupted_; }

  /// @pre It is open.
  number_locks& locks() const noexcept { return **locks_; }

private:
  expected<std::unique_ptr<number_locks>> locks_;
  std::atomic<bool> is_interrupted_{false};
};

std::int64_t random_lock_number() {
  std::random_device source;
  return std::uniform_int_distribution<std::int64_t>{
    1, (std::int64_t{1} << 62) - 1}(source);
}

} // namespace

permits::permits(shared_database database, log_sink log)
  : database_{std::move(database)},
    log_{std::move(log)},
    probe_{random_lock_number()} {}

expected<void> permits::open(caf::actor_system& system,
                             const failure_sink& on_death) {
  const auto connect = [database = database_] {
    return std::make_shared<lock_connection>(*database);
  };
  pool_->open(system, {.database = database_,
                       .book = {.size = 1, .backoff_cap = lock_check_interval},
                       .on_death = on_death,
                       .parks = true,
                       .connect = connect});
  const auto job = [this](connection* borrowed, const failure*) {
    if (!borrowed)
      return lock_check_interval;
    run(*borrowed, [this](number_locks& locks) { check(locks); });
    return is_lost_ ? lock_check_interval / 10 : lock_check_interval;
  };
  timer_.emplace(system,
                 periodic_job::settings{.name = "limit timer",
                                        .pool = [this] { return pool_; },
                                        .job = job,
                                        .first_delay = lock_check_interval,
                                        .on_death = on_death});
  return pool_->take(60s).transform(
    [this](connection_loan loan) { pool_->give_back(std::move(loan)); });
}

void permits::close() {
  timer_.reset();
  pool_->close();
}

void permits::submit(std::function<void(const taker&)> work) {
  const auto job = [this, work = std::move(work)](connection* borrowed,
                                                  const failure* why) {
    work([&](std::span<const std::int64_t> of) {
      if (!borrowed)
        return noting_failure(std::unexpected(*why));
      expected<std::optional<std::int64_t>> taken;
      run(*borrowed, [&](number_locks& locks) { taken = lock_one(locks, of); });
      return noting_failure(taken);
    });
    if (borrowed)
      run(*borrowed, [](number_locks&) {});
  };
  pool_->submit({.job = job});
}

std::optional<std::int64_t>
permits::noting_failure(const expected<std::optional<std::int64_t>>& taken) {
  const auto now = steady_clock::now();
  if (!taken && taken.error().code() != errc::closed
      && now > last_failure_.exchange(now) + 1min)
    log_({log_level::warning,
          "cannot take the database locks that enforce a limit; jobs under "
          "that limit wait",
          {{"error", taken.error().to_string()}}});
  return taken.value_or(std::nullopt);
}

expected<std::optional<std::int64_t>>
permits::lock_one(number_locks& locks, std::span<const std::int64_t> of) {
  std::vector<std::int64_t> others;
  std::ranges::copy_if(of, std::back_inserter(others),
                       [this](auto n) { return !held_.contains(n); });
  if (others.empty())
    return std::nullopt;
  auto taken = locks.lock_one(others);
  if (taken && *taken)
    held_.insert(**taken);
  return taken;
}

void permits::give_back(std::int64_t permit) {
  const std::lock_guard lock{mutex_};
  releases_.push_back(permit);
}

void permits::run(connection& borrowed, const lock_work& work) {
  const auto& own = static_cast<lock_connection&>(borrowed);
  auto& locks = own.locks();
  const bool is_new = is_lost_.exchange(false);
  release(locks);
  if (is_new)
    retake(locks);
  work(locks);
  if (!locks.is_lost())
    return;
  if (own.is_interrupted())
    unlocked_ = held_; // a shutdown frees the locks, and needs no warning
  on_loss();
}

void permits::release(number_locks& locks) {
  std::unique_lock lock{mutex_};
  const auto due = std::exchange(releases_, {});
  lock.unlock();
  for (const auto permit : due) {
    held_.erase(permit);
    if (unlocked_.erase(permit) == 0) // A lost connection holds no lock.
      (void)locks.unlock(permit);
  }
}

/// A lock that another process has taken meanwhile is left for the next check.
void permits::retake(number_locks& locks) {
  const auto retaken = std::erase_if(unlocked_, [&](std::int64_t permit) {
    return locks.lock_one({&permit, 1}).value_or(std::nullopt).has_value();
  });
  if (retaken > 0 && unlocked_.empty())
    log_({log_level::info,
          "the locks that enforce the queue's limits are held again",
          {}});
}

/// A driver only notices that its connection has ended when it is used.
void permits::check(number_locks& locks) {
  if (held_.empty() || steady_clock::now() < next_check_)
    return;
  next_check_ = steady_clock::now() + lock_check_interval;
  retake(locks);
  if (locks.lock_one({&probe_, 1}).value_or(std::nullopt))
    (void)locks.unlock(probe_); // A lost connection holds no lock.
}

void permits::on_loss() {
  if (!held_.empty() && unlocked_.empty())
    log_({log_level::warning,
          "lost the connection whose locks enforce the queue's limits; other "
          "processes can exceed the limits until the locks are taken again",
          {}});
  unlocked_ = held_;
  is_lost_ = true;
}

} // namespace inbox::actors
