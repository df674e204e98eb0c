#pragma once

#include "inbox/durable/message_output.hpp"
#include "inbox/durable/message_scope.hpp"
#include "inbox/durable/turn_state.hpp"

namespace inbox {

/// What one turn commits, and why it has ended early.
struct turn_result {
  std::optional<std::string> state{};  ///< nothing if it is unchanged
  std::optional<std::string> agenda{}; ///< nothing if it is unchanged
  std::string dropped_field{};         ///< see `turn_state`
  mail_write mail{};
  /// What it has handled, as `turn_order::item::ordinal` names it.
  std::vector<std::int64_t> handled{};
  std::vector<ended_message> ended{}; ///< for the metrics
  std::vector<agenda_entry> failed_ticks{};
  actor_agenda::entry failing_timer{}; ///< any whose last tick has failed
  mail_progress progress{};
  bool has_more = false; ///< Messages are left.
  bool erases = false;
  std::optional<time_point> next_due{}; ///< of the agenda
  /// The next message has failed, and is tried again.
  std::optional<failure> error{};
  std::optional<code_wait> wait{};
};

/// The next message, if the turn of a process that died may have had it.
struct crash_suspect {
  std::int64_t number = 0; ///< as `turn_order::item::ordinal`
  std::string name{};
  bool is_first = false; ///< No message has run since the crash.
};

/// One turn of a typed actor: a state and messages go in, and a state, replies,
/// effects and failures come out. It runs the user's handlers, and does no I/O.
class actor_turn {
public:
  /// The type and the job outlive this.
  actor_turn(const detail::actor_type& type, const context& job,
             stored_actor actor, time_point now);
  actor_turn(const actor_turn&) = delete;
  actor_turn& operator=(const actor_turn&) = delete;

  /// The actor before the turn.
  [[nodiscard]] const stored_actor& actor() const noexcept { return actor_; }
  /// Why this code must leave the actor alone; nothing if it can run.
  [[nodiscard]] const std::optional<failure>& obstacle() const noexcept {
    return obstacle_;
  }
  /// Whether a message is unread, or an entry of the agenda is due.
  [[nodiscard]] bool has_work() const;
  /// Whether the previous turn has failed, other than by an operator.
  [[nodiscard]] bool is_retry() const;
  [[nodiscard]] std::optional<crash_suspect> suspect() const;

  /// Handles messages in order, while `may_go_on`. Called once.
  /// @pre there is no obstacle.
  turn_result run(const message_scope& scope,
                  const std::function<bool()>& may_go_on);

private:
  /// A message, while it is handled.
  struct incoming : open_message {
    incoming(const turn_order::item& item, const actor_agenda& agenda);

    const store::stored_message* stored; ///< null if it is not in the mailbox
  };

  void note_handled(const turn_order::item& item, bool keeps_key);
  void note_failure(message_outcome outcome, const failure& why);
  void conclude();

  // Each returns whether the message has been dealt with.
  bool take_in(const message_scope& scope, const incoming& message);
  bool take(const incoming& message, const std::string& name,
            const detail::named_handler* handler);
  bool call(const incoming& message, const detail::named_handler& handler);
  bool on_exception(const incoming& message);
  bool wait_for_code(const incoming& message, const std::string& reason,
                     duration longest);
  bool repeat(const incoming& message, const store::stored_reply& earlier);
  bool fail(const open_message& message, const failure& why,
            end_cause cause = end_cause::failure);
  bool postpone(const agenda_entry& timer, const failure& why, duration least);

  [[nodiscard]] bool has_crashed() const;
  [[nodiscard]] bool is_obsolete(const incoming& message) const;
  [[nodiscard]] message_output begin_output() const;
  void add_output(message_output output);
  bool end(const open_message& message, const failure& why, end_cause cause,
           bool may_notify);

  const detail::actor_type& type_;
  const context& job_;
  stored_actor actor_;
  time_point now_;
  turn_order order_;
  actor_agenda agenda_;
  std::string unique_key_;
  std::optional<turn_state> state_;
  std::optional<failure> obstacle_;
  turn_result result_;
  std::size_t output_bytes_ = 0;
  bool has_promised_ = false; ///< the reply to the current message
  /// Of the current message; nothing if it has not been tried.
  std::optional<message_outcome> outcome_;
  expected<void> verdict_; ///< for its span
};

} // namespace inbox
