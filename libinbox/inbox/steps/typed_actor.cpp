#include "inbox/steps/detail/typed_actor.hpp"

#include "inbox/steps/request.hpp"
#include "inbox/steps/workflow_run.hpp"
#include "inbox/values/utf8.hpp"
#include "inbox/workflow/follow_up_write.hpp"
#include "inbox/workflow/follow_ups.hpp"
#include "inbox/workflow/publish_layers.hpp"

namespace inbox {

namespace {

constexpr std::size_t max_actor_key_size = 255;
constexpr std::size_t max_failure_size = 1000;

/// Further attempts of a message whose process died, or whose commit was
/// refused.
constexpr std::uint64_t extra_attempts = 5;
/// Then so many attempts only set it aside and tell its sender.
constexpr std::uint64_t notice_attempts = 2;
/// Attempts of the job beside those of one message, as for any other job.
constexpr std::uint32_t spare_attempts = 25;

/// Removes the sender's address from a message. Null if it has none.
nlohmann::json take_sender(nlohmann::json& message) {
  const auto field = message.find(detail::sender_field);
  if (field == message.end())
    return {};
  auto sender = std::move(*field);
  message.erase(field);
  return sender;
}

/// The function of a step. GCC 12 warns of a lambda in a member coroutine.
std::function<std::uint32_t()> next_try(std::uint32_t tries, bool& has_run) {
  return [tries, &has_run] {
    has_run = true;
    return tries + 1;
  };
}

} // namespace

std::string detail::reply_json(const nlohmann::json& reply) {
  auto json = reply.dump();
  value_or_throw(check_step_value(json));
  return json;
}

void steps::add_reply(const std::string& request_key,
                      expected<std::string> json) {
  run_.journal_.reply(request_key, std::move(json));
}

expected<subscription> detail::actor_queue(const expected<subscription>& actors,
                                           subscription_settings settings,
                                           std::uint32_t max_attempts) {
  if (settings.poll_interval == subscription_settings{}.poll_interval)
    settings.poll_interval = 100ms;
  // A message is set aside before the actor dies. A refused commit uses two
  // attempts.
  settings.max_attempts = std::max(
    settings.max_attempts.value_or(0),
    spare_attempts + (2 * std::min(max_attempts, 10'000U)));
  auto queue = with_settings(actors, std::move(settings));
  if (queue)
    queue->has_waiting_callers = true;
  return queue;
}

std::string detail::actor_key(const subscription& actors,
                              std::string_view key) {
  return (actors.group() + "/").append(key);
}

expected<std::string> detail::checked_actor_key(const subscription& actors,
                                                std::string_view key) {
  auto whole = detail::actor_key(actors, key);
  if (!key.empty() && whole.size() <= max_actor_key_size && is_utf8(key)
      && key.find('\0') == std::string_view::npos)
    return whole;
  return refuse(
    errc::invalid_setting,
    "\"" + to_printable(key, 60)
      + "\" is not a valid key for an actor; use UTF-8 text that is "
        "not empty, and has at most 254 bytes with the queue's name");
}

expected<job_signal>
detail::actor_message(const expected<subscription>& actors,
                      std::string_view key,
                      const std::function<nlohmann::json()>& write) {
  if (!actors)
    return tl::make_unexpected(actors.error());
  try {
    return checked_actor_key(*actors, key).map([&](std::string whole) {
      return job_signal{.job = {},
                        .name = actor_topic,
                        .json = write().dump(),
                        .key = std::move(whole),
                        .is_message = true,
                        .start = initial_state};
    });
  } catch (...) {
    return tl::make_unexpected(exception_failure(
      errc::wrong_type, "the message cannot be written as JSON: "));
  }
}

detail::actor_turn
detail::actor_loop::try_message(const actor_behavior& behavior,
                                const nlohmann::json& message,
                                steps& recorder) {
  if (!message.is_object() || message.size() != 1)
    throw std::runtime_error{
      R"(the message has no name; write {"NAME": VALUE}, with a type's message_name)"};
  effects out{recorder.job(), behavior.takes_failures};
  auto turn = behavior.call(message.begin().key(), message.front(), out);
  if (!turn)
    throw std::runtime_error{"the actor takes no message named \""
                             + to_printable(message.begin().key(), 60) + "\""};
  if (turn->reply && out.added_.has_follow_ups())
    add_effects(out, recorder);
  return std::move(*turn);
}

void detail::actor_loop::add_effects(effects& out, steps& recorder) {
  const auto& job = recorder.job().job();
  recorder.run_.journal_.add_output_bytes(follow_up_codec::size(out.added_));
  handled added{std::move(out.added_)};
  pass_publish_layers(added, job.of());
  if (carries_follow_ups(added))
    recorder.run_.journal_.output().effects.push_back(
      value_or_throw(follow_up_write_for(job, *added, false)));
}

/// @returns false if the address is not valid, or the notice would be too
/// large.
bool detail::actor_loop::tell_sender(const nlohmann::json& sender,
                                     failed_message notice, steps& recorder) {
  try {
    effects out{recorder.job(), false};
    out.send_failure(sender, std::move(notice));
    add_effects(out, recorder);
    return true;
  } catch (const std::exception&) {
    return false;
  }
}

void detail::actor_loop::set_aside(const nlohmann::json& message,
                                   const std::string& reason, steps& recorder) {
  auto json = message.dump();
  recorder.run_.journal_.add_output_bytes(json.size());
  recorder.run_.journal_.output().set_aside.push_back(
    {.topic = actor_topic, .json = std::move(json), .reason = reason});
  const auto& job = recorder.job();
  if (const auto& log = recorder.run_.environment_.log)
    log({.level = log_level::warning,
         .text = "setting a message aside; see inboxctl mail",
         .fields = {{"queue", job.job().of().name},
                    {"id", id_text(job.id())},
                    {"error", to_printable(reason, max_failure_size)}}});
}

/// After a failed attempt, each try of a message is a step. A crash or a
/// refused commit then counts against its own message, and undoes no earlier
/// one.
workflow<std::uint32_t> detail::actor_loop::count_try(steps& recorder) {
  auto& attempt = recorder.run_;
  // A recorded message without such a step has thrown in the first attempt.
  std::uint32_t tries = attempt.journal_.has_taken_message() ? 0 : 1;
  bool is_counted = false;
  for (int number = 1; !is_counted; ++number) {
    const auto count = next_try(tries, is_counted);
    tries = co_await recorder.step("try " + std::to_string(number), count);
  }
  // The message that made the attempt fail may be a later one.
  attempt.goes_on_after_failure_ = tries == 1 && recorder.job().attempt() <= 3;
  co_return tries;
}

workflow<> detail::actor_loop::run(actor_behavior behavior,
                                   std::uint32_t max_attempts,
                                   steps& recorder) {
  auto message = co_await recorder.receive<request<nlohmann::json>>(
    "next", actor_topic);
  const auto sender = take_sender(message.value);
  const auto& job = recorder.job();
  std::uint32_t tries = 1;
  if (job.attempt() > 1)
    tries = co_await count_try(recorder);
  actor_turn turn;
  bool has_failed = false;
  const auto prefix = actor_key(job.job().of(), "");
  const bool is_actor = unique_key_of(job.job()).starts_with(prefix);
  try {
    if (tries > max_attempts + extra_attempts)
      throw std::runtime_error{"its process died or its commit was refused, "
                               "each time; see the job's errors"};
    if (is_actor)
      turn = try_message(behavior, message.value, recorder);
    else
      turn.reply = refuse(
        errc::invalid_setting,
        "the unique key of an actor in this queue begins with \"" + prefix
          + "\"; send the message to that key");
  } catch (...) {
    const bool is_stopped = job.why() != stop_reason::none
                            && job.why() != stop_reason::timed_out;
    if (tries < max_attempts || is_stopped)
      throw;
    has_failed = true;
    turn.reply = tl::make_unexpected(
      exception_failure(errc::handler_failed, ""));
  }
  auto& attempt = recorder.run_;
  if (!turn.reply)
    turn.state
      = (attempt.restarted_ ? *attempt.restarted_ : job.job()).payload();
  // In the end, the notice may be what the database keeps refusing.
  const bool is_told
    = !turn.reply && is_actor && !sender.is_null()
      && tries <= max_attempts + extra_attempts + notice_attempts
      && tell_sender(
        sender,
        {.value = message.value,
         .reason = to_printable(turn.reply.error().message(), max_failure_size),
         .was_refused = !has_failed},
        recorder);
  // A refused message is kept if no sender learns of it.
  if (!turn.reply && (has_failed || (message.key.empty() && !is_told)))
    set_aside(
      message.value,
      (is_told ? "its sender was told, and may have undone its part: " : "")
        + turn.reply.error().message(),
      recorder);
  if (has_failed)
    turn.reply = refuse(errc::handler_failed, "the message was set aside: "
                                                + turn.reply.error().message());
  attempt.journal_.reply(message.key, std::move(turn.reply));
  if (is_actor)
    co_await recorder.restart(turn.state);
}

} // namespace inbox
