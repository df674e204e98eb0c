// The typed actors whose states, mail, timers and replies are in the dumps,
// from 0ae25de7 on.
#pragma once

#include <cstdlib>
#include <stdexcept>
#include <string>

#include "inbox/durable.hpp"

namespace typed {

inline bool is_recording() {
  return secure_getenv("RECORDING") != nullptr;
}

struct add {
  static constexpr std::string_view message_name = "add";
  std::string item;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(add, item)
};

struct remind {
  static constexpr std::string_view message_name = "remind";
  int days = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(remind, days)
};

/// Sends the item to the vault with the same key.
struct stow {
  static constexpr std::string_view message_name = "stow";
  std::string item;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(stow, item)
};

/// Its state lists what it has received, in order.
struct wallet {
  std::string items;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(wallet, items)

  inbox::expected<std::string> on(const add& message) {
    if (message.item == "forged")
      return inbox::refuse(inbox::errc::constraint, "Zoë refuses it");
    if (message.item == "fragile" && is_recording())
      throw std::runtime_error{"it broke"};
    return items += "+" + message.item;
  }

  void on(remind message, inbox::effects& effects) const {
    effects.send_later(std::chrono::days{message.days},
                       add{"timer " + std::to_string(message.days)});
  }

  void on(const stow& message, inbox::effects& effects) const;

  void on_failed(const inbox::failed_message& failed, inbox::effects&) {
    items += "+returned " + failed.as<add>().value().item;
  }
};

using wallet_actors = inbox::durable<wallet, add, remind, stow>;
inline const wallet_actors wallets{"wallets", {.max_attempts = 1}};
/// Nothing serves these while a dump is recorded.
inline const wallet_actors vaults{"vaults"};

inline void wallet::on(const stow& message, inbox::effects& effects) const {
  effects.send(vaults, effects.key(), add{message.item});
}

} // namespace typed
