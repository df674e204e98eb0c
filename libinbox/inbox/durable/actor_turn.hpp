#pragma once

#include "inbox/durable/stored_actor.hpp"
#include "inbox/durable/turn_state.hpp"
#include "inbox/store/actor_messages.hpp"
#include "inbox/workflow/mail_write.hpp"

namespace inbox {

/// Why this process leaves an actor to one with other code.
struct code_wait {
  std::string reason;
  std::optional<time_point> until{}; ///< nothing if the wait has no bound
  /// False if other code with the same fingerprint may be able to go on.
  bool follows_fingerprint = true;
};

/// What one turn commits, and why it has ended early.
struct turn_result {
  std::optional<std::string> state{}; ///< nothing if it is unchanged
  std::string dropped_field{};        ///< see `turn_state`
  mail_write mail{};
  mail_progress progress{};
  bool has_more = false; ///< Messages are left.
  /// The next message has failed, and is tried again.
  std::optional<failure> error{};
  std::optional<code_wait> wait{}; ///< for the next message
};

/// One turn of a typed actor: a state and messages go in, and a state, replies,
/// effects and failures come out. It runs the user's handlers, and does no I/O.
class actor_turn {
public:
  /// The type and the job outlive this.
  actor_turn(const detail::actor_type& type, const context& job,
             stored_actor actor);

  /// The actor before the turn.
  [[nodiscard]] const stored_actor& actor() const noexcept { return actor_; }
  /// Why this code must leave the actor alone; nothing if it can run.
  [[nodiscard]] const std::optional<failure>& obstacle() const noexcept {
    return obstacle_;
  }

  /// Handles messages in order, while `may_go_on`. Called once.
  /// @pre there is no obstacle.
  turn_result run(time_point now, const std::function<bool()>& may_go_on);

private:
  /// A message, while it is handled.
  struct incoming : store::actor_message {
    explicit incoming(const store::stored_message& row)
      : actor_message{row.json}, stored{row} {}

    const store::stored_message& stored;
  };

  /// How a message has ended without success.
  enum class ending : std::uint8_t { refused, failed, failed_quietly };

  // Each returns whether the message has left the mailbox.
  bool take(const incoming& message);
  bool call(const incoming& message, const detail::named_handler& handler);
  bool on_exception(const incoming& message);
  bool wait_for_code(const incoming& message, const std::string& reason,
                     duration longest);
  bool repeat(const incoming& message, const store::stored_reply& earlier);
  bool fail(const incoming& message, const failure& why, ending how);

  bool tell_sender(const incoming& message, const failure& why,
                   bool was_refused);
  void add_effects(outcome added);
  void reply(const incoming& message, expected<std::string> json);
  void set_aside(const incoming& message, std::string reason, bool keeps_key);

  const detail::actor_type& type_;
  const context& job_;
  stored_actor actor_;
  std::string unique_key_;
  std::optional<turn_state> state_;
  std::optional<failure> obstacle_;
  time_point now_{};
  turn_result result_;
  std::size_t output_bytes_ = 0;
};

} // namespace inbox
