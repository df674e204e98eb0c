#include "inbox/actors/nodes/front_book.hpp"

#include "inbox/actors/nodes/front_calls.hpp"
#include "inbox/statements/requests/request_key.hpp"
#include "inbox/table/policy.hpp"
#include "inbox/values/stable_hash.hpp"

namespace inbox::actors {

namespace {

constexpr backoff repeat_wait{.first = 50ms, .cap = 2s};

/// The low bits of a request's number on the wire count its sends.
constexpr unsigned send_bits = 16;

/// Whether the error is the service's or its database's, and may pass.
bool may_pass(const front_request& request, const failure& why) {
  if (request.call == front_call::get && why.code() == errc::timed_out)
    return false;
  return why.fate() != request_fate::ended
         && (why.is_retryable() || why.is_outcome_unknown()
             || why.code() == errc::closed);
}

} // namespace

front_book::front_book(settings given)
  : settings_{std::move(given)}, servers_{settings_.addresses} {}

void front_book::add(call next, instant now) {
  const auto bytes = size_of(next.request);
  const auto accepted = check_size(next.request).and_then([&] {
    return settings_.budget.acquire(bytes);
  });
  if (!accepted)
    return next.done(std::unexpected(accepted.error()));
  const auto id = ++last_;
  const auto key = order_key(next.request);
  auto& open = open_[id] = {
    .asked = std::move(next), .bytes = bytes, .since = now};
  open.key_hash = key.empty() ? id : stable_hash{}.add_bytes(key).number();
  deadlines_.emplace(open.deadline(), id);
  if (open.asked.sender && !key.empty()) {
    open.lane = *open.asked.sender + '\n' + open.asked.request.queue + '\n'
                + key;
    auto& lane = lanes_[open.lane];
    lane.insert(id);
    if (lane.size() > 1)
      return;
  }
  ready_.push_back(id);
}

void front_book::on_batch(std::size_t server, reply_batch batch, instant now) {
  for (const auto& reply : batch.replies)
    on_reply(reply, now);
  if (batch.unix_us == 0)
    return;
  service_time_ = {time_point{duration{std::clamp<std::int64_t>(
                     batch.unix_us, 0, INT64_MAX / 2)}},
                   now};
  servers_.on_heartbeat(server, std::move(batch.offered));
  if (servers_.connected() == servers_.size())
    all_connected_since_ = std::min(all_connected_since_, now);
  on_tick(now);
}

void front_book::on_reply(const front_reply& reply, instant now) {
  const auto id = reply.number >> send_bits;
  const auto found = open_.find(id);
  if (found == open_.end() || !found->second.server
      || found->second.sends != static_cast<std::uint16_t>(reply.number))
    return;
  auto& open = found->second;
  if (reply.what == front_reply::kind::stored) {
    open.may_have_run = true;
    return leave_lane(id, open);
  }
  auto result = reply.read();
  if (result || !may_pass(open.asked.request, result.error()))
    return finish(id, std::move(result));
  open.server.reset();
  open.may_have_run |= result.error().fate() == request_fate::may_have_run;
  open.last_error = result.error();
  open.not_before = now + repeat_wait.delay(++open.failures, 0.5);
  postponed_.push_back(id);
}

void front_book::on_lost(std::size_t server) {
  servers_.on_lost(server);
  all_connected_since_ = instant::max();
  for (auto& [id, open] : open_)
    if (open.server == server) {
      open.server.reset();
      open.may_have_run = true;
      ready_.push_back(id);
    }
}

void front_book::on_tick(instant now) {
  while (!deadlines_.empty() && deadlines_.begin()->first <= now) {
    const auto id = deadlines_.begin()->second;
    finish(id, std::unexpected(overdue(open_.at(id))));
  }
  ready_.insert(ready_.end(), postponed_.begin(), postponed_.end());
  postponed_.clear();
}

void front_book::close() {
  while (!open_.empty()) {
    auto& [id, open] = *open_.begin();
    open.may_have_run |= open.server.has_value();
    finish(id, refuse(errc::closed, "the front node has been closed"));
  }
}

std::vector<std::vector<front_request>> front_book::take_sends(instant now) {
  std::vector<std::vector<front_request>> sends(servers_.size());
  for (const auto id : std::exchange(ready_, {}))
    if (const auto found = open_.find(id); found != open_.end())
      send(id, found->second, now, sends);
  return sends;
}

void front_book::send(number id, entry& open, instant now,
                      std::vector<std::vector<front_request>>& sends) {
  auto& request = open.asked.request;
  const auto server = servers_.choose(request.queue, open.key_hash,
                                      open.failures);
  if (!server
      && std::max(open.since, all_connected_since_)
           <= now - settings_.offer_wait)
    return finish(id, refuse(errc::unknown_queue,
                             "no service offers the queue \"" + request.queue
                               + "\"; pass it to node_port::offer"));
  if (!server || now < open.not_before || now >= open.deadline())
    return postponed_.push_back(id);
  if (request.request_key.empty() && needs_request_key(request))
    request.request_key = node_key(
      service_time_.first
        + std::chrono::floor<duration>(now - service_time_.second),
      settings_.node_id + std::to_string(id));
  open.server = server;
  request.number = (id << send_bits) | ++open.sends;
  auto& sent = sends[*server].emplace_back(request);
  sent.wait_us = std::min(
    sent.wait_us, std::chrono::ceil<duration>(open.deadline() - now).count());
}

void front_book::leave_lane(number id, entry& open) {
  const auto lane = lanes_.find(std::exchange(open.lane, {}));
  if (lane == lanes_.end())
    return;
  auto& waiting = lane->second;
  const bool was_first = *waiting.begin() == id;
  waiting.erase(id);
  if (waiting.empty())
    lanes_.erase(lane);
  else if (was_first)
    ready_.push_back(*waiting.begin());
}

void front_book::finish(number id, expected<std::string> result) {
  auto open = std::move(open_.extract(id).mapped());
  leave_lane(id, open);
  deadlines_.erase({open.deadline(), id});
  settings_.budget.release(open.bytes);
  if (!result && open.may_have_run && open.asked.request.call != front_call::get
      && result.error().fate() == request_fate::not_sent)
    result = refuse(errc::outcome_unknown,
                    "the request may have run, or may still run: "
                      + result.error().message());
  open.asked.done(result);
}

failure front_book::overdue(const entry& open) const {
  const auto within = " within " + to_string(open.asked.timeout);
  const auto cause = open.last_error ? " (" + open.last_error->message() + ")"
                                     : "";
  if (open.asked.request.call == front_call::get)
    return {errc::timed_out, "no result of job "
                               + std::to_string(open.asked.request.job)
                               + " came" + within + cause};
  if (open.server || open.may_have_run)
    return {open.server ? errc::timed_out : errc::outcome_unknown,
            "no service has replied" + within + cause
              + "; the request may still run"};
  return {
    errc::connect,
    "no service has taken the request for \"" + open.asked.request.queue + "\""
      + within + cause + "; " + std::to_string(servers_.connected()) + " of "
      + std::to_string(servers_.size())
      + " are connected; see the log, and check that they offer that queue"};
}

} // namespace inbox::actors
