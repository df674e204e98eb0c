// The calls of `admin` that send set-aside messages again.

#include "inbox/admin/durable/failure_groups.hpp"
#include "inbox/admin/durable/mail_repair.hpp"
#include "inbox/commit/durable/message_closer.hpp"
#include "inbox/store/bulk_change.hpp"
#include "inbox/store/durable/actor_view.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/durable/replies.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/mail/signal_batch.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/values/trace.hpp"

namespace inbox {

namespace {

using store::aside_origin;

bool ends_with_actor(const store::stored_aside& stored) {
  return stored.origin == aside_origin::timer
         || stored.origin == aside_origin::continuation
         || stored.origin == aside_origin::internal;
}

/// Whether a timer, a continuation or an internal message is still its actor's.
expected<bool> is_current(const store::executor& tables,
                          const store::stored_aside& stored) {
  const auto holder = store::read_key_holder(tables,
                                             stored.actor_key.value_or(""));
  if (!holder || holder->empty()
      || id_text(holder->front().at(0)) != stored.message.job)
    return holder.transform([](const auto&) { return false; });
  return store::read_job(tables, value::copy_of(holder->front().at(0)))
    .and_then([&](const std::vector<row>& job) {
      return store::read_agenda(
        tables, job.empty() ? "" : store::text_at(job.front(), 0));
    })
    .transform([&stored](const std::string& saved) {
      actor_agenda agenda{"", saved};
      if (stored.origin == aside_origin::timer)
        return agenda.unpark(stored.timer).has_value();
      return stored.origin == aside_origin::internal
             || (!saved.empty() && agenda.damage().empty());
    });
}

/// Whether the last job with this key is a cancelled one.
expected<bool> is_cancelled(const store::executor& tables,
                            const std::string& key) {
  const auto last = store::read_job_of_key(tables, key)
                      .and_then([&tables](const store::job_of_key& job) {
                        return store::read_job(tables, job.id);
                      });
  if (!last && last.error().code() != errc::no_such_job)
    return std::unexpected(last.error());
  return last && !last->empty()
         && store::text_at(last->front(), 1) == cancelled_reason;
}

/// A new actor would keep the cancelled one from being restored.
constexpr auto cancelled_actor
  = "an actor is cancelled; restore it with redrive before you resend its mail";

failure outdated_message() {
  return {
    errc::invalid_setting,
    "a timer was replaced or cancelled, or the actor that had a timer, a "
    "continuation or a call of on_failed has ended; discard such a message, "
    "unless you restore its actor"};
}

/// Returns one message to its actor, in the open transaction.
class resend {
public:
  resend(const store::executor& tables, value id, store::stored_aside stored)
    : tables_{tables},
      id_{std::move(id)},
      stored_{std::move(stored)},
      message_{stored_.message.json} {}

  expected<signal_result> run(const std::string& topic) {
    const auto& key = stored_.actor_key;
    again_ = {.job = key ? value{} : id_,
              .name = topic.empty() ? stored_.message.topic : topic,
              .json = stored_.message.json,
              .key = key,
              .is_message = true,
              .message_key = key ? stored_.message.message_key : std::nullopt};
    store::unmark_awaited(again_.json);
    if (again_.name.empty())
      return refuse(errc::invalid_setting,
                    "the topic of a received message is not stored; name it");
    if (message_.name() == store::forgotten_name)
      return refuse(errc::invalid_setting,
                    "the value of this message was not kept; discard it");
    return (ends_with_actor(stored_) ? reopen_entry() : reopen_mail())
      .and_then([this] {
        return stored_.origin == aside_origin::timer ? wake() : send();
      });
  }

private:
  expected<void> reopen_mail() {
    const auto key = again_.key.value_or("");
    if (stored_.origin != aside_origin::unknown) {
      if (stored_.message.reason.starts_with(store::sender_was_told))
        store::mark_told(again_.json);
      const auto is_gone = is_cancelled(tables_, key);
      if (!is_gone)
        return std::unexpected(is_gone.error());
      if (*is_gone)
        return refuse(errc::invalid_setting, cancelled_actor);
      again_.start = store::initial_state;
    }
    if (!again_.message_key)
      return {};
    return store::reopen_request(
      tables_, {.actor_key = key, .request_key = *again_.message_key});
  }

