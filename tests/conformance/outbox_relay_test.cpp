// Records that are sent for ever, until they have been processed.
#define CAF_SUITE conformance_outbox_relay
#include "recorded.hpp"

#include <set>

#include "inbox/admin.hpp"

using namespace inbox;
using namespace inbox::test;

CONFORMANCE("B78", "a message that is recorded with its order leaves after the commit") {
  recorded s{where, true, true};
  payloads sent;
  auto& bus = s.make_service(s.bus);
  bus.serve(
    "orders", [&sent](std::string_view order) { sent.add(order); }, hourly);
  unbox(bus.start());
  auto box = s.make_outbox({.when = processed::when_sent, .relay = true});
  s.add({.payload = "good"});
  s.add({.payload = "bad"});
  auto& shop = s.make_service();
  shop.use(box);
  shop.route("orders", s.bus.as_publisher());
  shop.serve(s.queue({.on_failure = drop_it}),
             writes_with_row(where, [&](const lent_sql& db, context& about) {
               const bool good = about.id().as_integer() == 1;
               db.row(s.note(good ? "good" : "bad"));
               unbox(db.record(box, {"orders", good ? "good" : "bad"}));
               return good ? ack() : drop();
             }));
  unbox(shop.start());
  INBOX_UNTIL(s, s.count() == 0 && sent.size() == 1 && s.waiting() == 0);
  CAF_CHECK(sent.all() == (texts{"good"}));
  CAF_CHECK(s.notes() == (texts{"good"}));
  CAF_CHECK_EQUAL(s.count("outbox"), 1);
}

