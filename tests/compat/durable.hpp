// The saga and the durable actor whose records are in the dumps, from c38fb624
// on. Each step prints a line when it runs.
#pragma once

#include <iostream>
#include <string>

#include "inbox/inbox.hpp"
#include "inbox/workflow.hpp"

namespace restarting {

using namespace std::chrono_literals;

/// Nothing serves this queue.
inline const inbox::job_queue<std::string> couriers{"couriers"};

inline inbox::step_policy daily_tries(std::uint32_t count) {
  return {.max_attempts = count, .wait = {.first = 24h, .cap = 24h}};
}

inline inbox::workflow<std::string> pay(std::string order, inbox::steps& s) {
  const auto policy = daily_tries(order == "retrying" ? 2 : 1);
  const auto decline = [&]() -> inbox::expected<int> {
    std::cout << "pay " + order + "\n";
    return inbox::refuse(inbox::errc::no_receiver, "Zoë's card");
  };
  const auto paid = co_await s.attempt("pay", policy, decline);
  if (paid)
    co_return "paid";
  co_return std::string{to_string(paid.error().code())} + ": "
    + paid.error().message();
}

inline inbox::workflow<std::string> decide(inbox::steps& s) {
  try {
    const auto first = co_await s.any("decision", "yes", "no");
    co_return first.name + " from " + first.value.get<std::string>();
  } catch (const inbox::workflow_cancelled&) {
    co_return "cancelled";
  }
}

/// The payload says where the saga waits.
inline inbox::workflow<std::string> saga(std::string order, inbox::steps& s) {
  co_await s.handle_cancel();
  co_await s.step("reserve", [&] { std::cout << "reserve " + order + "\n"; });
  std::string result;
  if (order == "declined" || order == "retrying") {
    result = co_await pay(order, s);
  } else if (order == "impatient") {
    const auto child = co_await s.child("courier", couriers, order, 1ms);
    result = child ? "delivered" : to_string(child.error().code());
  } else {
    result = co_await decide(s);
  }
  if (order == "declined" || order == "raced" || order == "impatient")
    co_await s.sleep("cool off", 24h);
  co_await s.step("release", [&] { std::cout << "release " + order + "\n"; });
  co_return result;
}

/// Collects items until "end". The item "rare" holds it up for a day.
inline inbox::workflow<std::string> cart(std::string items, inbox::steps& s) {
  const auto item = co_await s.receive<std::string>("next", "items");
  if (item == "rare") {
    const auto policy = daily_tries(2);
    const auto order = [&]() -> inbox::expected<int> {
      std::cout << "order " + s.idempotency_key() + "\n";
      return inbox::refuse(inbox::errc::busy, s.idempotency_key());
    };
    [[maybe_unused]] const auto ordered = co_await s.attempt("order", policy,
                                                             order);
  }
  if (item != "end") {
    items += ", " + item;
    co_await s.restart(items);
  }
  co_return items;
}

} // namespace restarting