  expected<void> reopen_entry() {
    const auto job = store::lock_mail_owner(tables_, id_);
    const auto may = is_current(tables_, stored_);
    if (!job && job.error().code() != errc::no_such_job)
      return std::unexpected(job.error());
    if (!job || may != true)
      return std::unexpected(may ? outdated_message() : may.error());
    if (stored_.origin == aside_origin::internal) {
      message_.value[store::sender_field] = store::delayed_sender(id_text(id_));
      again_.json = message_.value.dump();
      return {};
    }
    return store::exclude_workers(tables_, *job, now_).and_then([&](bool) {
      return message_closer::run(tables_, *job, [this](message_closer& closer) {
        return add_entry(closer.agenda);
      });
    });
  }

  /// A timer is due again under its name, so the actor can still cancel it.
  expected<void> add_entry(actor_agenda& agenda) try {
    if (stored_.origin == aside_origin::continuation)
      return reopen_call(agenda);
    agenda.add({.due = now_,
                .message = message_.value,
                .name = agenda.unpark(stored_.timer).value_or("")});
    return {};
  } catch (const std::exception& error) {
    return refuse(errc::invalid_setting, error.what());
  }

  /// The call and its promise are open again, and the result comes as a reply.
  /// The promise gets the time that it had left.
  expected<void> reopen_call(actor_agenda& agenda) {
    auto promise = agenda_entry::read(stored_.promise);
    auto& result = message_.value.front();
    const auto call = agenda.add(
      {.what = agenda_entry::kind::call,
       .due = now_ + reply_window,
       .message = {{message_.name(), result.at("message")}},
       .promise = promise ? promise->serial : 0});
    result.erase("message");
    result["call"] = agenda.id_of(call);
    again_.json = nlohmann::json{{store::reply_name, result}}.dump();
    if (!promise)
      return {};
    const auto key = promise->target.request_key;
    promise->due = now_
                   + std::max(promise->due - stored_.message.at.value_or(now_),
                              duration::zero());
    agenda.replace(std::move(*promise));
    return key.empty() ? expected<void>{}
                       : store::delete_failed_reply(
                         tables_, {.actor_key = again_.key.value_or(""),
                                   .request_key = key});
  }

  expected<signal_result> wake() const {
    return store::end_delays(tables_, {&id_, 1}, now_)
      .transform([](std::uint64_t) { return signal_result::delivered; });
  }

  expected<signal_result> send() const {
    store::batched_signal mail{.queue = tables_.of.queue,
                               .signal = &again_,
                               .trace = trace_scope::copy()};
    auto sent = store::send_signals(tables_.database, tables_.sql, {&mail, 1},
                                    now_, /*waits=*/true)
                  .and_then([&mail] { return mail.result; });
    if (sent == signal_result::too_late)
      return refuse(errc::invalid_setting,
                    "job " + id_.view().to_display()
                      + " has finished; the message stays set aside");
    // A worker may have read that repeat with the old reply, and would skip it.
    if (sent == signal_result::duplicate)
      return refuse(errc::busy, "a repeat of this request is unread; send the "
                                "message again once the actor has read that");
    return sent;
  }

