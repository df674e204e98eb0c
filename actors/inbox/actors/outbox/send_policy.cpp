#include "inbox/actors/outbox/send_policy.hpp"

#include <cmath>
#include <utility>

namespace inbox::actors {

namespace {

/// After this a waiting worker returns its records, so that a stopping service
/// does not wait for the broker.
constexpr duration longest_turn_wait = 3s;
/// The longest wait that a broker can ask for.
constexpr duration longest_broker_pause = 1h;
/// Refusals for less than this are overload, and are not reported.
constexpr duration shortest_outage = 2s;
constexpr duration long_outage = 30s;
constexpr duration first_probe_wait = 5ms;
constexpr duration short_retry_wait = 200ms;
constexpr duration long_retry_wait = 5s;
constexpr int breaker_threshold = 5; ///< failed calls in a row
/// Forgetting bounds the memory, and costs one false outage at most.
constexpr std::size_t most_failing_messages = 10'000;

instant time_after(instant start, send_sample::seconds length) {
  return start + std::chrono::floor<duration>(length);
}

} // namespace

send_policy::batch_id send_policy::add(std::span<const outgoing> messages,
                                       instant now, int max_hanging) {
  if (batches_.empty())
    throttle_.add_idle_time(
      now - std::min(now, std::max(busy_until_, resumes_at())));
  return batches_.insert(batches_.end(), {.unsent = messages,
                                          .deadline = now + longest_turn_wait,
                                          .max_hanging = max_hanging});
}

void send_policy::finish(batch_id id, instant now) {
  busy_until_ = std::max(busy_until_, now);
  batches_.erase(id);
}

instant send_policy::overdue_at(instant now) const {
  return time_after(now, window_.overdue_after());
}

instant send_policy::resumes_at() const {
  const auto pause = std::min(paced_messages_ * gap(),
                              std::max(window_.latency(), gap()));
  return std::max({time_after(last_sent_, pause), paused_until_, probe_at_});
}

send_policy::step send_policy::next(batch_id id, instant now) {
  if (id->unsent.empty() || now >= id->deadline)
    return {};
  const auto is_hanging = [](const batch& other) {
    return other.in_flight && other.in_flight->has_hanging;
  };
  if (hangs(id->unsent.front())
      && std::ranges::count_if(batches_, is_hanging) >= id->max_hanging) {
    id->unsent = id->unsent.subspan(1);
    return {.skip = {{.reason = "the message got no reply, and waits for the "
                                "retry of another",
                      .retry_after = long_retry_wait}}};
  }
  const auto taken = has_turn(*id, now) ? fit(*id, now) : call{};
  if (taken.messages.empty()) // Another call may become overdue meanwhile.
    return {.wait_until = std::min(id->deadline, now < resumes_at()
                                                   ? resumes_at()
                                                   : now + short_retry_wait)};
  id->in_flight = taken;
  id->unsent = id->unsent.subspan(taken.messages.size());
  last_sent_ = now;
  paced_messages_ = static_cast<double>(taken.messages.size());
  return {.send = taken.messages};
}

/// Workers send in turn, since a large message might otherwise never fit. A
/// message that has not failed yet is the better probe, so it goes first.
bool send_policy::has_turn(const batch& waiting, instant now) const {
  if (is_outage_ && waiting.probe_size > 1)
    return true;
  if (now < resumes_at())
    return false;
  const batch* first = nullptr;
  for (const auto& other : batches_) {
    if (other.in_flight || other.unsent.empty())
      continue;
    if (!open_since_ || !have_failed(other.unsent))
      return &other == &waiting;
    first = first ? first : &other;
  }
  return first == &waiting;
}

bool send_policy::awaits_reply(instant now) const {
  return std::ranges::any_of(batches_, [now](const batch& other) {
    return other.in_flight && now < other.in_flight->overdue_at;
  });
}

/// The first unsent messages that fit. If all calls are overdue, one message
/// still goes, and its answer shows that they hang and are no load.
send_policy::call send_policy::fit(const batch& waiting, instant now) const {
  call taken;
  taken.sent_at = now;
  // While the latency is unknown, only a retry is suspected of hanging.
  taken.overdue_at = window_.latency() > 0s || have_failed(waiting.unsent)
                       ? overdue_at(now)
                       : now + (settings_.timeout / 2);
  taken.answered_before = answered_;
  taken.is_probe = open_since_.has_value();
  taken.has_hanging = hangs(waiting.unsent.front());
  double senders = 0;
  for (const auto& other : batches_) {
    const auto& sent = other.in_flight;
    if (sent && now >= sent->overdue_at && last_answered_call_ >= sent->sent_at)
      continue;
    // A new message passes an overdue probe, unless the destination is clearly
    // at fault: it would then never catch up.
    if (sent && taken.is_probe
        && (now < sent->overdue_at || have_failed(waiting.unsent)
            || (failed_messages_ >= breaker_threshold
                && !have_failed(sent->messages))))
      return taken;
    ++senders;
    taken.load.messages += sent ? static_cast<double>(sent->messages.size())
                                : 0;
    taken.load.bytes += sent ? sent->bytes : 0;
  }
  const auto window = taken.is_probe ? static_cast<double>(waiting.probe_size)
                                     : std::min(window_.limit().messages,
                                                std::round(throttle_.limit()));
  // A sink may limit the parallel requests of a call, so all workers get some.
  const auto share = taken.is_probe ? window : window / senders;
  std::size_t count = 0;
  for (const auto& message : waiting.unsent) {
    const auto bytes = static_cast<double>(message.payload.size());
    const bool fits = taken.load.messages + 1 <= window
                      && taken.load.bytes + bytes <= window_.limit().bytes
                      && static_cast<double>(count) < share;
    if ((is_limited() && !fits && (count > 0 || awaits_reply(now)))
        || hangs(message) != taken.has_hanging)
      break;
    ++count;
    ++taken.load.messages;
    taken.load.bytes += bytes;
    taken.bytes += bytes;
  }
  taken.messages = waiting.unsent.first(count);
  return taken;
}

void send_policy::on_result(batch_id id, std::size_t position,
                            send_result& result, instant now) {
  auto& sent = *id->in_flight;
  const auto asked = std::min(result.retry_after, longest_broker_pause);
  if (result.status != send_status::retry_later)
    paused_until_ = std::max(paused_until_, now + asked);
  if (lacks_verdict(result)) {
    const bool is_news = !is_bound_to_fail(sent.messages[position], now);
    result.retry_after = record_failure(sent.messages[position], sent, now);
    ++sent.failed;
    if (is_news) {
      ++sent.refused;
      busy_until_ = std::max(busy_until_, now + result.retry_after);
    }
    return;
  }
  if (!failing_.empty()
      && failing_.erase(sent.messages[position].message_id) > 0)
    retries_help_until_ = now + long_outage;
  ++sent.answered;
  ++answered_;
  last_answer_ = now;
  last_answered_call_ = std::max(last_answered_call_, sent.sent_at);
  if (now < sent.overdue_at) {
    window_.on_answer(now - sent.sent_at);
    sent.overdue_at = overdue_at(now);
  }
  // A call from before an outage shows nothing new.
  if (!settings_.stops_at_outage && (sent.is_probe || !is_outage_))
    close_breaker();
}

/// @returns how long the message waits.
duration send_policy::record_failure(const outgoing& message, call& sent,
                                     instant now) {
  if (settings_.stops_at_outage)
    return short_retry_wait;
  if (failing_.size() > most_failing_messages)
    failing_.clear();
  const auto [entry, is_new] = failing_.try_emplace(
    message.message_id,
    failing_message{.answered_before = sent.answered_before});
  auto& known = entry->second;
  failed_messages_ += is_new ? 1 : 0;
  // The probes set the pace, and the message must be due when one succeeds.
  if (open_since_ || known.answered_before == answered_)
    return short_retry_wait;
  const bool is_overdue = now >= sent.overdue_at
                          || window_.is_late(now - sent.sent_at);
  const auto others = static_cast<double>(sent.messages.size() - 1);
  const bool is_exception = window_.latency() > 0s && now >= sent.overdue_at
                            && answered_ > sent.answered_before
                            && sent.answered >= others * 3 / 4;
  known.hangs = is_overdue && (is_exception || known.was_overdue);
  known.was_overdue = is_overdue;
  sent.hanging += is_exception || sent.has_hanging ? 1 : 0;
  known.repeats += is_new ? 0 : 1;
  if (known.hangs) // Each retry occupies a thread.
    return long_retry_wait * (1 << std::min(known.repeats / 2, 4));
  return !is_new || is_overdue ? long_retry_wait : short_retry_wait;
}

void send_policy::on_call_end(batch_id id, instant now) {
  auto sent = *std::exchange(id->in_flight, std::nullopt);
  sent.ended_at = now;
  sent.answered_meanwhile = answered_ - sent.answered_before;
  const bool was_outage = is_outage_;
  const bool is_late = window_.is_late(sent.elapsed());
  if (sent.failed > sent.hanging || sent.failed == 0)
    window_.update(sent);
  if (is_limited() && !is_late && window_.latency() > 0s)
    throttle_.update(sent, window_.latency());
  else
    throttle_.follow_latency(window_.latency());
  // Messages that are known to fail do not use up the rate.
  paced_messages_ -= sent.failed - sent.refused;
  if (sent.is_probe || !is_outage_) {
    if (sent.failed == 0)
      close_breaker();
    else if (sent.answered_meanwhile == 0 || settings_.stops_at_outage)
      on_failed_call(sent);
  }
  // A probe that is refused at once continues, since healthy messages may
  // follow many failing ones. Under a rate limit that is the last resort.
  const bool continues = is_outage_ && !is_late && now >= paused_until_
                         && (was_outage ? sent.is_probe : answered_ == 0)
                         && (throttle_.limit() >= 1
                             || now - last_answer_ > long_outage);
  id->probe_size = continues ? 4 * sent.messages.size() : 1;
  if (is_outage_ && !continues)
    id->unsent = {};
  batches_.splice(batches_.end(), batches_, id);
}

void send_policy::close_breaker() {
  failed_calls_ = failed_messages_ = 0;
  open_since_.reset();
  probe_at_ = {};
  is_outage_ = false;
}

void send_policy::on_failed_call(const call& sent) {
  const auto is_at_fault = [this](const auto& one) {
    return keeps_failing(one);
  };
  if (!open_since_ && std::ranges::all_of(sent.messages, is_at_fault))
    return;
  const auto now = sent.ended_at;
  const auto interval = std::max(window_.latency(), gap());
  const bool is_silent = answered_ == 0
                         || std::max(now, paused_until_) - last_answer_
                              > shortest_outage
                                  + (breaker_threshold * interval);
  // Before the first answer, no call is known to be overdue.
  const bool may_be_slow = !window_.is_late(sent.elapsed())
                           && awaits_reply(answered_ > 0 ? now : instant{});
  is_outage_ = is_outage_ || !is_limited() || (is_silent && !may_be_slow);
  if (++failed_calls_ < breaker_threshold && !is_outage_)
    return;
  open_since_ = open_since_.value_or(now);
  probe_at_ = sent.sent_at
              + std::clamp<instant::duration>(
                time_after(now, window_.latency()) - *open_since_,
                is_outage_ ? short_retry_wait : first_probe_wait,
                long_retry_wait);
}

bool send_policy::is_blocking(instant now) const {
  return is_outage_ && (!batches_.empty() || now < resumes_at() + long_outage);
}

bool send_policy::have_failed(std::span<const outgoing> messages) const {
  return std::ranges::all_of(messages, [this](const outgoing& message) {
    return failing_.contains(message.message_id);
  });
}

/// Under overload good messages fail repeatedly too, but some retries succeed.
bool send_policy::is_bound_to_fail(const outgoing& message, instant now) const {
  const auto known = failing_.find(message.message_id);
  return known != failing_.end()
         && (now >= retries_help_until_ || known->second.repeats > 0);
}

bool send_policy::keeps_failing(const outgoing& message) const {
  const auto known = failing_.find(message.message_id);
  return known != failing_.end() && known->second.repeats > 0;
}

bool send_policy::hangs(const outgoing& message) const {
  if (failing_.empty())
    return false;
  const auto known = failing_.find(message.message_id);
  return known != failing_.end() && known->second.hangs;
}

} // namespace inbox::actors
