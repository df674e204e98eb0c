#include "inbox/actors/workers/key_limits.hpp"

#include <utility>

#include "inbox/decisions/expiry.hpp"

namespace inbox::actors {

namespace {

using std::chrono::steady_clock;

constexpr duration limits_tick = 50ms;

/// The time in which one permit of a rate limit comes free, on average.
duration permit_interval(const key_limit& rate) {
  return rate.kept / rate.permits;
}

permit_book::settings book_settings(const subscription& queue,
                                    const std::optional<key_limit>& rate) {
  permit_book::settings book{
    .most = queue.settings.most_at_once.value_or(UINT32_MAX),
    .reuses_permits = !rate,
    .claims_ahead = !queue.keeps_session()};
  if (rate) {
    book.claims_at_once = rate->permits;
    book.retry = std::min(permit_interval(*rate) / 2, book.retry);
  }
  return book;
}

log_sink naming_queue(log_sink log, std::string queue) {
  return [log = std::move(log), queue = std::move(queue)](log_entry entry) {
    entry.fields.emplace_back("queue", queue);
    log(entry);
  };
}

} // namespace

key_limits::key_limits(const subscription& queue, const shared_database& in,
                       log_sink log, duration minute)
  : queue_{queue},
    at_once_{queue.settings.most_at_once
               ? std::optional{at_once(*queue.settings.most_at_once)}
               : std::nullopt},
    per_minute_{queue.settings.most_a_minute ? std::optional{begun_within(
                  minute, *queue.settings.most_a_minute)}
                                             : std::nullopt},
    permits_{
      std::make_shared<permits>(in, naming_queue(std::move(log), queue.name))},
    book_{book_settings(queue, per_minute_)},
    refused_{per_minute_ ? *per_minute_ : *at_once_} {}

std::optional<std::string> key_limits::key_of(const delivery& job) {
  if (!job.of().description.has(column_role::partition_key))
    return "";
  const auto key = job.partition_key();
  return key.is_null() ? std::nullopt : std::optional{key_name(key)};
}

expected<void> key_limits::open(caf::actor_system& system,
                                const failure_sink& on_death) {
  // Without a pool, the job runs in its timer.
  timer_.emplace(
    system, periodic_job::settings{
              .name = "permit timer",
              .pool = [] { return nullptr; },
              .job = [this](connection*, const failure*) { return on_time(); },
              .on_death = on_death});
  return permits_->open(system, on_death);
}

void key_limits::stop() {
  timer_.reset();
  report_to({});
  permits_->close();
}

void key_limits::report_to(listeners queue) {
  const std::lock_guard lock{mutex_};
  listeners_ = std::move(queue);
}

std::uint32_t key_limits::room(const std::string& key, std::uint32_t wanted) {
  while (true) {
    std::unique_lock lock{mutex_};
    const auto now = steady_clock::now();
    const auto places = book_.room(key, now);
    const bool asks = places == 0 && book_.begin_asking(key, now);
    finish(lock);
    if (!asks)
      return std::min(places, wanted);
    ask_now(key);
  }
}

void key_limits::expect(const std::string& key, std::uint32_t jobs) {
  const std::lock_guard lock{mutex_};
  book_.expect(key, jobs, steady_clock::now());
}

handled key_limits::pass(const delivery& d, context& about,
                         const handler& next) {
  const auto key = key_of(d);
  if (!key)
    return next(d, about);
  on_waiting(*key);
  std::optional<job_permit> permit;
  for (bool asks = true; asks;) {
    std::unique_lock lock{mutex_};
    permit = book_.start(*key, steady_clock::now());
    asks = !permit && book_.begin_asking(*key, steady_clock::now());
    finish(lock);
    if (asks)
      ask_now(*key);
  }
  if (permit)
    on_start(*permit);
  auto answer = permit ? next(d, about) : put_off(*key);
  on_end(*key, std::move(permit));
  return answer;
}

void key_limits::on_waiting(const std::string& key) {
  const std::lock_guard lock{mutex_};
  book_.on_waiting(key);
}

bool key_limits::admit(const std::string& key,
                       std::optional<job_permit>& permit) {
  std::unique_lock lock{mutex_};
  const auto now = steady_clock::now();
  permit = book_.start(key, now);
  const bool asks = !permit && book_.begin_asking(key, now);
  const bool stays = permit || book_.may_wait(key, now);
  finish(lock);
  if (asks)
    permits_->submit([self = shared_from_this(), key](const auto& take) {
      self->ask(key, take);
    });
  return stays;
}

void key_limits::on_start(job_permit& permit) {
  for (const auto lock : std::exchange(permit.for_a_time, {}))
    permits_->give_back_after(per_minute_->kept, lock);
}

void key_limits::on_end(const std::string& key,
                        std::optional<job_permit> permit) {
  std::unique_lock lock{mutex_};
  const auto now = steady_clock::now();
  if (permit && now < passes_over_.load())
    refused_.on_run(key, std::chrono::ceil<duration>(now - permit->taken));
  book_.on_end(key, std::move(permit), now);
  finish(lock);
}

handled key_limits::put_off(const std::string& key) {
  const auto now = steady_clock::now();
  if (now >= passes_over_.load())
    return refuse(errc::not_started, "the job's key is at its limit");
  const std::lock_guard lock{mutex_};
  return snooze(refused_.wait_of(key, now), std::string{held_back_reason});
}

void key_limits::ask(const std::string& key, const permits::taker& take) {
  job_permit permit;
  if (at_once_)
    permit.while_running = take_locks(*at_once_, key, take);
  bool is_whole = !at_once_ || !permit.while_running.empty();
  if (is_whole && per_minute_) {
    permit.for_a_time = take_locks(*per_minute_, key, take);
    is_whole = !permit.for_a_time.empty();
  }
  if (!is_whole)
    drop(permit.while_running);
  const std::lock_guard lock{mutex_};
  permit.taken = steady_clock::now();
  book_.on_answer(key, is_whole ? std::optional{permit} : std::nullopt,
                  permit.taken);
  if (listeners_.may_start && book_.has_waiting_jobs(key))
    listeners_.may_start();
}

void key_limits::ask_now(const std::string& key) {
  ask(key, std::bind_front(&permits::take, permits_.get()));
}

key_limits::lock_list key_limits::take_locks(const key_limit& limit,
                                             const std::string& key,
                                             const permits::taker& take) {
  lock_list taken;
  for (const auto& name : table_names_) {
    const auto lock = take(permits_of(name, queue_, limit, key));
    if (!lock) {
      drop(taken);
      return {};
    }
    taken.push_back(*lock);
  }
  return taken;
}

void key_limits::drop(const lock_list& locks) {
  for (const auto lock : locks)
    permits_->give_back_after(duration::zero(), lock);
  if (!locks.empty())
    permits_->submit([keep = permits_](const permits::taker&) {});
}

void key_limits::finish(std::unique_lock<std::mutex>& lock) {
  const auto dropped = book_.take_dropped();
  lock.unlock();
  for (const auto& permit : dropped) {
    drop(permit.while_running);
    drop(permit.for_a_time);
  }
}

duration key_limits::on_time() {
  std::unique_lock lock{mutex_};
  const auto news = book_.on_time(steady_clock::now());
  if (news.has_waiting_jobs && listeners_.may_start)
    listeners_.may_start();
  if (news.may_retry && listeners_.may_claim)
    listeners_.may_claim();
  const bool is_idle = book_.is_empty();
  finish(lock);
  return per_minute_ && !is_idle ? std::clamp<duration>(
           permit_interval(*per_minute_), 2ms, limits_tick)
                                 : limits_tick;
}

} // namespace inbox::actors
