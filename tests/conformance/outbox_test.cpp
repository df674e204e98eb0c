// What a service publishes is recorded until it has been processed.
#define CAF_SUITE conformance_outbox
#include "recorded.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// A handler whose messages say what becomes of them.
auto as_named(payloads& seen) {
  return [&seen](std::string_view order) {
    seen.add(order);
    return order == "retry"  ? retry_after(1h)
           : order == "drop" ? drop()
                             : ack();
  };
}

} // namespace

CONFORMANCE("C-300", "a tracked message is recorded before it is sent") {
  recorded s{where};
  std::atomic<std::int64_t> recorded_first{-1};
  payloads ids;
  auto& shop = s.make_service(s.bus);
  shop.use(s.make_outbox());
  shop.layer([](const outgoing& m, const publisher& next) {
    auto stamped = m;
    stamped.headers["tenant"] = "blue";
    return next(stamped);
  });
  shop.serve(
    "orders",
    [&](std::string_view, context& about) {
      ids.add(about.headers()->at("x-outbox-id"));
      recorded_first = s.client()->count("SELECT count(*) FROM outbox WHERE "
                                         "processed_at IS NULL");
    },
    hourly);
  shop.serve(
    "others",
    [&](std::string_view, context& about) {
      CAF_CHECK(!about.headers()->contains("x-outbox-id"));
      ids.add("none");
    },
    hourly);
  unbox(shop.start());
  unbox(shop.publish({"orders", "seven"}));
  INBOX_UNTIL(s, s.waiting() == 0);
  CAF_CHECK_EQUAL(recorded_first.load(), 1);
  const auto rows = s.db().ask("SELECT id, name, meta FROM outbox");
  CAF_REQUIRE_EQUAL(rows.size(), 1u);
  CAF_CHECK_EQUAL(*rows[0][0], ids.all().at(0));
  CAF_CHECK_EQUAL(*rows[0][1], "orders");
  CAF_CHECK_NOT_EQUAL(rows[0][2]->find("blue"), std::string::npos);
  unbox(shop.publish({"others", "x"}));
  INBOX_UNTIL(s, ids.size() == 2);
  CAF_CHECK_EQUAL(s.count("outbox"), 1);
  s.db().run("DROP TABLE outbox");
  check_refused(refusal(shop.publish({"orders", "x"})), errc::not_recorded,
                {"not sent"});
}

CONFORMANCE("C-301", "the outcome of a delivery ends its record or leaves it") {
  for (const bool marks : {true, false}) {
    recorded s{where, marks};
    payloads seen;
    auto& shop = s.make_service(s.bus);
    shop.use(s.make_outbox());
    shop.serve("orders", as_named(seen), hourly);
    unbox(shop.start());
    for (const auto* order : {"retry", "ack", "drop"})
      unbox(shop.publish({"orders", order}));
    const auto left = [&] { return marks ? s.waiting() : s.count("outbox"); };
    INBOX_UNTIL(s, left() == 1);
    // A copy of a message that was handled is acknowledged, and runs nothing.
    const auto done = marks ? s.db().count("SELECT max(id) FROM outbox") : 3;
    unbox(s.bus.as_publisher()(
      {"orders", "drop", {{"x-outbox-id", std::to_string(done)}}}));
    unbox(s.bus.as_publisher()({"orders", "end"}));
    INBOX_UNTIL(s, seen.size() == 4);
    CAF_CHECK_EQUAL(seen.all().back(), "end");
    CAF_CHECK_EQUAL(left(), 1);
  }
}

CONFORMANCE("B59", "a message that names no record is handled all the same") {
  recorded s{where};
  payloads seen;
  auto& shop = s.make_service(s.bus);
  shop.use(s.make_outbox());
  shop.serve(
    "orders", [&seen](std::string_view order) { seen.add(order); }, hourly);
  unbox(shop.start());
  s.leave("kept");
  const auto out = s.bus.as_publisher();
  for (const auto* id : {"", "x", "-1", "4711", "99999999999999999999"})
    unbox(out({"orders", id, {{"x-outbox-id", id}}}));
  INBOX_UNTIL(s, seen.size() == 5);
  CAF_CHECK_EQUAL(s.waiting(), 1);
  CAF_CHECK_EQUAL(s.logged("refers to a record that the outbox does not have"),
                  1u);
}

