#include "inbox/durable/actor_turn.hpp"

#include "inbox/decisions/conclusion.hpp"
#include "inbox/steps/actor_mail.hpp"
#include "inbox/values/utf8.hpp"
#include "inbox/workflow/follow_up_write.hpp"
#include "inbox/workflow/follow_ups.hpp"
#include "inbox/workflow/publish_layers.hpp"

namespace inbox {

namespace {

/// A turn ends once its replies and effects are larger.
constexpr std::size_t max_turn_output = std::size_t{256} << 10U;
/// Further tries of a message whose process has died.
constexpr std::uint64_t tries_after_crashes = 5;
/// A known message that does not decode is more often wrong than new, so it
/// waits only for processes that are running.
constexpr duration undecodable_wait = 2s;
/// Follows each wait, because no other process may have been running until now.
constexpr duration last_chance = 3s;

std::int64_t to_stored_time(time_point time) {
  return time.time_since_epoch().count();
}

} // namespace

actor_turn::actor_turn(const detail::actor_type& type, const context& job,
                       stored_actor actor)
  : type_{type},
    job_{job},
    actor_{std::move(actor)},
    unique_key_{unique_key_of(job.job())} {
  auto& progress = actor_.progress;
  if (const auto& unread = actor_.messages; !unread.empty()) {
    if (progress.first.ordinal != unread.front().ordinal)
      progress.first = {.ordinal = unread.front().ordinal};
    if (job.attempt() > 1 && progress.first.tries == 0)
      progress.alone_through = unread.back().ordinal;
  }
  const auto own_version = type.behavior().limits.version;
  if (actor_.version() > own_version) {
    obstacle_.emplace(errc::schema, "its state has version "
                                      + std::to_string(actor_.version())
                                      + ", and the process that tried has "
                                      + std::to_string(own_version));
  } else if (actor_.round > 0 && actor_.state != store::initial_state
             && !store::is_actor_key(job.job().of(), unique_key_)) {
    obstacle_.emplace(errc::schema,
                      "its key belongs to another queue; move it back");
  } else {
    try {
      state_.emplace(type, actor_.state);
    } catch (...) {
      obstacle_ = detail::exception_failure(errc::undecodable,
                                            "its state cannot be read: ");
    }
  }
}

turn_result actor_turn::run(time_point now,
                            const std::function<bool()>& may_go_on) {
  now_ = now;
  auto& progress = result_.progress = actor_.progress;
  auto& read = result_.mail.read;
  for (const auto& next : actor_.messages) {
    if (progress.first.ordinal != next.ordinal)
      progress.first = {.ordinal = next.ordinal};
    const bool is_alone = job_.attempt() > 1 || progress.first.rejections > 0
                          || next.ordinal <= progress.alone_through;
    const auto& replies = result_.mail.output.replies;
    const auto earlier_replies = replies.size();
    if (!take(incoming{next}))
      break;
    // By its key, the write knows a reply from one to an earlier request.
    read.push_back(
      {.topic = store::actor_topic,
       .ordinal = next.ordinal,
       .kept_key = replies.size() > earlier_replies ? next.key : ""});
    progress.last = next.ordinal;
    progress.first = {};
    if (is_alone || output_bytes_ > max_turn_output || !may_go_on())
      break;
  }
  result_.has_more = actor_.has_more || read.size() < actor_.messages.size();
  if (!result_.has_more)
    progress.last = std::max(progress.last, actor_.last_ordinal);
  if (state_) {
    result_.dropped_field = state_->find_dropped_field();
    result_.state = state_->take_text();
  }
  return std::move(result_);
}

bool actor_turn::take(const incoming& message) {
  if (const auto& earlier = message.stored.earlier_reply) {
    if (!store::is_undelivered(*earlier))
      return repeat(message, *earlier);
    result_.mail.output.reopened.push_back(earlier->to);
  }
  const auto give_up = [&](std::string reason, ending how = ending::failed) {
    return fail(message, {errc::handler_failed, std::move(reason)}, how);
  };
  const auto& first = result_.progress.first;
  const auto& limits = type_.behavior().limits;
  const auto& queue = job_.job().of();
  if (first.next() != mail_progress::remedy::run)
    return give_up("the database rejected its commit: " + first.rejection,
                   first.next() == mail_progress::remedy::fail
                     ? ending::failed
                     : ending::failed_quietly);
  if (first.tries >= limits.max_attempts + tries_after_crashes)
    return give_up("its process died each time; see the job's errors");
  if (!store::is_actor_key(queue, unique_key_))
    return fail(message,
                {errc::invalid_setting,
                 "the unique key of an actor in this queue begins with \""
                   + queue.group() + "/\"; send the message to that key"},
                ending::refused);
  const auto name = message.name();
  if (name.empty())
    return give_up(
      R"(the message has no name; write {"NAME": VALUE}, with a type's message_name)");
  if (const auto* handler = type_.find(name))
    return call(message, *handler);
  return wait_for_code(
    message,
    "the actor takes no message named \"" + to_printable(name, 60) + "\"",
    limits.wait_for_code);
}

bool actor_turn::call(const incoming& message,
                      const detail::named_handler& handler) {
  if (!state_)
    return false;
  try {
    effects out{job_, type_.find(failed_message::message_name) != nullptr};
    auto change = state_->call(handler, message.value.front(), out);
    if (!change.call.reply)
      return fail(message, change.call.reply.error(), ending::refused);
    add_effects(std::move(out.added_));
    reply(message, std::move(change.call.reply));
    state_->apply(std::move(change));
    return true;
  } catch (const detail::undecodable_message& error) {
    return wait_for_code(
      message,
      "the message \"" + handler.name
        + "\" cannot be read: " + to_printable(error.what(), 300),
      std::min(undecodable_wait, type_.behavior().limits.wait_for_code));
  } catch (...) {
    return on_exception(message);
  }
}

/// A policy that would end a job at once sets the message aside at once.
bool actor_turn::on_exception(const incoming& message) {
  using enum failure_policy::kind;
  auto error = detail::handler_threw().error();
  const bool is_stopped = job_.why() != stop_reason::none
                          && job_.why() != stop_reason::timed_out;
  const auto policy = policy_for(job_.job(), error).what;
  if (is_stopped
      || (++result_.progress.first.tries < type_.behavior().limits.max_attempts
          && policy != keep && policy != drop && policy != skip)) {
    result_.error = std::move(error);
    return false;
  }
  return fail(message, detail::exception_failure(errc::handler_failed, ""),
              ending::failed);
}

bool actor_turn::wait_for_code(const incoming& message,
                               const std::string& reason, duration longest) {
  auto& progress = result_.progress;
  auto& first = progress.first;
  const bool is_unknown = type_.find(message.name()) == nullptr;
  const auto name = store::message_tag(message.name());
  if (first.waits_since == 0)
    first.waits_since = to_stored_time(now_);
  auto until = after_delay(time_point{duration{first.waits_since}}, longest);
  if (now_ >= until) {
    if (first.last_chance_until == 0)
      first.last_chance_until = to_stored_time(
        now_ + std::min(last_chance, 2 * longest));
    until = time_point{duration{first.last_chance_until}};
  }
  const bool has_waited = is_unknown && name == progress.expired_name
                          && first.ordinal <= progress.expired_through;
  if (!has_waited && now_ < until) {
    result_.wait = {
      .reason = reason, .until = until, .follows_fingerprint = is_unknown};
    return false;
  }
  if (is_unknown && !has_waited) {
    progress.expired_name = name;
    progress.expired_through = actor_.last_ordinal;
  }
  return fail(message, {errc::handler_failed, reason}, ending::failed);
}

/// Callers in this process get the stored reply, and compare its name.
bool actor_turn::repeat(const incoming& message,
                        const store::stored_reply& earlier) {
  if (!store::is_left_out(earlier))
    result_.mail.output.replies.push_back(earlier);
  const auto tag = earlier.to.message_tag;
  if (tag != 0 && tag != store::message_tag(message.name())
      && message.sender != store::waiting_caller)
    set_aside(message, store::key_clash().message(), false);
  return true;
}

/// Every failure ends here. A refusal is an answer, and is kept only if no
/// sender gets it.
bool actor_turn::fail(const incoming& message, const failure& why, ending how) {
  const bool was_refused = how == ending::refused;
  const bool is_told = how != ending::failed_quietly
                       && tell_sender(message, why, was_refused);
  const auto& key = message.stored.key;
  const bool is_awaited = store::is_generated_key(key)
                          || (!key.empty()
                              && message.sender == store::waiting_caller);
  std::string reason{is_told ? store::sender_was_told : ""};
  if (was_refused && !key.empty())
    reason += "its sender may have read this refusal: ";
  if (!was_refused || !(is_told || is_awaited))
    set_aside(message, reason + why.message(), true);
  reply(message, was_refused
                   ? tl::make_unexpected(why)
                   : refuse(errc::handler_failed,
                            "the message was set aside: " + why.message()));
  return true;
}

/// @returns false without a valid address, or if the notice would be too large.
bool actor_turn::tell_sender(const incoming& message, const failure& why,
                             bool was_refused) {
  if (!message.sender.is_array()
      || !store::is_actor_key(job_.job().of(), unique_key_))
    return false;
  try {
    add_effects(failure_notice(job_.job().of(), unique_key_, job_.id(), message,
                               why, was_refused));
    return true;
  } catch (const std::exception&) {
    return false;
  }
}

void actor_turn::add_effects(outcome added) {
  if (!added.has_follow_ups())
    return;
  output_bytes_ += detail::follow_up_codec::size(added);
  handled passed{std::move(added)};
  pass_publish_layers(passed, job_.job().of());
  if (carries_follow_ups(passed))
    result_.mail.output.effects.push_back(
      detail::value_or_throw(follow_up_write_for(job_.job(), *passed, false)));
}

void actor_turn::reply(const incoming& message, expected<std::string> json) {
  if (message.stored.key.empty() || unique_key_.empty())
    return;
  output_bytes_ += json ? json->size() : 0;
  result_.mail.output.replies.push_back(
    {.to = {.actor_key = unique_key_,
            .request_key = message.stored.key,
            .message_tag = store::message_tag(message.name())},
     .json = std::move(json)});
}

/// The copy has no sender, who is thus told once.
void actor_turn::set_aside(const incoming& message, std::string reason,
                           bool keeps_key) {
  auto json = message.sender.is_null() ? message.stored.json
                                       : message.value.dump();
  output_bytes_ += json.size();
  result_.mail.output.set_aside.push_back(
    {.topic = store::actor_topic,
     .json = std::move(json),
     .reason = std::move(reason),
     .request_key = keeps_key ? message.stored.key : ""});
}

} // namespace inbox
