#include "inbox/actors/workers/key_limits.hpp"

#include <utility>

#include "inbox/claims/job_positions.hpp"
#include "inbox/decisions/expiry.hpp"
#include "inbox/decisions/job_history.hpp"
#include "inbox/statements/lent_client.hpp"

namespace inbox::actors {

namespace {

using std::chrono::steady_clock;

constexpr duration limits_tick = 50ms;
/// A job that keeps a transaction open waits no longer for its permit. The
/// count may be blocked by a schema change, which in turn waits for that
/// transaction.
constexpr duration longest_wait_in_session = 3s;

log_sink naming_queue(log_sink log, std::string queue) {
  return [log = std::move(log), queue = std::move(queue)](log_entry entry) {
    entry.fields.emplace_back("queue", queue);
    log(entry);
  };
}

/// Nothing for a job without a key, which no limit concerns.
std::optional<std::string> limited_key_of(const delivery& job) {
  if (!job.of().description.has(column_role::partition_key))
    return "";
  return claims::name_of_key(job.partition_key());
}

claims::limit_rules limit_rules_of(const subscription& queue) {
  const auto to_rule = [](std::uint32_t most) {
    return claims::rate_rule::for_limit(begun_within(1min, most));
  };
  return {.most_at_once = queue.settings.most_at_once,
          .rate = queue.settings.most_a_minute.transform(to_rule),
          .claims_ahead = !queue.keeps_session()};
}

} // namespace

key_limits::key_limits(const subscription& queue, limit_scope scope,
                       std::shared_ptr<const connection_pool> pool,
                       const log_sink& log)
  : queue_{queue},
    scope_{std::move(scope)},
    pool_{std::move(pool)},
    log_{naming_queue(log, queue.name)},
    permits_{std::make_shared<permits>(scope_.database, log_)},
    rates_{scope_.database->speaks(), queue_, scope_},
    book_{limit_rules_of(queue)} {}

expected<void> key_limits::open(caf::actor_system& system,
                                const failure_sink& on_death) {
  const bool has_locks = book_.rules().has_locks();
  // Without a pool, the job runs in its timer.
  timer_.emplace(
    system, periodic_job::settings{
              .name = "permit timer",
              .pool = [] { return nullptr; },
              .job = [this](connection*, const failure*) { return on_time(); },
              .on_death = on_death});
  return has_locks ? permits_->open(system, on_death) : expected<void>{};
}

void key_limits::stop() {
  timer_.reset();
  std::unique_lock lock{mutex_};
  listeners_ = {};
  is_stopped_ = true;
  changed_.notify_all();
  lock.unlock();
  permits_->close();
}

void key_limits::report_to(listeners queue) {
  const std::lock_guard lock{mutex_};
  listeners_ = std::move(queue);
}

void key_limits::on_request(const claims::permit_request& request) {
  std::unique_lock lock{mutex_};
  book_.on_request(request, steady_clock::now());
  finish(lock);
}

handled key_limits::pass(const delivery& d, context& about,
                         const handler& next) {
  on_arrived(d);
  if (auto may_start = await_permit(d.number(), about.client());
      !may_start || !*may_start) {
    on_end(d.number());
    if (!may_start)
      return refuse(errc::not_started, may_start.error().message());
    return put_off(d);
  }
  on_start(d.number());
  auto answer = next(d, about);
  on_end(d.number());
  return answer;
}

/// The count cannot be part of the job's transaction: a handler that fails
/// would roll it back, and its key would exceed the rate.
expected<bool> key_limits::await_permit(delivery_number job,
                                        lent_client* transaction) {
  if (!transaction || !queue_.settings.most_a_minute)
    return await_permit(job);
  using enum in_work::admission;
  if (const auto admitted = admit(job);
      admitted == granted || admitted == refused)
    return admitted == granted;
  bool may_start = false;
  return transaction->without_write_lock([&] { may_start = await_permit(job); })
    .transform([&may_start] { return may_start; });
}

bool key_limits::await_permit(delivery_number job) {
  using enum in_work::admission;
  const auto deadline = steady_clock::now() + longest_wait_in_session;
  for (std::uint64_t seen = 0;;) {
    if (const auto admitted = admit(job);
        admitted == granted || admitted == refused)
      return admitted == granted;
    std::unique_lock lock{mutex_};
    changed_.wait_until(lock, deadline,
                        [&] { return is_stopped_ || changes_ != seen; });
    seen = changes_;
    if (is_stopped_ || steady_clock::now() >= deadline)
      return false;
  }
}

void key_limits::on_arrived(const delivery& job) {
  if (auto key = limited_key_of(job)) {
    const std::lock_guard lock{mutex_};
    book_.on_waiting(*key);
    jobs_.emplace(job.number(), limited_job{.key = std::move(*key)});
  }
}

in_work::admission key_limits::admit(delivery_number job) {
  std::unique_lock lock{mutex_};
  const auto found = jobs_.find(job);
  if (found == jobs_.end() || found->second.permit)
    return in_work::admission::granted;
  auto& [key, permit] = found->second;
  const auto admitted = book_.admit(key, permit, steady_clock::now());
  finish(lock);
  if (admitted == in_work::admission::refused)
    on_end(job);
  return admitted;
}

void key_limits::on_start(delivery_number job) {
  std::unique_lock lock{mutex_};
  const auto found = jobs_.find(job);
  if (found == jobs_.end())
    return;
  auto& [key, permit] = found->second;
  if (!permit)
    return;
  if (permit->start)
    book_.on_started(key, *permit, steady_clock::now());
  finish(lock);
}

void key_limits::on_end(delivery_number job) {
  std::unique_lock lock{mutex_};
  if (auto ended = jobs_.extract(job)) {
    auto& [key, permit] = ended.mapped();
    book_.on_end(key, permit, steady_clock::now());
    finish(lock);
  }
}

handled key_limits::put_off(const delivery& job) {
  std::unique_lock lock{mutex_};
  if (const auto wait = book_.put_off(limited_key_of(job).value_or(""),
                                      steady_clock::now())) {
    finish(lock);
    return snooze(*wait, std::string{held_back_reason});
  }
  finish(lock, claims::refused_job{.key = value::copy_of(job.partition_key()),
                                   .position = claims::position_of(
                                     role_cell(job, column_role::priority),
                                     role_cell(job, column_role::retry_after),
                                     job.id())});
  return refuse(errc::not_started, "the job's key is at its limit");
}

void key_limits::finish(std::unique_lock<std::mutex>& lock,
                        std::optional<claims::refused_job> refused) {
  auto news = book_.take_news();
  if (listeners_.on_change && (refused || !news.rooms.empty()))
    listeners_.on_change(std::move(refused), std::move(news.rooms));
  if (news.may_start) {
    ++changes_;
    changed_.notify_all();
    if (listeners_.may_start)
      listeners_.may_start();
  }
  // Before any other thread can ask for one of these locks.
  for (const auto& permit : news.dropped)
    if (permit.lock)
      drop(*permit.lock);
  lock.unlock();
  for (auto& key : news.lock_keys)
    permits_->submit(std::bind_front(&key_limits::take_permit,
                                     shared_from_this(), std::move(key)));
  if (news.wants_count)
    pool_->submit(
      {.job = std::bind_front(&key_limits::count_starts, shared_from_this()),
       .purpose = loan_purpose::quick_claim});
}

void key_limits::take_permit(const std::string& key,
                             const permits::taker& take) {
  const auto limit = at_once(queue_.settings.most_at_once.value_or(1));
  const auto taken = take(permits_of(scope_.lock_name, queue_, limit, key));
  std::unique_lock lock{mutex_};
  const claims::job_permit permit{.lock = taken, .taken = steady_clock::now()};
  book_.on_lock(key, taken ? std::optional{permit} : std::nullopt,
                permit.taken);
  finish(lock);
}

void key_limits::drop(std::int64_t lock) {
  permits_->give_back(lock);
  permits_->submit([keep = permits_](const permits::taker&) {});
}

/// If its outcome is unknown, a count starts no job.
void key_limits::count_starts(connection* database, const failure* why) {
  std::unique_lock lock{mutex_};
  auto counts = book_.begin_count(steady_clock::now());
  lock.unlock();
  const auto stored = database ? rates_.exchange(*database, counts)
                               : std::unexpected(*why);
  lock.lock();
  if (database && !database->is_lost() && !std::exchange(is_failing_, !stored)
      && !stored)
    log_({.level = log_level::warning,
          .text = "cannot count starts in the table inbox_rates; jobs under "
                  "the rate limit wait",
          .fields = {{"error", stored.error().message()}}});
  book_.on_count(std::move(counts), database == nullptr, steady_clock::now());
  finish(lock);
}

duration key_limits::on_time() {
  std::unique_lock lock{mutex_};
  book_.on_time(steady_clock::now());
  const auto rate = book_.is_empty() ? std::nullopt : book_.rules().rate;
  finish(lock);
  return rate ? std::clamp<duration>(rate->kept, 2ms, limits_tick)
              : limits_tick;
}

} // namespace inbox::actors
