#pragma once

// Accounts are typed durable actors, and begin with 0 cents. Each change adds
// an entry to the queue "entries", which no process serves.

#include <filesystem>
#include <iostream>
#include <random>
#include <thread>

#include "inbox/actors/service.hpp"
#include "inbox/durable.hpp"

#include "history.hpp"

namespace workload {

struct credit {
  static constexpr std::string_view message_name = "credit";
  std::string name;
  int cents = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(credit, name, cents)
};

struct transfer {
  static constexpr std::string_view message_name = "transfer";
  std::string name;
  std::string from;
  std::string to;
  int cents = 0;
  bool loses_lease = false;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(transfer, name, from, to, cents, loses_lease)
};

struct account {
  std::int64_t cents = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(account, cents)

  /// @returns the entry. Its time makes it differ from that of any other run.
  std::string on(const credit& change, inbox::effects& effects) {
    cents += change.cents;
    auto entry = change.name + " " + effects.key() + " "
                 + std::to_string(change.cents) + " "
                 + std::to_string(monotonic_seconds());
    effects.enqueue(text_queue{"entries"}, entry);
    return entry;
  }

  std::string on(const transfer& order, inbox::effects& effects);
};

inline const inbox::durable<account, credit, transfer> accounts{"accounts"};
/// Their keys begin with "w". They have no second version, so that every
/// process can run each of them.
inline const inbox::durable<account, credit, transfer> wallets{"wallets"};

struct award {
  static constexpr std::string_view message_name = "award";
  std::string name;
  bool fails = false; ///< until the operator has made the award's mark
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(award, name, fails)
};

/// The second version of an account.
struct account_with_points : account {
  std::int64_t points = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE_WITH_DEFAULT(account_with_points, cents,
                                              points)

  using account::on;
  std::int64_t on(const award& given) {
    if (given.fails && !std::filesystem::exists("marks/" + given.name))
      throw std::runtime_error{"an outage"};
    return ++points;
  }
};

inline const inbox::durable<account_with_points, credit, transfer, award>
  accounts_with_points{"accounts", {.version = 2}};

/// Ends the lease of the running account, once for each transfer. The service
/// does not learn of it, so only the database can refuse the account's write.
/// @returns whether the lease is certainly lost.
inline bool lose_lease(const transfer& order, const inbox::context& job) {
  if (!std::filesystem::create_directories("marks/" + order.name))
    return false;
  const auto released = make_admin().release(job.job().of(),
                                             {job.job().shared_id()});
  return released && released->rows == 1;
}

inline bool is_direct(const inbox::context& job) {
  return job.job().direct() != nullptr;
}

/// A run that has lost its lease creates money, which must never commit.
inline std::string account::on(const transfer& order, inbox::effects& effects) {
  if (order.loses_lease
      && (is_direct(effects.job()) || !order.name.starts_with("teller-"))
      && lose_lease(order, effects.job()))
    record("stale_write",
           {{"entry", on(credit{.name = "stale", .cents = 1000000}, effects)},
            {"is_direct", is_direct(effects.job())}});
  effects.send(order.to.starts_with('w') ? wallets : accounts, order.to,
               credit{.name = order.name, .cents = order.cents});
  return on(credit{.name = order.name, .cents = -order.cents}, effects);
}

/// A request that is never answered keeps the producer from ending in time.
inline void ask_until_answered(inbox::admin& admin, const transfer& order) {
  while (true) {
    const auto reply = accounts.ask(admin, order.from, order, 2s, order.name);
    if (reply)
      return record("reply", {{"name", order.name}, {"entry", *reply}});
    std::cerr << order.name + ": " + reply.error().to_string() + "\n";
    spend(200ms);
  }
}

/// Orders transfers in a serving process, whose requests can skip the mailbox.
/// Every other one is from a wallet that no other process asks. It repeats
/// none.
inline void run_teller(const std::stop_token& stop, inbox::service& service) {
  std::mt19937 random{
    static_cast<std::uint32_t>(std::stoul(variable("FAULT_SEED")))};
  const auto wallet_key = [&random](bool is_own) {
    return "w"
           + (is_own ? "own" + std::to_string(getpid())
                     : std::to_string(random() % 3));
  };
  for (int number = 0;
       !stop.stop_requested() && !std::filesystem::exists("enough"); ++number) {
    const transfer order{.name = "teller-" + std::to_string(getpid()) + "-"
                                 + std::to_string(number),
                         .from = wallet_key(number % 2 == 1),
                         .to = wallet_key(false),
                         .cents = 1 + number,
                         .loses_lease = number % 4 == 3};
    record("transfer", order);
    const auto key = number % 3 == 0 ? std::optional{order.name} : std::nullopt;
    if (const auto reply = wallets.ask(service, order.from, order, 1s, key))
      record("reply", {{"name", order.name}, {"entry", *reply}});
    spend(250ms);
  }
}

/// Orders transfers until the file "enough" exists. After each, it repeats one
/// of the last ten.
inline void produce_transfers() {
  std::mt19937 random{
    static_cast<std::uint32_t>(std::stoul(variable("FAULT_SEED")))};
  auto admin = make_admin();
  std::vector<transfer> orders;
  for (int number = 0; !std::filesystem::exists("enough"); ++number) {
    orders.push_back({.name = "transfer-" + std::to_string(monotonic_seconds())
                              + variable("FAULT_PROCESS").back(),
                      .from = std::to_string(random() % 5),
                      .to = std::to_string(random() % 5),
                      .cents = 1 + number,
                      .loses_lease = number % 4 == 0});
    record("transfer", orders.back());
    ask_until_answered(admin, orders.back());
    ask_until_answered(admin, orders[random() % orders.size()]);
    if (orders.size() == 10)
      orders.erase(orders.begin());
    spend(100ms);
  }
}

} // namespace workload