CONFORMANCE("B59", "only a copy of a deleted record is acknowledged unrun") {
  recorded s{where, false};
  payloads seen;
  header_map copied;
  auto& shop = s.make_service(s.bus);
  shop.use(s.make_outbox());
  const auto note = [&](std::string_view order, context& about) {
    if (order == "[1]")
      copied = *about.headers();
    seen.add(order);
  };
  unbox(shop.serve("orders", note, hourly).start());
  unbox(shop.publish({.name = "orders", .payload = "[1]"}));
  INBOX_UNTIL(s, seen.size() == 1 && s.count("outbox") == 0);
  const header_map ingested{{"x-outbox-id", "7"}, {"x-message-topic", "other"}};
  const auto out = s.bus.as_publisher();
  unbox(out({.name = "orders", .payload = "[ 1 ]", .headers = copied}));
  unbox(out({.name = "orders", .payload = "follow-up", .headers = copied}));
  unbox(out({.name = "orders", .payload = "ingested", .headers = ingested}));
  unbox(out({.name = "orders", .payload = "end"}));
  INBOX_UNTIL(s, seen.all().back() == "end");
  CAF_CHECK(seen.all() == (texts{"[1]", "follow-up", "ingested", "end"}));
}

CONFORMANCE("C-303", "what nobody has processed is sent again at the start") {
  recorded s{where};
  payloads seen;
  const auto first = s.leave("a");
  s.leave("b");
  s.leave("refund", "refunds");
  s.leave("foreign", "others");
  s.db().run("UPDATE outbox SET meta = '{\"k\": \"v\"}' WHERE id = "
             + std::to_string(first));
  const auto done = s.leave("done");
  s.db().run("UPDATE outbox SET processed_at = " + s.db().instant(host_now())
             + " WHERE id = " + std::to_string(done));
  auto box = s.make_outbox();
  box.track("refunds", s.records());
  auto& shop = s.make_service(s.bus);
  shop.use(box);
  for (const auto* name : {"orders", "refunds"})
    shop.serve(
      name,
      [&seen](std::string_view what, context& about) {
        const auto headers = *about.headers();
        seen.add(std::string{what}
                 + (headers.contains("k") ? headers.at("k") : ""));
      },
      hourly);
  unbox(shop.start());
  INBOX_UNTIL(s, s.waiting() == 1);
  auto all = seen.all();
  std::ranges::sort(all);
  CAF_CHECK(all == (texts{"av", "b", "refund"}));
  auto& other = s.make_service(s.bus);
  other.use(s.make_outbox({.republished = {"bills"}}));
  check_refused(refusal(other.start()), errc::no_route, {"bills"});
}

CONFORMANCE("B58", "what becomes of a record that cannot be sent is a setting") {
  for (const auto how : {unsent::fail, unsent::set_aside, unsent::skip}) {
    recorded s{where};
    payloads seen;
    for (const auto* order : {"a", "bad", "c"})
      s.leave(order);
    auto& shop = s.make_service(s.bus);
    shop.use(s.make_outbox({.unsent = how}));
    shop.layer([](const outgoing& m, const publisher& next) -> expected<void> {
      if (m.payload == "bad")
        return refuse(errc::too_large, "too much of it");
      return next(m);
    });
    shop.serve(
      "orders", [&seen](std::string_view order) { seen.add(order); }, hourly);
    const auto started = shop.start();
    CAF_CHECK_EQUAL(started.has_value(), how != unsent::fail);
    if (!started) {
      check_refused(started.error(), errc::too_large,
                    {"the record 2 of \"orders\"", "too much of it"});
      continue;
    }
    INBOX_UNTIL(s, seen.size() == 2);
    INBOX_UNTIL(s, s.waiting() == (how == unsent::skip ? 0 : 1));
  }
}

CONFORMANCE("C-305", "an outbox may get its database later") {
  recorded s{where};
  std::atomic<int> handled{0};
  outbox box{outbox_settings{.log = s.log()}};
  box.track("orders", s.records());
  auto& shop = s.make_service(s.bus);
  shop.use(box);
  shop.serve(
    "orders", [&handled](std::string_view) { ++handled; }, hourly);
  unbox(shop.start());
  check_refused(refusal(shop.publish({"orders", "x"})), errc::not_recorded,
                {"\"orders\"", "outbox::open"});
  unbox(s.bus.as_publisher()({"orders", "x", {{"x-outbox-id", "1"}}}));
  INBOX_UNTIL(s, s.logged("their records cannot be read") == 1);
  CAF_CHECK_EQUAL(handled.load(), 0);
  unbox(box.open(s.make_pool()));
  CAF_CHECK_EQUAL(refusal(box.open(s.make_pool())).code(),
                  errc::invalid_setting);
  INBOX_UNTIL(s, handled == 1);
  unbox(shop.publish({"orders", "y"}));
  INBOX_UNTIL(s, handled == 2 && s.waiting() == 0);
}

