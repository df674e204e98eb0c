#include "inbox/durable/actor_turn.hpp"

#include "inbox/commit/durable/permanent_error.hpp"
#include "inbox/decisions/conclusion.hpp"
#include "inbox/decisions/job_history.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// A turn ends once its replies and effects are larger.
constexpr std::size_t max_turn_output = std::size_t{256} << 10U;
/// Further tries of a message whose process has died.
constexpr std::uint64_t tries_after_crashes = 5;
/// A repeating timer that has used them rests for so long.
constexpr duration rest_after_crashes = 1h;
/// A known message that does not decode is more often wrong than new, so it
/// waits only for processes that are running.
constexpr duration undecodable_wait = 2s;
/// Follows each wait, because no other process may have been running until now.
constexpr duration last_chance = 3s;

std::int64_t to_stored_time(time_point time) {
  return time.time_since_epoch().count();
}

} // namespace

actor_turn::incoming::incoming(const turn_order::item& item,
                               const actor_agenda& agenda)
  : open_message{item.message != nullptr
                   ? open_message{item.message->json, item.message->key, agenda}
                   : open_message{item.entry}},
    stored{item.message} {}

actor_turn::actor_turn(const detail::actor_type& type, const context& job,
                       stored_actor actor, time_point now)
  : type_{type},
    job_{job},
    actor_{std::move(actor)},
    now_{now},
    order_{type, actor_, now},
    agenda_{actor_.agenda},
    unique_key_{unique_key_of(job.job())} {
  auto& progress = actor_.progress;
  progress.is_unstarted |= actor_.round == 0
                           && actor_.state == store::initial_state;
  order_.place_due_entries(progress);
  if (const auto next = order_.next(0, agenda_, progress);
      next.ordinal() != 0) {
    if (progress.first.ordinal != next.ordinal())
      progress.first = {.ordinal = next.ordinal()};
    if (is_retry() && progress.first.tries == 0
        && !turn_order::is_suspect(next, progress)) {
      if (!actor_.messages.empty())
        progress.alone_through = actor_.messages.back().ordinal;
      progress.are_due_alone = progress.due_by > 0;
      progress.follows_crash = has_crashed();
    }
  }
  const auto own_version = type.behavior().limits.version;
  if (actor_.version() > own_version) {
    obstacle_.emplace(errc::schema, "its state has version "
                                      + std::to_string(actor_.version())
                                      + ", and the process that tried has "
                                      + std::to_string(own_version));
  } else if (!agenda_.damage().empty()) {
    obstacle_.emplace(errc::schema, agenda_.damage());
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

bool actor_turn::has_work() const {
  return order_.next(0, agenda_, actor_.progress).ordinal() != 0;
}

bool actor_turn::is_retry() const {
  return job_.attempt() > 1 && !was_evicted(job_.job());
}

bool actor_turn::has_crashed() const {
  return is_retry()
         && previous_attempt_of(job_.job()) == previous_attempt::lost;
}

std::optional<crash_suspect> actor_turn::suspect() const {
  const auto& progress = actor_.progress;
  const auto next = order_.next(0, agenda_, progress);
  if (next.ordinal() == 0
      || !(
        has_crashed()
        || (progress.follows_crash && turn_order::is_suspect(next, progress))))
    return std::nullopt;
  return crash_suspect{.number = next.ordinal(),
                       .name = incoming{next, agenda_}.name(),
                       .is_first = has_crashed()};
}

turn_result actor_turn::run(const message_scope& scope,
                            const std::function<bool()>& may_go_on) {
  auto& progress = result_.progress = actor_.progress;
  const auto& replies = result_.mail.output.replies;
  for (;;) {
    const auto next = order_.next(result_.mail.read.size(), agenda_, progress);
    const bool is_suspect = turn_order::is_suspect(next, progress);
    if (next.ordinal() == 0 || (is_suspect && !result_.handled.empty()))
      break;
    if (progress.first.ordinal != next.ordinal())
      progress.first = {.ordinal = next.ordinal()};
    const bool is_alone = is_retry() || progress.first.rejections > 0
                          || is_suspect;
    const auto earlier_replies = replies.size();
    has_promised_ = false;
    if (!take_in(scope, incoming{next, agenda_}))
      break;
    note_handled(next, has_promised_ || replies.size() > earlier_replies);
    if (is_alone || result_.erases || output_bytes_ > max_turn_output
        || !may_go_on())
      break;
  }
  conclude();
  return std::move(result_);
}

/// By its key, the write knows a reply from one to an earlier request.
void actor_turn::note_handled(const turn_order::item& item, bool keeps_key) {
  result_.handled.push_back(item.ordinal());
  result_.progress.first = {};
  if (item.message == nullptr)
    return;
  result_.mail.read.push_back({.topic = store::actor_topic,
                               .ordinal = item.message->ordinal,
                               .kept_key = keeps_key ? item.message->key : "",
                               .is_open_request = has_promised_});
  result_.progress.last = item.message->ordinal;
}

void actor_turn::conclude() {
  auto& progress = result_.progress;
  result_.has_more = actor_.has_more
                     || result_.mail.read.size() < actor_.messages.size();
  if (!result_.has_more)
    progress.last = std::max(progress.last, actor_.last_ordinal);
  if (!result_.has_more && !result_.error && !result_.wait && !actor_.is_direct)
    result_.wait = order_.leave_unknown(agenda_);
  result_.next_due = order_.next_due(agenda_);
  order_.forget_passed_entries(agenda_, progress);
  result_.failing_timer = agenda_.first(
    [](const agenda_entry& entry) { return entry.failures > 0; });
  result_.agenda = agenda_.save();
  if (!unique_key_.empty())
    result_.mail.output.unique_key = unique_key_;
  result_.erases |= progress.is_unstarted && !result_.handled.empty()
                    && !result_.has_more;
  if (result_.erases) {
    result_.state = store::initial_state;
  } else if (state_) {
    result_.dropped_field = state_->find_dropped_field();
    result_.state = state_->take_text();
  }
}

void actor_turn::note_failure(message_outcome outcome, const failure& why) {
  outcome_ = outcome;
  verdict_ = std::unexpected(why);
}

bool actor_turn::take_in(const message_scope& scope, const incoming& message) {
  if (is_obsolete(message))
    return true;
  if (const auto addressee = message.failed_field("sender_job");
      !addressee.empty() && addressee != id_text(job_.id())) {
    auto output = begin_output();
    output.return_notice(message);
    add_output(std::move(output));
    return true;
  }
  auto name = message.name();
  const auto* handler = type_.find(name);
  if (actor_.is_direct && (handler == nullptr || handler->returns_promise))
    return false;
  bool is_done = false;
  const auto handle = [&] {
    is_done = take(message, name, handler);
    return std::exchange(verdict_, {});
  };
  if (handler != nullptr)
    scope.run({.message = message.stored, .entry = message.entry}, name,
              actor_.is_direct, std::cref(handle));
  else
    (void)handle(); // No handler runs, so no span gets the error.
  if (const auto outcome = std::exchange(outcome_, std::nullopt))
    result_.ended.push_back({.name = std::move(name),
                             .outcome = *outcome,
                             .sent_at = message.stored != nullptr
                                          ? message.stored->stamp.sent_at
                                          : message.entry->due});
  return is_done;
}

bool actor_turn::take(const incoming& message, const std::string& name,
                      const detail::named_handler* handler) {
  if (message.stored != nullptr) {
    // If this turn has ended that promise, it also stores the reply.
    if (const auto open = actor_.agenda.promise_for(message.stored->key))
      return repeat(message, {.to = {.message_tag = open->target.message_tag}});
    if (const auto& earlier = message.stored->earlier_reply) {
      if (!store::is_undelivered(*earlier))
        return repeat(message, *earlier);
      result_.mail.output.reopened.push_back(earlier->to);
    }
  }
  const auto give_up = [&](std::string reason) {
    return fail(message, {errc::handler_failed, std::move(reason)});
  };
  const auto& first = result_.progress.first;
  const auto& limits = type_.behavior().limits;
  const auto& queue = job_.job().of();
  const auto& entry = message.entry;
  if (entry && entry->what == agenda_entry::kind::promise) {
    end(
      message,
      {errc::timed_out, "the actor has not kept its promise to reply in time"},
      end_cause::answer, first.next() != mail_progress::remedy::fail_quietly);
    return true;
  }
  if (first.next() != mail_progress::remedy::run)
    return give_up("the database rejected its commit: " + first.rejection);
  if (first.tries >= limits.max_attempts + tries_after_crashes) {
    const failure why{errc::handler_failed,
                      "its process died each time; see the job's errors"};
    return entry && entry->repeats() ? postpone(*entry, why, rest_after_crashes)
                                     : fail(message, why);
  }
  if (!store::is_actor_key(queue, unique_key_))
    return fail(message,
                {errc::invalid_setting,
                 "the unique key of an actor in this queue begins with \""
                   + queue.group() + "/\"; send the message to that key"},
                end_cause::answer);
  if (name.empty())
    return give_up(
      R"(the message has no name; write {"NAME": VALUE}, with a type's message_name)");
  if (handler != nullptr)
    return call(message, *handler);
  auto unknown = "the actor takes no message named \"" + to_printable(name, 60)
                 + "\"";
  return message.stored == nullptr // `turn_order` has let it wait
           ? give_up(std::move(unknown))
           : wait_for_code(message, unknown, limits.wait_for_code);
}

/// A reply whose call has ended, or a delayed message of an erased actor.
bool actor_turn::is_obsolete(const incoming& message) const {
  return message.name() == store::reply_name
         || (store::is_delayed_sender(message.sender)
             && message.sender != store::delayed_sender(id_text(job_.id())));
}

bool actor_turn::call(const incoming& message,
                      const detail::named_handler& handler) {
  if (!state_)
    return false;
  try {
    effects out{job_, now_, agenda_.id_of(agenda_.next_serial())};
    auto change = state_->call(handler, message.value.front(), out);
    if (!change.reply)
      return fail(message, change.reply.error(), end_cause::answer);
    auto output = begin_output();
    if (message.entry)
      output.agenda.finish(*message.entry, now_);
    else if (!handler.returns_promise)
      output.end(message, change.reply);
    output.add(std::move(out.pending_),
               handler.returns_promise ? std::optional{message.target()}
                                       : std::nullopt,
               message.entry ? message.entry->promise : 0);
    add_output(std::move(output));
    has_promised_ = handler.returns_promise;
    result_.progress.is_unstarted &= handler.is_query;
    state_->apply(std::move(change));
    outcome_ = message_outcome::handled;
    return true;
  } catch (const detail::undecodable_message& error) {
    if (message.entry && message.entry->repeats())
      return on_exception(message);
    return wait_for_code(
      message,
      "the message \"" + handler.name
        + "\" cannot be read: " + to_printable(error.what(), 300),
      std::min(undecodable_wait, type_.behavior().limits.wait_for_code));
  } catch (const is_permanent&) {
    return fail(message, detail::exception_failure(errc::handler_failed, ""));
  } catch (...) {
    return on_exception(message);
  }
}

/// A policy that would end a job at once sets the message aside at once. The
/// tick of a repeating timer has its own tries, for which no mail waits.
bool actor_turn::on_exception(const incoming& message) {
  using enum failure_policy::kind;
  auto error = detail::handler_threw().error();
  const bool is_stopped = job_.why() != stop_reason::none
                          && job_.why() != stop_reason::timed_out;
  const auto policy = policy_for(job_.job(), error).what;
  const bool is_tick = message.entry && message.entry->repeats();
  if (is_stopped
      || (++result_.progress.first.tries < type_.behavior().limits.max_attempts
          && policy != keep && policy != drop && policy != skip && !is_tick)) {
    note_failure(message_outcome::retried, error);
    result_.error = std::move(error);
    return false;
  }
  return fail(message, detail::exception_failure(errc::handler_failed, ""));
}

bool actor_turn::wait_for_code(const incoming& message,
                               const std::string& reason, duration longest) {
  if (actor_.is_direct) // It waits in the mailbox.
    return false;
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
  return fail(message, {errc::handler_failed, reason});
}

/// Callers in this process get the stored reply, and compare its name.
/// @param earlier has no value while the key's promise is open.
bool actor_turn::repeat(const incoming& message,
                        const store::stored_reply& earlier) {
  outcome_ = message_outcome::repeated;
  if (!store::is_left_out(earlier))
    result_.mail.output.replies.push_back(earlier);
  const auto tag = earlier.to.message_tag;
  if (tag == 0 || tag == store::message_tag(message.name())
      || message.sender == store::waiting_caller)
    return true;
  return fail({message.json, {}, agenda_}, store::key_clash());
}

/// A refusal starts no actor. After a failure, its operator looks for one.
bool actor_turn::fail(const open_message& message, const failure& why,
                      end_cause cause) {
  if (message.entry && message.entry->repeats())
    return postpone(*message.entry, why, duration::zero());
  auto& progress = result_.progress;
  progress.is_unstarted &= cause == end_cause::answer;
  const bool is_aside = end(message, why, cause,
                            progress.first.next()
                              != mail_progress::remedy::fail_quietly);
  note_failure(is_aside ? message_outcome::set_aside : message_outcome::refused,
               why);
  return true;
}

bool actor_turn::postpone(const agenda_entry& timer, const failure& why,
                          duration least) {
  note_failure(message_outcome::retried, why);
  result_.failed_ticks.push_back(agenda_.postpone(timer, why, now_, least));
  return true;
}

message_output actor_turn::begin_output() const {
  return {type_, job_, agenda_, now_};
}

void actor_turn::add_output(message_output output) {
  output_bytes_ += output.move_to(result_.mail.output);
  agenda_ = std::move(output.agenda);
  result_.erases = output.erases;
}

/// @returns whether the message is set aside.
bool actor_turn::end(const open_message& message, const failure& why,
                     end_cause cause, bool may_notify) {
  try {
    auto output = begin_output();
    const bool is_aside = output.end(message, std::unexpected(why), cause,
                                     may_notify);
    add_output(std::move(output));
    return is_aside;
  } catch (const std::exception&) {
    if (!may_notify)
      throw;
  }
  return end(message, why, cause, false);
}

} // namespace inbox
