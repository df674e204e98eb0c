#pragma once

#include "inbox/commit/durable/actor_agenda.hpp"
#include "inbox/commit/durable/actor_mail.hpp"
#include "inbox/commit/durable/mail_write.hpp"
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

  /// Stores the reply under its request key, and sends it to a sender that
  /// waits for it.
  /// @param was_refused an error is the handler's answer, and not a failure.
  /// @returns whether it is sent.
  bool answer(const reply_target& target, const expected<std::string>& reply,
              bool was_refused = true);
  /// Answers an open promise. @returns whether anybody reads the reply.
  bool keep_promise(std::string_view id, const expected<std::string>& reply,
                    bool was_refused = true);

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

/// The mail that tells the sender of a message how it has ended: a reply for
/// one that has asked, and a call of `on_failed` after an error for one that
/// has sent. Throws if the sender's address is not valid, or a notice is too
/// large.
/// @param receiver of the message, with the id of the job that adds the mail.
std::optional<follow_up_job> mail_for_sender(const reply_target& target,
                                             const mail_address& receiver,
                                             const expected<std::string>& reply,
                                             bool was_refused);

} // namespace inbox
