#pragma once

// The next version of the accounts, with a new field and a new message.

#include "bank.hpp"

// [points]
struct earn {
  static constexpr std::string_view message_name = "earn";
  std::int64_t points = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(earn, points)
};

struct account_v2 : account {
  std::int64_t points = 0; // stored accounts get this default
  NLOHMANN_DEFINE_TYPE_INTRUSIVE_WITH_DEFAULT(account_v2, cents, points)

  using account::on;
  std::int64_t on(earn request) { return points += request.points; }
};

inline const inbox::durable<account_v2, deposit, transfer, earn> accounts_v2{
  "accounts", {.version = 2}};
// [points]