CONFORMANCE("B78", "large records between small ones leave whole and in order") {
  recorded s{where, true, true};
  texts left;
  for (const std::size_t size : {1, 32'768, 32'769, 2, 100'000, 0})
    s.leave(left.emplace_back(size, 'x'));
  payloads sent;
  auto& shop = s.make_service();
  shop.use(s.make_outbox({.when = processed::when_sent, .relay = true}));
  shop.route("orders", [&sent](const outgoing& message) {
    sent.add(message.payload);
    return expected<void>{};
  });
  unbox(shop.start());
  INBOX_UNTIL(s, s.waiting() == 0);
  CAF_CHECK(sent.all() == left);
}

CONFORMANCE("O-2", "a relay follows the control_interval of its service") {
  recorded s{where, true, true};
  unbox(admin{s.make_pool()}.pause(s.queue({}, "orders", "outbox")));
  s.leave("a");
  s.how_served.control_interval = {}; // never looks for a pause
  auto& shop = s.make_service();
  shop.use(s.make_outbox({.when = processed::when_sent, .relay = true}));
  shop.route("orders", [](const outgoing&) { return expected<void>{}; });
  unbox(shop.start());
  INBOX_UNTIL(s, s.waiting() == 0);
}

CONFORMANCE("B60", "a dead broker loses nothing, however long it is dead") {
  recorded s{where, true, true};
  std::atomic<int> minutes{0};
  std::atomic<int> tries{0};
  const auto clock = [&] {
    return host_now() + std::chrono::minutes{minutes.load()};
  };
  for (int i = 0; i < 20; ++i)
    s.leave(std::to_string(i));
  s.how_served.clock = clock;
  payloads sent;
  auto& shop = s.make_service(s.bus);
  shop.use(s.make_outbox(
    {.when = processed::when_sent, .relay = true, .clock = clock}));
  shop.layer([&](const outgoing& m, const publisher& next) -> expected<void> {
    ++tries;
    if (minutes < 60)
      return refuse(errc::connection_lost, "it is dead");
    return next(m);
  });
  shop.serve(
    "orders", [&sent](std::string_view order) { sent.add(order); }, hourly);
  unbox(shop.start());
  for (; minutes < 60; minutes += 20) {
    INBOX_UNTIL(s, tries.exchange(0) > 0);
    CAF_CHECK_EQUAL(sent.size(), 0u);
  }
  INBOX_UNTIL(s, s.waiting() == 0 && sent.size() >= 20);
  auto all = sent.all();
  std::ranges::sort(all);
  all.erase(std::unique(all.begin(), all.end()), all.end());
  CAF_CHECK_EQUAL(all.size(), 20u);
  CAF_CHECK_EQUAL(
    s.logged("cannot publish the outbox's messages", log_level::warning), 1u);
  s.stop(shop);
}

CONFORMANCE("B56", "two relays share the work, and resend what is not processed") {
  payloads sent;
  std::atomic<int> ignored{0};
  recorded s{where, true, true};
  constexpr std::size_t count = 300;
  for (std::size_t i = 0; i < count; ++i)
    s.leave(std::to_string(i));
  for (int i = 0; i < 2; ++i) {
    auto& shop = s.make_service(s.bus);
    shop.use(s.make_outbox({.relay = true, .resend_after = 3s}));
    if (i == 0)
      shop.serve(
        "orders",
        [&](std::string_view order) {
          // The first delivery of one gets lost.
          if (order == "7" && ignored++ == 0)
            return retry_after(1h);
          sent.add(order);
          return ack();
        },
        hourly);
    unbox(shop.start());
  }
  INBOX_UNTIL(s, s.waiting() == 0);
  // On a busy machine some may take longer than they have.
  const auto all = sent.all();
  CAF_CHECK_EQUAL((std::set<std::string>{all.begin(), all.end()}.size()),
                  count);
  CAF_CHECK_LESS(all.size(), 2 * count);
  CAF_CHECK_GREATER_OR_EQUAL(ignored.load(), 2);
}

CONFORMANCE("B58", "a relay ends its service for a record that nobody takes") {
  recorded s{where, true, true};
  s.leave("bad");
  auto& shop = s.make_service(s.bus);
  shop.use(s.make_outbox({.when = processed::when_sent, .relay = true}));
  shop.layer([](const outgoing&, const publisher&) -> expected<void> {
    return refuse(errc::too_large, "too much of it");
  });
  shop.serve("orders", [](std::string_view) {});
  unbox(shop.start());
  INBOX_UNTIL(s, shop.wait(10ms));
  check_refused(refusal(shop.stop()), errc::handler_failed, {"too much of it"});
  CAF_CHECK_EQUAL(s.waiting(), 1);
}

CONFORMANCE("B57", "processed records are deleted after a while") {
  recorded s{where};
  const auto old = s.leave("old");
  s.leave("waits");
  s.db().run("UPDATE outbox SET processed_at = "
             + s.db().instant(host_now() - 2h)
             + " WHERE id = " + std::to_string(old));
  const auto box = s.make_outbox();
  CAF_CHECK_EQUAL(unbox(box.prune(host_now() - 3h)), 0u);
  CAF_CHECK_EQUAL(unbox(box.prune(host_now() - 1h)), 1u);
  CAF_CHECK_EQUAL(s.waiting(), 1);
}

CONFORMANCE("C-668", "a relay is refused where it could not keep its word") {
  recorded s{where};
  auto& shop = s.make_service(s.bus);
  shop.use(s.make_outbox({.relay = true}));
  check_refused(refusal(shop.start()), errc::declaration, {"retry_after"});
  auto twice = s.make_outbox();
  twice.track("orders", s.records());
  auto& other = s.make_service(s.bus);
  other.use(twice);
  check_refused(refusal(other.start()), errc::invalid_setting, {"\"orders\""});
}

CONFORMANCE("B56", "an outbox has one relay, which no other service ends") {
  recorded s{where, true, true};
  payloads sent;
  const auto box = s.make_outbox({.when = processed::when_sent, .relay = true});
  const auto make = [&]() -> service& {
    auto& shop = s.make_service(s.bus);
    shop.use(box);
    shop.serve(
      "orders", [&sent](std::string_view order) { sent.add(order); }, hourly);
    return shop;
  };
  auto& first = make();
  unbox(first.start());
  check_refused(refusal(make().start()), errc::invalid_setting,
                {"'s relay runs in another service"});
  s.leave("one");
  INBOX_UNTIL(s, s.waiting() == 0 && sent.size() == 1);
}

CONFORMANCE("B62", "a consumer that remembers messages handles each once") {
  recorded s{where};
  s.db().run("CREATE TABLE seen_messages (message_id varchar(255) PRIMARY KEY, "
             "seen_at timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP)");
  if (s.is_postgres())
    s.session_options = {"search_path=" + s.schema()};
  std::atomic<int> seen{0};
  for (int i = 0; i < 6; ++i)
    s.add({.payload = i % 2 == 0 ? "even" : "odd"});
  s.serve(s.queue({.workers = 3, .on_failure = drop_it}),
          writes_with_row(where, [&](const lent_sql& db, context& about) {
            const bool is_even = about.id().as_integer().value_or(0) % 2 == 1;
            const auto before = unbox(db.seen(is_even ? "even" : "odd"));
            seen += before ? 1 : 0;
            if (!before)
              db.row(s.note(is_even ? "even" : "odd"));
            return ack();
          }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(s.notes() == (texts{"even", "odd"}));
  CAF_CHECK_EQUAL(seen.load(), 4);
  CAF_CHECK_EQUAL(unbox(s.make_outbox().prune(host_now() + 1h)), 2u);
  CAF_CHECK_EQUAL(s.db().count("SELECT count(*) FROM seen_messages"), 0);
}
