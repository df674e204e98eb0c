#include "inbox/actors/workers/thread_team.hpp"

#include <algorithm>
#include <utility>

namespace inbox::actors {

void worker_place::begin(instant now) {
  since = now;
  stopped = 0;
  // A signal that was used, or is kept by somebody, is not for this call.
  if (signal->why() != stop_reason::none || signal.use_count() > 1)
    signal = std::make_shared<stop_signal>();
}

bool worker_place::stop(delivery_number d) {
  const bool ours = std::ranges::any_of(
    rows, [d](const auto& r) { return r->number() == d; });
  return ours && ++stopped >= rows.size();
}

std::vector<shared_delivery> thread_team::running_jobs() const {
  const std::lock_guard lock{mutex_};
  std::vector<shared_delivery> jobs;
  for (const auto& p : places_)
    jobs.insert(jobs.end(), p.rows.begin(), p.rows.end());
  return jobs;
}

/// Asks the calls that `which` picks to end; their callbacks run without the
/// lock.
template <class Which>
void thread_team::request(stop_reason why, Which which) {
  std::vector<std::shared_ptr<stop_signal>> asked;
  {
    const std::lock_guard lock{mutex_};
    for (auto& p : places_)
      if (!p.rows.empty() && which(p))
        asked.push_back(p.signal);
  }
  for (const auto& signal : asked)
    signal->request(why);
}

void thread_team::stop(delivery_number d, stop_reason why) {
  request(why, [d](worker_place& p) { return p.stop(d); });
}

void thread_team::stop_all(stop_reason why) {
  request(why, [](const worker_place&) { return true; });
}

std::vector<shared_delivery> thread_team::stop_older(instant begun,
                                                     stop_reason why) {
  std::vector<shared_delivery> asked;
  request(why, [&](const worker_place& p) {
    if (p.since > begun || p.signal->why() != stop_reason::none)
      return false;
    asked.insert(asked.end(), p.rows.begin(), p.rows.end());
    return true;
  });
  return asked;
}

std::vector<shared_delivery> thread_team::abandon() {
  const std::lock_guard lock{mutex_};
  std::vector<shared_delivery> all;
  for (auto& p : places_) {
    p.abandoned = !p.rows.empty();
    all.insert(all.end(), p.rows.begin(), p.rows.end());
  }
  return all;
}

void thread_team::call_handler(worker_place& at) {
  if (const auto* one = std::get_if<handler>(&with_)) {
    context about{*at.rows[0], at.signal, at.client};
    auto answer = (*one)(*at.rows[0], about);
    at.ends.push_back(
      {at.rows[0]->number(), std::move(answer), at.signal->why()});
    return;
  }
  auto answers = std::get<batch_handler>(with_)(at.rows, at.signal);
  for (std::size_t i = 0; i < at.rows.size(); ++i)
    at.ends.push_back(
      {at.rows[i]->number(), std::move(answers[i]), at.signal->why()});
}

void thread_team::leave(worker_place& at) {
  at.over = true;
  changed_.notify_all();
}

void thread_team::start(const std::shared_ptr<thread_team>& self) {
  self_ = self;
  grow_to(threads_at_start());
}

void thread_team::grow_to(std::size_t count) {
  const std::lock_guard lock{mutex_};
  try {
    while (!ending_ && threads_.size() < std::min(count, places_.size())) {
      auto& place = places_[threads_.size()];
      threads_.emplace_back(
        [self = self_.lock(), &place] { self->loop(place); });
      place.over = false;
    }
  } catch (const std::exception& e) {
    trouble_ = failure{errc::invalid_setting,
                       "the system starts " + std::to_string(threads_.size())
                         + " handler threads and no more (" + e.what()
                         + "); lower workers, or raise the system's limits"};
  }
}

void thread_team::close() {
  guard lock{mutex_};
  ending_ = true;
  changed_.notify_all();
  // Only a handler may take for ever.
  changed_.wait_for(lock, 5s, [this] {
    return std::ranges::all_of(
      places_, [](const worker_place& p) { return p.over || !p.rows.empty(); });
  });
  const bool all_over = changed_.wait_for(lock, 100ms, [this] {
    return std::ranges::all_of(places_, &worker_place::over);
  });
  for (std::size_t n = 0; n < threads_.size(); ++n)
    if (!places_[n].over)
      threads_[n].detach();
  lock.unlock();
  for (auto& t : threads_)
    if (t.joinable())
      t.join();
  threads_.clear();
  if (all_over)
    with_ = handler{};
}

} // namespace inbox::actors
