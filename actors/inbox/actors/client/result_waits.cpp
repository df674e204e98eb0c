#include "inbox/actors/client/result_waits.hpp"

#include <bit>

namespace inbox::actors {

namespace {

expected<job_result> result_for(const value& id,
                                const expected<result_waits::results>& found) {
  if (!found)
    return std::unexpected(found.error());
  if (const auto job = found->find(id); job != found->end())
    return job->second;
  return refuse(errc::no_such_job, "NaN is not the id of any job");
}

expected<store::request_status>
result_for(const store::request_address& request,
           const expected<store::request_statuses>& found) {
  return found.transform(
    [&request](const auto& all) { return all.at(request); });
}

std::string wake_key(const value& id) {
  return id_text(id);
}

std::string wake_key(const store::request_address& request) {
  return request.request_key;
}

} // namespace

template <class Kind>
void polled_waits<Kind>::add(polled_wait<Kind> request, instant now) {
  const inbox::detail::result_polls polls{now - request.waited,
                                          request.timeout + request.waited};
  const auto expiry = request.timeout > 0s ? polls.deadline() + read_grace
                                           : instant::max();
  const auto key = ++last_;
  by_id_.emplace(wake_key(request.id), key);
  expiries_.emplace(expiry, key);
  waits_.emplace(
    key,
    entry{.request = std::move(request), .polls = polls, .expiry = expiry});
  schedule(key, instant{});
}

template <class Kind>
void polled_waits<Kind>::wake(const id_type& id) {
  const auto text = wake_key(id);
  for (auto at = by_id_.lower_bound({text, 0});
       at != by_id_.end() && at->first == text; ++at)
    schedule(at->second, instant{});
}

template <class Kind>
void polled_waits<Kind>::forget(const void* owner) {
  for (auto at = waits_.begin(); at != waits_.end();)
    if (const auto& [key, wait] = *at++; wait.request.owner == owner)
      remove(key);
}

template <class Kind>
std::vector<typename Kind::id> polled_waits<Kind>::begin_read(instant now) {
  std::vector<typename Kind::id> ids;
  if (!reading_.empty())
    return ids;
  while (!due_.empty() && due_.begin()->first <= now) {
    reading_.push_back(due_.extract(due_.begin()).value().second);
    ids.push_back(waits_.at(reading_.back()).request.id);
  }
  return ids;
}

template <class Kind>
void polled_waits<Kind>::end_read(const expected<results>& found, instant now) {
  for (const auto key : std::exchange(reading_, {}))
    if (const auto wait = waits_.find(key); wait != waits_.end())
      on_result(key, result_for(wait->second.request.id, found), now);
}

template <class Kind>
void polled_waits<Kind>::on_result(number key, expected<state> job,
                                   instant now) {
  const auto& wait = waits_.at(key);
  if (!wait.polls.is_final(job, now)) {
    if (!due_.contains({wait.due, key})) // else it was woken during the read
      schedule(key, next_poll(wait, now));
    return;
  }
  if constexpr (std::is_same_v<Kind, for_results>)
    if (wait.request.timeout > 0s)
      job = wait.polls.answer(std::move(job), wait.request.id);
  remove(key).done(std::move(job));
}

template <class Kind>
void polled_waits<Kind>::expire(instant now) {
  while (!expiries_.empty() && expiries_.begin()->first <= now)
    remove(expiries_.begin()->second)
      .done(refuse(errc::timed_out, "the database did not return the job's "
                                    "state in time; request the result again"));
}

template <class Kind>
instant polled_waits<Kind>::next_due() const {
  const auto first = [](const auto& times) {
    return times.empty() ? instant::max() : times.begin()->first;
  };
  return reading_.empty() ? std::min(first(due_), first(expiries_))
                          : first(expiries_);
}

/// Polls fall on multiples of a power of two of the unit, so that waits which
/// began at different times are read together.
template <class Kind>
instant polled_waits<Kind>::next_poll(const entry& wait, instant now) const {
  constexpr auto unit = duration{500ms} / 128;
  const auto pause = std::max<duration>(
    {unit, wait.polls.pause(now), pause_per_wait_ * std::ssize(waits_)});
  const auto units = std::bit_floor(static_cast<std::uint64_t>(pause / unit));
  const auto step = unit * static_cast<std::int64_t>(units);
  return std::min(now - (now.time_since_epoch() % step) + step,
                  wait.polls.deadline());
}

template <class Kind>
void polled_waits<Kind>::schedule(number key, instant due) {
  due_.erase({std::exchange(waits_.at(key).due, due), key});
  due_.emplace(due, key);
}

template <class Kind>
polled_wait<Kind> polled_waits<Kind>::remove(number key) {
  auto wait = std::move(waits_.extract(key).mapped());
  by_id_.erase({wake_key(wait.request.id), key});
  due_.erase({wait.due, key});
  expiries_.erase({wait.expiry, key});
  return std::move(wait.request);
}

template class polled_waits<for_results>;
template class polled_waits<for_replies>;

} // namespace inbox::actors
