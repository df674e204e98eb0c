#pragma once

// Charging sessions of electric cars. A session asks the driver's wallet for a fee, meters the
// time, keeps a table of its ticks, and ends with an invoice.

#include "inbox/durable.hpp"

using namespace std::chrono_literals;

struct debit {
  static constexpr std::string_view message_name = "debit";
  std::int64_t cents = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(debit, cents)
};

struct wallet {
  static constexpr std::int64_t credit_limit = 1'000'000;
  std::int64_t spent = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(wallet, spent)

  inbox::expected<std::int64_t> on(debit request) {
    if (spent + request.cents > credit_limit)
      return inbox::refuse(inbox::errc::constraint, "no credit");
    return spent += request.cents;
  }
};

inline const inbox::durable<wallet, debit> wallets{"wallets"};
inline const inbox::job_queue<std::int64_t> invoices{"invoices"};

struct plug_in {
  static constexpr std::string_view message_name = "plug_in";
  std::string driver;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(plug_in, driver)
};

struct unplug {
  static constexpr std::string_view message_name = "unplug";
};

// [query]
struct ticks_so_far {
  static constexpr std::string_view message_name = "ticks_so_far";
  static constexpr bool is_query = true;
};
// [query]

struct tick {
  static constexpr std::string_view message_name = "tick";
};

// [continuation]
struct paid {
  static constexpr std::string_view message_name = "paid";
  using result_type = std::int64_t; // the wallet's reply
  inbox::reply_promise<> caller;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(paid, caller)
};
// [continuation]

struct invoiced {
  static constexpr std::string_view message_name = "invoiced";
  using result_type = std::string; // the job's result
  inbox::reply_promise<std::string> caller;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(invoiced, caller)
};

// [tariff]
struct tariff {
  std::int64_t fee = 100;
  std::int64_t cents_a_tick = 1;
  inbox::duration period = 1min;
};
// [tariff]

// [session]
struct session {
  using internal_messages = inbox::message_list<tick, paid, invoiced>;
  using dependencies_type = tariff;

  std::string driver;
  std::int64_t ticks = 0;
  std::int64_t cents = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE_WITH_DEFAULT(session, driver, ticks, cents)
  // [session]

  // [ask]
  inbox::expected<inbox::reply_promise<>> on(plug_in request, inbox::effects& effects, const tariff& prices) {
    if (!driver.empty())
      return inbox::refuse(inbox::errc::constraint, "in use");
    driver = request.driver;
    auto caller = effects.make_promise();
    effects.ask(wallets, driver, debit{prices.fee}, 1min, paid{caller});
    return caller;
  }

  void on(paid then, inbox::expected<std::int64_t> result, inbox::effects& effects, const tariff& prices) {
    if (!result) {
      effects.reply(then.caller, std::unexpected(result.error()));
      return effects.erase();
    }
    effects.repeat_timer("meter", prices.period, tick{});
    effects.reply(then.caller);
  }
  // [ask]

  // [meter]
  void on(tick, inbox::effects& effects, const tariff& prices) {
    cents += prices.cents_a_tick;
    effects.send(wallets, driver, debit{prices.cents_a_tick});
    effects.execute("INSERT INTO ticks (session, number, cents) VALUES (?, ?, ?)",
                    {effects.key(), ++ticks, prices.cents_a_tick});
  }
  // [meter]

  // [unplug]
  inbox::reply_promise<std::string> on(unplug, inbox::effects& effects) {
    effects.cancel_timer("meter");
    auto caller = effects.make_promise<std::string>();
    effects.ask(invoices, cents, 10min, invoiced{caller});
    return caller;
  }

  void on(invoiced then, inbox::expected<std::string> invoice, inbox::effects& effects) {
    effects.reply(then.caller, invoice);
    if (invoice)
      effects.erase();
  }
  // [unplug]

  // [answer]
  [[nodiscard]] std::int64_t on(ticks_so_far) const { return ticks; }
  // [answer]
};

using session_actors = inbox::durable<session, plug_in, unplug, ticks_so_far>;
inline const session_actors sessions{"sessions"};

// [workflow]
inline inbox::workflow<std::string> tow_away(std::string key, inbox::steps& s) {
  const inbox::expected<std::string> invoice = co_await s.ask("unplug", sessions, key, unplug{}, 1h);
  co_return invoice ? *invoice : "no invoice: " + invoice.error().message();
}
// [workflow]

inline const inbox::job_queue<std::string> towings{"towings"};
