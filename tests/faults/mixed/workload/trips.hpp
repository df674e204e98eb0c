#pragma once

// A trip is a durable actor that uses every effect once, and logs each in the
// table trip_log. All trips send their bills to one actor, which erases itself
// after each.

#include "inbox/durable.hpp"

#include "history.hpp"

namespace workload {

struct begin_trip {
  static constexpr std::string_view message_name = "begin";
};

struct bill {
  static constexpr std::string_view message_name = "bill";
  std::string trip;
  std::string item;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(bill, trip, item)
};

struct trip_tick {
  static constexpr std::string_view message_name = "tick";
  std::string item;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(trip_tick, item)
};

struct trip_result {
  static constexpr std::string_view message_name = "result";
  using result_type = std::string;
};

inline void log_trip(inbox::effects& effects, const std::string& trip,
                     const std::string& event) {
  effects.execute("INSERT INTO trip_log VALUES (?, ?)", {trip, event});
}

struct cashier {
  int bills = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(cashier, bills)

  std::string on(const bill& sent, inbox::effects& effects) {
    log_trip(effects, sent.trip, "billed-" + sent.item);
    effects.erase();
    return sent.item + "-" + std::to_string(++bills);
  }
};

inline const inbox::durable<cashier, bill> cashiers{"cashiers"};

struct trip {
  using internal_messages = inbox::message_list<trip_tick, trip_result>;

  int ticks = 0;
  inbox::reply_promise<std::string> caller;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(trip, ticks, caller)

  inbox::reply_promise<std::string> on(begin_trip /*request*/,
                                       inbox::effects& effects) {
    effects.ask(cashiers, "only", bill{.trip = effects.key(), .item = "fee"},
                1h, trip_result{});
    effects.set_timer("meter", 1h, trip_tick{"replaced"});
    return caller = effects.make_promise<std::string>();
  }

  void on(trip_result /*then*/, const inbox::expected<std::string>& result,
          inbox::effects& effects) const {
    log_trip(effects, effects.key(), result.value_or("error"));
    if (result == "fee-1")
      return effects.ask(text_queue{"quotes"}, effects.key(), 1h,
                         trip_result{});
    effects.reply(caller, effects.key());
    effects.repeat_timer("meter", 200ms, trip_tick{"tick"});
  }

  void on(const trip_tick& due, inbox::effects& effects) {
    const auto item = due.item + std::to_string(++ticks);
    log_trip(effects, effects.key(), item);
    effects.send(cashiers, "only", bill{.trip = effects.key(), .item = item});
    if (ticks == 3)
      effects.erase();
  }
};

inline inbox::workflow<std::string> quote(std::string key, inbox::steps& s) {
  const bill request{.trip = key, .item = "quote"};
  const auto reply = co_await s.ask("bill", cashiers, "only", request, 1h);
  co_return reply.value_or("error");
}

inline void serve_trips(inbox::service& service,
                        const inbox::subscription_settings& settings) {
  service.serve(inbox::durable<trip, begin_trip>{"trips"}, settings);
  service.serve(cashiers, settings);
  service.serve(text_queue{"quotes"}, quote, settings);
}

} // namespace workload
