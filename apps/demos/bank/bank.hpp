#pragma once

// Bank accounts as durable actors.

// [messages]
#include "inbox/durable.hpp"

struct deposit {
  static constexpr std::string_view message_name = "deposit";
  std::int64_t cents = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(deposit, cents)
};

struct transfer {
  static constexpr std::string_view message_name = "transfer";
  std::string to;
  std::int64_t cents = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(transfer, to, cents)
};

struct balance {
  std::int64_t cents = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(balance, cents)
};
// [messages]

// [account]
struct account {
  std::int64_t cents = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE_WITH_DEFAULT(account, cents)

  balance on(deposit request) { return {cents += request.cents}; }
  inbox::expected<balance> on(transfer request, inbox::effects& effects);
};

inline const inbox::durable<account, deposit, transfer> accounts{"accounts"};

// The new balance, the reply and the deposit for the other account commit together.
inline inbox::expected<balance> account::on(transfer request, inbox::effects& effects) {
  if (request.cents > cents)
    return inbox::refuse(inbox::errc::constraint, "insufficient funds");
  effects.send(accounts, request.to, deposit{request.cents});
  return balance{cents -= request.cents};
}
// [account]
