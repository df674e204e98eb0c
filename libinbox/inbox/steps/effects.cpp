#include "inbox/steps/effects.hpp"

#include "inbox/commit/durable/permanent_error.hpp"
#include "inbox/commit/follow_ups.hpp"
#include "inbox/replay/run_loader.hpp"
#include "inbox/steps/detail/typed_actor.hpp"

namespace inbox {

namespace {

duration within_delay_limits(duration delay) {
  return std::clamp(delay, duration::zero(), max_delay);
}

void describe_follow_up(const follow_up& added, effect& described) {
  if (const auto* job = std::get_if<follow_up_job>(&added)) {
    described.name = job->row.group.value_or("");
    described.payload = job->row.payload;
    if (described.what == effect::kind::enqueue)
      described.delay = job->row.delay;
    return;
  }
  described.name = std::get<outgoing>(added).name;
  described.payload = std::get<outgoing>(added).payload;
}

} // namespace

std::string effects::key() const {
  if (job_ == nullptr)
    return key_;
  return unique_key_of(job_->job())
    .substr(detail::actor_key(job_->job().of(), "").size());
}

std::vector<effect> effects::list() const {
  std::vector<effect> all;
  for (const auto& pending : pending_) {
    auto& described = all.emplace_back(static_cast<const effect&>(pending));
    if (pending.follow_up.has_follow_ups())
      describe_follow_up(
        detail::value_or_throw(detail::follow_up_codec::read(pending.follow_up))
          .front(),
        described);
  }
  return all;
}

void effects::cancel_timer(std::string name) {
  add(effect::kind::cancel_timer, std::move(name));
}

void effects::execute(std::string sql, std::vector<value> values) {
  add(effect::kind::execute, std::move(sql)).values = std::move(values);
}

void effects::erase() {
  add(effect::kind::erase);
}

detail::pending_effect& effects::add(effect::kind what, std::string name) {
  auto& added = pending_.emplace_back();
  added.what = what;
  added.name = std::move(name);
  return added;
}

void effects::add_mail(const expected<subscription>* actors,
                       std::string_view to, nlohmann::json message) {
  if (actors != nullptr && !*actors)
    throw permanent_error<>{actors->error().message()};
  const auto* own = job_ != nullptr ? &job_->job().of() : nullptr;
  const auto* queue = actors != nullptr ? &**actors : own;
  if (queue != nullptr)
    valid_or_throw(detail::checked_actor_key(*queue, to));
  auto json = detail::reply_json(message);
  auto& mail = add(effect::kind::send);
  mail.key = to;
  mail.payload = std::move(json);
  mail.message = std::move(message);
  if (queue != nullptr) {
    mail.name = queue->group();
    mail.table = queue->description.name().qualified();
  }
}

void effects::add_delayed(effect::kind what, std::string name, duration delay,
                          nlohmann::json message) {
  if (what != effect::kind::send_later && !detail::check_step_name(name))
    throw permanent_error<std::invalid_argument>{
      "a timer's name has 1 to 200 bytes of UTF-8, "
      "without control characters"};
  if (what == effect::kind::repeat_timer && delay < 1ms)
    throw permanent_error<std::invalid_argument>{
      "the period of the timer \"" + name + "\" must be at least 1 ms"};
  auto json = detail::reply_json(message);
  auto& timer = add(what, std::move(name));
  timer.delay = what == effect::kind::send_later ? delay
                                                 : within_delay_limits(delay);
  timer.payload = std::move(json);
  timer.message = std::move(message);
}

void effects::await_last(effect::kind what, duration timeout,
                         nlohmann::json then) {
  auto& request = pending_.back();
  request.what = what;
  request.delay = within_delay_limits(timeout);
  request.then = std::move(then);
}

std::string effects::add_promise(duration longest) {
  add(effect::kind::promise).delay = within_delay_limits(longest);
  return promise_id_;
}

void effects::add_reply(std::string promise_id, expected<std::string> json) {
  auto& answer = add(effect::kind::reply, std::move(promise_id));
  if (json)
    answer.payload = std::move(*json);
  else
    answer.error = std::move(json).error();
}

} // namespace inbox
