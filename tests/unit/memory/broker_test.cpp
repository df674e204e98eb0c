#define CAF_SUITE memory_broker
#include "inbox/test/unit.hpp"

#include <atomic>

#include "inbox/actors/service.hpp"
#include "inbox/json.hpp"
#include "inbox/memory/broker.hpp"
#include "inbox/memory/session.hpp"
#include "inbox/test/calls.hpp"
#include "inbox/test/eventually.hpp"

namespace shop {

struct order {
  int number = 0;
};
struct bill {
  int of = 0;
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(order, number)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(bill, of)

consteval std::string_view inbox_message(std::type_identity<order>) {
  return "orders";
}
consteval std::string_view inbox_message(std::type_identity<bill>) {
  return "bills";
}

} // namespace shop

using namespace inbox;
using test::eventually;
using test::refusal;
using test::unbox;

namespace {

/// Polls once an hour, so that only a message's own wake is seen.
const subscription_settings hourly{.poll_interval = 1h};

} // namespace

CAF_TEST(a message goes to every service that serves its name by then) {
  const memory::broker bus;
  unbox(bus.as_publisher()(shop::order{1}));
  std::atomic<int> first{0};
  std::atomic<int> second{0};
  service one{bus};
  service two{bus};
  one.serve(
    "orders", [&first](const shop::order& o) { first += o.number; }, hourly);
  two.serve("orders",
            [&second](batch<shop::order>& all) {
              for (const auto& o : all)
                second += o.value().number;
            },
            {.batch = 10, .poll_interval = 1h});
  unbox(one.start());
  unbox(bus.as_publisher()(shop::order{20}));
  CAF_CHECK(eventually([&] { return first == 20; }));
  unbox(two.start());
  unbox(one.publish(shop::order{300}));
  CAF_CHECK(eventually([&] { return first == 320 && second == 300; }));
  unbox(two.stop());
  unbox(one.publish(shop::order{4000}));
  CAF_CHECK(eventually([&] { return first == 4320; }));
  CAF_CHECK_EQUAL(second.load(), 300);
}

CAF_TEST(the answer of a handler is a message as well) {
  const memory::broker bus;
  std::atomic<int> billed{0};
  service shop{bus};
  shop.serve(
    "orders", [](const shop::order& o) { return shop::bill{o.number}; },
    hourly);
  shop.serve(
    "bills", [&billed](const shop::bill& b) { billed = b.of; }, hourly);
  unbox(shop.start());
  unbox(shop.publish(shop::order{7}, encoding::cbor));
  CAF_CHECK(eventually([&] { return billed == 7; }));
}

CAF_TEST(a message comes back as its handler says and has a last attempt) {
  const memory::broker bus;
  std::atomic<std::uint64_t> attempts{0};
  std::atomic<int> dead{0};
  service shop{bus};
  subscription_settings how{.poll_interval = 1h};
  how.max_attempts = 3;
  how.dead_letter = "orders.dead";
  shop.serve(
    "orders",
    [&attempts](const shop::order&, context& about) {
      attempts = attempts * 10 + about.attempt();
      return about.attempt() == 1 ? retry() : retry_after(5ms);
    },
    how);
  shop.serve(
    "orders.dead", [&dead](const shop::order& o) { dead = o.number; }, hourly);
  unbox(shop.start());
  unbox(shop.publish(shop::order{5}));
  CAF_CHECK(eventually([&] { return dead == 5; }));
  CAF_CHECK_EQUAL(attempts.load(), 123u);
}

CAF_TEST(a dead letter that cannot be sent returns to a queue that is full) {
  const auto queue = unbox(memory::dialect{"memory"}.build(
    {.name = "orders",
     .description = memory::messages(),
     .settings = {.max_attempts = 1, .dead_letter = "orders.dead"}}));
  std::optional<memory::store> bus;
  bus.emplace(memory::broker_settings{.capacity = 1}, [&bus](const outgoing&) {
    unbox(bus->deliver({.name = "orders", .payload = "second"}));
    return expected<void>{refuse(errc::no_receiver, "no queue takes it")};
  });
  const auto claim = [&] {
    trip request;
    request.statements = queue;
    request.claim.emplace().limit = 10;
    return unbox(*bus->run(request, host_now()).claim);
  };
  bus->join(queue, {});
  unbox(bus->deliver({.name = "orders", .payload = "first"}));
  trip request;
  request.statements = queue;
  auto& end = request.settlements.emplace_back();
  end.what = event::dead_letter;
  end.id = value{1};
  end.held = token{*claim().locked_until, 2};
  bus->run(request, host_now());
  CAF_CHECK_EQUAL(claim().rows->size(), 2U);
}

CAF_TEST(what does not fit into every queue of its name is refused) {
  const memory::broker bus{{.capacity = 2, .retained = 1}};
  test::door gate;
  std::atomic<int> seen{0};
  service shop{bus};
  shop.serve(
    "orders",
    [&](const shop::order& o) {
      gate.wait();
      seen += o.number;
    },
    hourly);
  unbox(shop.start());
  const auto out = shop.as_publisher();
  unbox(out(shop::order{1}));
  unbox(out(shop::order{20}));
  CAF_CHECK_EQUAL(refusal(out(shop::order{300})).code(), errc::full);
  gate.open();
  CAF_CHECK(eventually([&] { return seen == 21; }));
  service late{bus};
  late.serve(
    "orders", [&seen](const shop::order& o) { seen += o.number; }, hourly);
  unbox(late.start());
  CAF_CHECK(eventually([&] { return seen == 41; }));
  unbox(late.stop());
  unbox(shop.stop());
  CAF_CHECK_EQUAL(refusal(out(shop::order{1})).code(), errc::closed);
}

CAF_TEST(a broker has no rows and no transactions) {
  const memory::broker bus;
  service shop{bus};
  shop.serve("orders", [](const shop::order&) {});
  unbox(shop.start());
  const auto why = refusal(shop.enqueue("orders", new_row{.payload = "{}"}));
  CAF_CHECK_EQUAL(why.code(), errc::declaration);
  CAF_CHECK_NOT_EQUAL(why.message().find("service::publish"),
                      std::string::npos);
}
