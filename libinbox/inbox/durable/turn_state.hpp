#pragma once

#include "inbox/durable/actor_type.hpp"

namespace inbox {

/// A typed actor's state during one turn. It calls the handlers, and knows
/// whether they have changed the state as this code writes it.
class turn_state {
public:
  /// A handler's result, which has not changed the state yet.
  struct change {
    expected<std::string> reply;       ///< as JSON, or the refusal
    std::optional<std::string> text{}; ///< nothing if the state is the same
    nlohmann::json parsed{};           ///< of `text`
    std::shared_ptr<void> decoded{};   ///< from `parsed`
  };

  /// Throws if the type cannot read the state. @param type outlives this.
  turn_state(const detail::actor_type& type, std::string_view stored);

  /// Throws what the handler throws, `detail::undecodable_message`, and an
  /// error if the new state could not be read again.
  [[nodiscard]] change call(const detail::named_handler& handler,
                            const nlohmann::json& body, effects& out);
  void apply(change next);

  /// What to store; nothing if the state is unchanged.
  [[nodiscard]] std::optional<std::string> take_text() {
    return std::move(text_);
  }
  /// A stored field that this code does not know, and that the new text lacks,
  /// as a JSON pointer. Empty if there is none.
  [[nodiscard]] std::string find_dropped_field() const;

private:
  const detail::actor_type& type_;
  nlohmann::json stored_;
  nlohmann::json known_;            ///< `stored_`, as this code writes it
  nlohmann::json changed_;          ///< of `text_`
  std::optional<std::string> text_; ///< set while the state differs
  /// The current state, until a handler gets it. Each handler gets one that was
  /// just decoded, and so sees nothing that is not stored.
  std::shared_ptr<void> decoded_;
};

} // namespace inbox