CONFORMANCE("C-306", "what was recorded is sent once somebody takes it") {
  recorded s{where};
  payloads sent;
  std::atomic<int> refused{2};
  auto& shop = s.make_service();
  const auto out = shop.as_publisher(); // before the start, which blocks in run
  check_refused(refusal(out({"orders", "x"})), errc::closed);
  shop.use(s.make_outbox({.when = processed::when_sent}));
  shop.route("orders", [&](const outgoing& m) -> expected<void> {
    if (refused-- > 0)
      return refuse(errc::connection_lost, "it is away");
    sent.add(m.payload);
    return {};
  });
  shop.serve(s.queue(), [](const delivery&, context&) { return ack(); });
  unbox(shop.start());
  unbox(out({"orders", "pen"})); // recorded, and so nobody need try again
  INBOX_UNTIL(s, sent.size() == 1 && s.waiting() == 0);
  CAF_CHECK_EQUAL(s.count("outbox"), 1);
  CAF_CHECK_EQUAL(s.logged("cannot publish messages at the moment"), 1u);
}

CONFORMANCE("C-306", "a record stays unsent until a subscriber receives it") {
  for (const bool has_relay : {false, true}) {
    recorded s{where, true, has_relay};
    payloads received;
    s.leave("first");
    auto& shop = s.make_service(s.bus);
    shop.use(s.make_outbox({.when = processed::when_sent, .relay = has_relay}));
    unbox(shop.start());
    unbox(shop.publish(outgoing{"untracked", "needs no subscriber"}));
    INBOX_UNTIL(s, s.logged("cannot publish") > 0);
    CAF_CHECK_EQUAL(s.waiting(), 1);
    auto& stock = s.make_service(s.bus);
    stock.serve("orders", [&](std::string_view order) { received.add(order); });
    unbox(stock.start());
    INBOX_UNTIL(s, received.size() == 1 && s.waiting() == 0);
  }
}

CONFORMANCE("C-306", "a publisher that throws loses no message and stops no other") {
  recorded s{where};
  payloads sent;
  std::atomic<bool> is_broken{true};
  const auto out = s.make_outbox({.when = processed::when_sent})
                     .wrap(publisher{[&](const outgoing& m) -> expected<void> {
                       if (is_broken || m.payload == "never")
                         throw std::runtime_error{"no way"};
                       sent.add(m.payload);
                       return {};
                     }});
  unbox(out({"orders", "never"}));
  unbox(out({"orders", "pen"}));
  is_broken = false;
  INBOX_UNTIL(s, sent.size() == 1 && s.waiting() == 1);
}

CONFORMANCE("C-307", "an outbox runs the statements of the service's own") {
  recorded s{where};
  const auto outbox = s.name("outbox");
  const auto note = [&](const std::string& what) {
    return "INSERT INTO " + s.name("notes") + " SELECT '" + what + "' FROM "
           + outbox + " WHERE id = :id";
  };
  s.custom = {
    {event::fetch,
     "",
     {"SELECT id FROM " + outbox + " WHERE id = :id AND processed_at IS NULL"}},
    {event::ack,
     "",
     {"UPDATE " + outbox + " SET processed_at = :now WHERE id = :id",
      note("ack")}},
    {event::discard, "", {note("drop")}},
    {event::retry, "", {note("retry")}},
    {event::recover,
     "",
     {"SELECT * FROM " + outbox + " WHERE name = :group ORDER BY id DESC"}}};
  payloads seen;
  for (const auto* order : {"ack", "drop", "retry"})
    s.leave(order);
  auto& shop = s.make_service(s.bus);
  shop.use(s.make_outbox());
  shop.serve("orders", as_named(seen), hourly);
  unbox(shop.start());
  INBOX_UNTIL(s, s.notes() == (texts{"ack", "drop", "retry"}));
  CAF_CHECK(seen.all() == (texts{"retry", "drop", "ack"}));
  CAF_CHECK_EQUAL(s.waiting(), 2);
}

