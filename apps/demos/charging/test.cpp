// Tests a session's handlers without a database or a service.

#include <iostream>

#include "charging.hpp"

namespace {

// [test]
bool a_tick_debits_the_wallet() {
  session car{.driver = "ada"};
  inbox::effects effects{"car-1"};
  car.on(tick{}, effects, tariff{.cents_a_tick = 5});

  const std::vector<inbox::effect> done = effects.list();
  const auto sent = done.at(0).as<debit>();
  return done.at(0).key == "ada" && sent && sent->cents == 5
         && done.at(1).what == inbox::effect::kind::execute;
}
// [test]

bool a_refused_fee_ends_the_session() {
  session car;
  inbox::effects first{"car-1"};
  if (!car.on(plug_in{"ada"}, first, tariff{}))
    return false;
  const auto then = first.list().back().continuation<paid>();
  if (!then)
    return false;
  inbox::effects second{"car-1"};
  car.on(*then, inbox::refuse(inbox::errc::constraint, "no credit"), second, tariff{});
  const auto done = second.list();
  return done.at(0).error && done.at(1).what == inbox::effect::kind::erase;
}

} // namespace

// [outcome]
inbox::outcome fine_driver(const std::string& driver) {
  return inbox::ack().then(wallets, driver, debit{5000});
}
// [outcome]

int main() {
  const bool passed = a_tick_debits_the_wallet() && a_refused_fee_ends_the_session()
                      && fine_driver("ada").has_follow_ups();
  std::cout << (passed ? "passed\n" : "failed\n");
  return passed ? 0 : 1;
}
