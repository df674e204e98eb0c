#include "inbox/actors/outbox/send_policy.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace inbox::actors {

namespace {

/// After this a waiting worker returns its records, so that a stopping service
/// does not wait for the broker.
constexpr duration longest_turn_wait = 3s;

/// How soon a waiting worker notices that another part is overdue.
constexpr duration overdue_check_interval = 250ms;

/// The longest wait that a broker can ask for.
constexpr duration longest_broker_pause = 1h;

/// Refusals for less than this are overload, and are not reported.
constexpr duration shortest_outage = 2s;

/// If no batch has used its turn for this long, none is waiting.
constexpr duration longest_idle_outage = 30s;

constexpr duration short_retry_wait = 200ms;
constexpr duration long_retry_wait = 5s;

/// Forgetting bounds the memory, and costs one false outage at most.
constexpr std::size_t most_failing_messages = 10'000;

} // namespace

send_policy::batch_id send_policy::add(std::span<const outgoing> messages,
                                       instant now) {
  if (batches_.empty())
    window_.add_idle_time(
      now - std::min(now, std::max(last_finished_, resumes_at())));
  return batches_.insert(
    batches_.end(), {.unsent = messages, .deadline = now + longest_turn_wait});
}

std::vector<send_result> send_policy::finish(batch_id id, instant now) {
  last_finished_ = now;
  auto results = std::move(id->results);
  batches_.erase(id);
  return results;
}

send_policy::step send_policy::next(batch_id id, instant now) {
  skip_hanging(*id);
  if (id->unsent.empty() || now >= id->deadline)
    return {};
  if (has_turn(*id, now))
    if (const auto taken = fit(*id, now); !taken.messages.empty()) {
      id->in_flight = taken;
      pause(window_.gap_after(taken), now);
      id->unsent = id->unsent.subspan(taken.messages.size());
      return {.send = taken.messages};
    }
  return {.wait_until = std::min(
            id->deadline,
            now < resumes_at() ? resumes_at() : now + overdue_check_interval)};
}

/// Hanging messages occupy one worker at most.
void send_policy::skip_hanging(batch& waiting) const {
  if (std::ranges::none_of(batches_, [](const batch& other) {
        return other.in_flight && other.in_flight->has_hanging;
      }))
    return;
  while (!waiting.unsent.empty() && hangs(waiting.unsent.front())) {
    waiting.unsent = waiting.unsent.subspan(1);
    waiting.results.push_back(
      {.reason = "the message got no reply, and waits for the retry of another",
       .retry_after = long_retry_wait});
  }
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
    if (!failing_since_ || !have_failed(other.unsent))
      return &other == &waiting;
    first = first ? first : &other;
  }
  return first == &waiting;
}

/// What is in flight, without the overdue parts, which probably hang. While the
/// destination may be at fault, only a new message gets past a retry.
send_policy::amount send_policy::load(bool is_retry, instant now) const {
  const bool is_healthy = last_confirmed_ && !failing_since_;
  amount total;
  for (const auto& other : batches_) {
    const auto& sent = other.in_flight;
    if (!sent
        || (now - sent->sent_at > window_.overdue_after()
            && (is_healthy || sent->has_hanging
                || (sent->is_retry && !is_retry))))
      continue;
    total.messages += static_cast<double>(sent->messages.size());
    total.bytes += sent->bytes;
  }
  return total;
}