CONFORMANCE("C-303", "a service starts and stays up while its broker is away") {
  for (const bool has_times : {false, true}) {
    recorded s{where, true, has_times};
    payloads sent;
    std::atomic<int> refusals{0};
    for (const auto* order : {"a", "b", "c"})
      s.leave(order);
    auto& shop = s.make_service();
    shop.use(
      s.make_outbox({.when = processed::when_sent, .resend_after = 100ms}));
    shop.route("orders", [&](const outgoing& m) -> expected<void> {
      if (refusals++ < 3)
        return refuse(errc::connection_lost, "it is away");
      sent.add(m.payload);
      return {};
    });
    unbox(shop.start());
    INBOX_UNTIL(s, s.waiting() == 0);
    CAF_CHECK(shop.stop().has_value());
    CAF_CHECK_EQUAL(sent.all().at(0), "a");
    CAF_CHECK_EQUAL(s.logged("cannot publish messages at the moment"), 1u);
  }
}

CONFORMANCE("C-301", "two copies of a message that follow each other run once") {
  for (const std::uint32_t batch_size : {1U, 2000U}) {
    recorded s{where};
    payloads seen;
    auto& shop = s.make_service(s.bus);
    shop.use(s.make_outbox());
    const subscription_settings how{.workers = 2, .batch = batch_size};
    if (batch_size == 1)
      shop.serve(
        "orders", [&](std::string_view order) { seen.add(order); }, how);
    else
      shop.serve(
        "orders",
        [&](batch<std::string_view>& orders) {
          for (auto& order : orders)
            seen.add(order.value());
        },
        how);
    unbox(shop.start());
    constexpr std::size_t orders = 20;
    for (std::size_t i = 0; i < orders; ++i) {
      const auto id = std::to_string(s.leave("x"));
      for (int copy = 0; copy < 2; ++copy)
        unbox(s.bus.as_publisher()({"orders", "x", {{"x-outbox-id", id}}}));
    }
    INBOX_UNTIL(s,
                stand::figures(shop).acked == 2 * orders && s.waiting() == 0);
    CAF_CHECK_EQUAL(seen.size(), orders);
  }
}

CONFORMANCE("C-303", "a message that is sent again has lost nothing") {
  for (const bool has_relay : {false, true}) {
    recorded s{where, true, true};
    s.db().run("ALTER TABLE outbox ADD COLUMN tenant varchar(20)");
    const auto plain = s.records();
    table_spec spec;
    spec.schema = s.schema();
    spec.name = "outbox";
    spec.columns.assign(plain.columns().begin(), plain.columns().end());
    if (s.is_advisory())
      spec.lock_key = s.key_of("{id}", "outbox");
    spec.columns.push_back({.name = "tenant",
                            .role = column_role::data,
                            .type = column_type::text,
                            .is_header = true});
    const outbox_settings how{.when = processed::when_sent,
                              .relay = has_relay,
                              .resend_after = 0s,
                              .log = s.log()};
    outbox box{s.make_pool(), how};
    box.track("orders", table::make(spec));
    const outgoing order{
      "orders", "x", {{"tenant", "blue"}, {"k", "v"}}, "ada", 1h, 7, "order 1"};
    { // a process that records the message, and ends before it is sent
      outbox first{s.make_pool(), how};
      first.track("orders", table::make(spec));
      unbox(first.wrap(publisher{[](const outgoing&) -> expected<void> {
        return refuse(errc::connection_lost, "it is away");
      }})(order));
    }
    std::mutex mutex;
    outgoing sent;
    auto& shop = s.make_service();
    shop.use(box).route("orders", [&](const outgoing& m) -> expected<void> {
      const std::lock_guard lock{mutex};
      sent = m;
      return {};
    });
    unbox(shop.start());
    INBOX_UNTIL(s, s.waiting() == 0);
    unbox(shop.stop());
    CAF_CHECK_EQUAL(sent.headers.erase("x-outbox-id"), 1u);
    CAF_CHECK_EQUAL(sent.headers.erase("x-message-id"), 1u);
    CAF_CHECK(sent.headers == order.headers);
    CAF_CHECK(sent.partition_key == order.partition_key);
    CAF_CHECK(sent.priority == order.priority);
    CAF_CHECK(sent.unique_key == order.unique_key);
    CAF_CHECK(sent.delay > 30min && sent.delay <= 1h);
  }
}

CONFORMANCE("C-111", "connection_limit counts an outbox and its relay") {
  recorded s{where, true, true};
  const auto start = [&](std::uint32_t limit) {
    auto source = s.make_pool();
    source.size = 3;
    source.connection_limit = limit;
    auto& shop = s.make_service(source);
    shop.use(s.make_outbox({.relay = true, .connections = 2}));
    return shop.start();
  };
  check_refused(refusal(start(6)), errc::invalid_setting,
                {"2 for an outbox", "for its relay", "3 for the pool"});
  CAF_CHECK(start(8).has_value());
}
