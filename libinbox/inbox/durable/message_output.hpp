#pragma once

#include "inbox/commit/durable/mail_write.hpp"
#include "inbox/commit/durable/message_end.hpp"
#include "inbox/durable/actor_type.hpp"

namespace inbox {

/// What one message of a typed actor adds to its turn: it turns effects and
/// replies into writes and agenda entries. Any function may throw, and the turn
/// then discards all of it. No I/O.
class message_output {
public:
  /// The type and the job outlive this.
  message_output(const detail::actor_type& type, const context& job,
                 actor_agenda before, time_point now)
    : agenda{std::move(before)}, type_{type}, job_{job}, now_{now} {}

  /// @param promised_to set if the handler has returned its promise.
  /// @param promise that fails with the continuations of new calls; may be 0.
  void add(std::vector<detail::pending_effect> effects,
           std::optional<reply_target> promised_to, std::int64_t promise);

  /// Adds what `end_message` decides. @returns whether it is set aside.
  bool end(const open_message& message, const expected<std::string>& outcome,
           end_cause cause = end_cause::answer, bool may_notify = true);

  /// Sends a `failed_message` for an erased actor of this key back to that
  /// actor's id, where `end_late_mail` ends it.
  void return_notice(const store::actor_message& message);

  /// Passes the follow-ups through the publish layers, and adds everything.
  /// @returns its size in bytes.
  std::size_t move_to(mail_output& turn);

  actor_agenda agenda;
  bool erases = false;

private:
  void add_one(detail::pending_effect& next);
  void send(detail::pending_effect& mail, nlohmann::json sender);
  void send_later(detail::pending_effect& mail);
  void ask_job(const detail::pending_effect& request);
  void set_timer(detail::pending_effect& timer);
  mail_address open_call(const detail::pending_effect& request);
  void check_is_handled(const agenda_entry& entry) const;

  const detail::actor_type& type_;
  const context& job_;
  time_point now_;
  std::int64_t promise_ = 0;
  outcome follow_ups_ = ack();
  mail_output output_;
  std::size_t bytes_ = 0;
};

} // namespace inbox