/// The first unsent messages that fit. One always fits an empty window.
send_policy::part send_policy::fit(const batch& waiting, instant now) const {
  part taken{.sent_at = now,
             .load = load(have_failed(waiting.unsent), now),
             .confirmed_before = confirmed_,
             .is_probe = failing_since_.has_value()};
  if (taken.is_probe && taken.load.messages > 0)
    return taken;
  const auto window = taken.is_probe ? static_cast<double>(waiting.probe_size)
                                     : window_.messages();
  // A sink may limit the parallel requests of a call, so all workers get some.
  const auto share = taken.is_probe
                       ? window
                       : window / static_cast<double>(batches_.size());
  std::size_t count = 0;
  for (const auto& message : waiting.unsent) {
    const auto bytes = static_cast<double>(message.payload.size());
    const amount total{.messages = taken.load.messages + 1,
                       .bytes = taken.load.bytes + bytes};
    const bool fits = total.messages <= window && total.bytes <= window_.bytes()
                      && static_cast<double>(count) < share;
    if (window_.is_limited() && total.messages > 1 && !fits)
      break;
    if (count == 0)
      taken.has_hanging = hangs(message);
    else if (!taken.has_hanging && hangs(message))
      break; // It may have to be skipped.
    ++count;
    taken.bytes += bytes;
    taken.load = total;
  }
  taken.messages = waiting.unsent.first(count);
  taken.is_retry = have_failed(taken.messages);
  return taken;
}

void send_policy::pause(seconds length, instant now) {
  paused_until_ = std::max(paused_until_,
                           now + std::chrono::ceil<duration>(length));
}

void send_policy::on_results(batch_id id, std::span<const send_result> results,
                             instant now) {
  const auto sent = *std::exchange(id->in_flight, std::nullopt);
  const auto outcome = summarize(sent, results, now);
  const bool was_outage = is_outage_;
  pause(window_.update(sent, outcome), now);
  update_outage(sent, outcome);
  for (std::size_t at = 0; at < results.size(); ++at) {
    auto& result = id->results.emplace_back(results[at]);
    if (lacks_verdict(result))
      result.retry_after = std::clamp(
        result.retry_after, record_failure(sent.messages[at], sent, outcome),
        is_outage_ ? short_retry_wait : longest_broker_pause);
    else if (!failing_.empty())
      failing_.erase(sent.messages[at].message_id);
  }
  confirmed_ += static_cast<std::uint64_t>(outcome.confirmed);
  if (outcome.confirmed > 0)
    last_confirmed_ = now;
  // A probe that is refused at once continues, since healthy messages may
  // follow many failing ones. Under a rate limit that is the last resort.
  const bool continues = is_outage_
                         && (was_outage ? sent.is_probe : !last_confirmed_)
                         && !outcome.is_timed_out
                         && (window_.ceiling() >= 1
                             || now - *failing_since_
                                  > send_window::longest_pacing_pause)
                         && outcome.pause == duration::zero();
  id->probe_size = continues ? 4 * results.size() : 1;
  if (is_outage_ && !continues)
    id->unsent = {};
  batches_.splice(batches_.end(), batches_, id);
}

send_policy::summary
send_policy::summarize(const part& sent, std::span<const send_result> results,
                       instant now) const {
  summary outcome{.now = now,
                  .elapsed = std::max<seconds>(now - sent.sent_at, 1us),
                  .others_confirmed = static_cast<double>(
                    confirmed_ - sent.confirmed_before)};
  for (std::size_t at = 0; at < results.size(); ++at) {
    if (results[at].status != send_status::retry_later)
      outcome.pause = std::clamp(results[at].retry_after, outcome.pause,
                                 longest_broker_pause);
    if (results[at].status == send_status::confirmed)
      ++outcome.confirmed;
    const int weight = keeps_failing(sent.messages[at]) ? 0 : 1;
    outcome.sampled += weight;
    if (!lacks_verdict(results[at]))
      continue;
    ++outcome.failed;
    outcome.refused += weight;
    outcome.is_at_fault = outcome.is_at_fault && is_at_fault(sent.messages[at]);
  }
  outcome.is_timed_out = window_.is_limited()
                         && outcome.elapsed > 0.9 * settings_.timeout;
  outcome.is_overdue = outcome.is_timed_out
                       || outcome.elapsed > window_.overdue_after();
  outcome.has_stragglers = last_confirmed_
                           && outcome.elapsed > window_.overdue_after()
                           && outcome.confirmed > 0 && outcome.failed > 0
                           && outcome.failed <= 1 + (outcome.confirmed / 4);
  return outcome;
}