  store::executor tables_;
  value id_;
  store::stored_aside stored_;
  store::actor_message message_;
  time_point now_ = host_now();
  job_signal again_;
};

struct resend_plan {
  /// The number and the job of each message, in the order of their failures.
  std::set<std::pair<std::int64_t, std::string>> messages{};
  std::uint64_t kept = 0;
  std::set<std::string> reasons{}; ///< why those are kept
};

/// Why a bulk resend leaves a message alone; empty if it does not.
expected<std::string> why_kept(const store::executor& tables,
                               const store::stored_aside& stored,
                               bool with_told) {
  if (stored.origin == aside_origin::promise)
    return "a handler has run before its promise failed; resend or discard "
           "such a message by its number";
  if (!with_told && stored.message.reason.starts_with(store::sender_was_told))
    return "a sender was told of the failure, and may have repeated or undone "
           "its part; resend such a message by its number, or all with "
           "--with-told";
  if (stored.origin == aside_origin::mail)
    return is_cancelled(tables, stored.actor_key.value_or(""))
      .transform([](bool is_gone) {
        return std::string{is_gone ? cancelled_actor : ""};
      });
  return (ends_with_actor(stored) ? is_current(tables, stored) : true)
    .transform(
      [](bool may) { return may ? "" : outdated_message().message(); });
}

/// The list comes first, so that a message that fails again is not sent twice.
expected<resend_plan>
plan_resend(const store::executor& tables,
            const std::function<bool(const mail_item&)>& selects,
            bool with_told) {
  resend_plan plan;
  expected<std::string> reason;
  const auto add = [&](const store::stored_aside& stored) {
    const auto& message = stored.message;
    if (!selects(message))
      return true;
    reason = why_kept(tables, stored, with_told);
    if (reason == "") {
      plan.messages.emplace(message.number, message.job);
    } else if (reason) {
      ++plan.kept;
      plan.reasons.insert(*reason);
    }
    return reason.has_value();
  };
  return store::scan_aside(tables, add).and_then([&] {
    return reason.transform([&plan](const auto&) { return std::move(plan); });
  });
}

} // namespace

expected<signal_result> admin::resend_message(const subscription& queue,
                                              const value& id,
                                              std::int64_t number,
                                              const std::string& topic) {
  return run(queue, [&](const detail::admin_call& call) {
    auto sent = change_mail(call, id, [&](const value& job) {
      return take_back(call.tables(), job, number)
        .and_then([&](store::stored_aside stored) {
          return resend{call.tables(), job, std::move(stored)}.run(topic);
        });
    });
    if (sent)
      call.wake(queue);
    return sent;
  });
}

expected<change_result> admin::resend_messages(const subscription& queue,
                                               const std::string& error,
                                               const change_options& options) {
  if (error.empty())
    return refuse(errc::invalid_setting,
                  "the error text is empty; name a part of the reason");
  return resend_if(queue, std::bind_back(store::has_reason, error), options);
}

expected<change_result> admin::resend_group(const subscription& queue,
                                            const message_failure& group,
                                            const change_options& options) {
  return resend_if(queue, failure_filter{.group = &group}, options);
}

/// A message that cannot be sent holds back the later ones of its actor.
expected<change_result>
admin::resend_if(const subscription& queue,
                 const std::function<bool(const mail_item&)>& selects,
                 const change_options& options) {
  auto plan = run(queue, [&](const detail::admin_call& call) {
    // Each try gets a new copy, because a filter may count what it has seen.
    return plan_resend(call.tables(), auto{selects}, options.with_told);
  });
  if (!plan)
    return std::unexpected(plan.error());
  change_result result{.kept = plan->kept};
  for (const auto& reason : plan->reasons)
    result.why = {errc::conflict,
                  result.why ? result.why->message() + ". Also, " + reason
                             : reason};
  std::set<std::string> held_back;
  for (const auto& [number, job] : plan->messages) {
    const auto sent = options.dry_run || held_back.contains(job)
                        ? signal_result::stored
                        : resend_message(queue, job, number);
    if (sent) {
      ++(held_back.contains(job) ? result.kept : result.rows);
    } else {
      const value id{job};
      const auto left = run(queue, [&](const detail::admin_call& call) {
        return store::leave_row(call.tables(), id, sent.error(), result);
      });
      if (!left)
        return std::unexpected(left.error());
      held_back.insert(job);
    }
    if (options.progress && !options.progress(result.rows))
      break;
  }
  return result;
}

} // namespace inbox