void send_policy::update_outage(const part& sent, const summary& outcome) {
  const auto now = outcome.now;
  pause(outcome.pause, now);
  failures_in_a_row_ = outcome.confirmed > 0
                         ? 0
                         : failures_in_a_row_ + outcome.failed;
  if (is_outage_ && !sent.is_probe)
    return; // It was sent before the outage, and shows nothing new.
  const bool is_alive = outcome.confirmed + outcome.others_confirmed > 0
                        && !settings_.stops_at_outage;
  if (outcome.failed == 0 || (is_alive && outcome.confirmed > 0)) {
    failing_since_.reset();
    is_outage_ = false;
    probe_at_ = {};
    return;
  }
  // So few refusals in a row are likely even while the destination is up.
  const bool is_noise = !outcome.is_overdue
                        && std::pow(window_.noise(), failures_in_a_row_) > 0.03;
  if (is_alive || ((outcome.is_at_fault || is_noise) && !failing_since_))
    return;
  failing_since_ = failing_since_.value_or(sent.sent_at);
  const auto interval = window_.latency() / std::min(window_.ceiling(), 1.0);
  const bool is_silent = !last_confirmed_
                         || now + outcome.pause - *last_confirmed_
                              > shortest_outage + (2 * interval);
  is_outage_ = is_outage_ || !window_.is_limited()
               || (is_silent && load(false, now).messages == 0);
  // Waits that doubled at once would make random refusals look like a low rate.
  const auto lag = window_.knows_noise() || is_outage_ ? 0s : 2 * interval;
  const auto wait = std::max<seconds>({now - *failing_since_ - lag,
                                       interval - (0.75 * window_.latency()),
                                       is_outage_ ? short_retry_wait : 5ms});
  probe_at_ = now
              + std::min(std::chrono::ceil<duration>(wait), long_retry_wait);
}

/// @returns how long the message waits.
duration send_policy::record_failure(const outgoing& message, const part& sent,
                                     const summary& outcome) {
  if (settings_.stops_at_outage)
    return short_retry_wait;
  if (failing_.size() > most_failing_messages)
    failing_.clear();
  const bool is_repeat = is_at_fault(message);
  auto& known = failing_
                  .try_emplace(
                    message.message_id,
                    failing_message{.confirmed_before = sent.confirmed_before})
                  .first->second;
  const bool was_overdue = std::exchange(known.was_overdue, outcome.is_overdue);
  // The probes set the pace, and the message must be due when one succeeds.
  if (failing_since_)
    return short_retry_wait;
  const bool is_exception = outcome.failed <= 1 + (outcome.confirmed / 4)
                            && window_.affordable_share(sent, outcome) >= 1;
  known.hangs = outcome.is_overdue
                && (outcome.has_stragglers || is_exception
                    || (is_repeat && was_overdue));
  known.repeats += is_repeat ? 1 : 0;
  if (known.hangs) // Each retry occupies a worker.
    return long_retry_wait * (1 << std::min(known.repeats / 2, 4U));
  return is_repeat || outcome.is_overdue ? long_retry_wait : short_retry_wait;
}

bool send_policy::is_blocking(instant now) const {
  return is_outage_
         && (!batches_.empty() || now < resumes_at() + longest_idle_outage);
}

bool send_policy::have_failed(std::span<const outgoing> messages) const {
  return std::ranges::all_of(messages, [this](const outgoing& message) {
    return failing_.contains(message.message_id);
  });
}

bool send_policy::keeps_failing(const outgoing& message) const {
  const auto known = failing_.find(message.message_id);
  return known != failing_.end() && known->second.repeats > 0;
}

/// Whether the message has failed, and others were confirmed since.
bool send_policy::is_at_fault(const outgoing& message) const {
  const auto known = failing_.find(message.message_id);
  return known != failing_.end() && known->second.confirmed_before < confirmed_;
}

bool send_policy::hangs(const outgoing& message) const {
  if (failing_.empty())
    return false;
  const auto known = failing_.find(message.message_id);
  return known != failing_.end() && known->second.hangs;
}

} // namespace inbox::actors
