// Messages that go where their names lead. Queues poll once an hour, so that a
// row that wakes nobody lets a test fail.
#define CAF_SUITE conformance_publishing
#include "noted.hpp"

#include <atomic>

#include "inbox/json.hpp"
#include "inbox/memory/broker.hpp"
#include "inbox/mysql/transaction.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/sqlite/transaction.hpp"

namespace shop {

struct order {
  int number = 0;
};
struct receipt {
  int of = 0;
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(order, number)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(receipt, of)

consteval std::string_view inbox_message(std::type_identity<order>) {
  return "orders.new";
}
consteval std::string_view inbox_message(std::type_identity<receipt>) {
  return "receipts";
}
consteval std::string_view inbox_schema(std::type_identity<order>) {
  return inbox::json_schema<&order::number>;
}
consteval std::string_view inbox_schema(std::type_identity<receipt>) {
  return inbox::json_schema<&receipt::of>;
}

} // namespace shop

using namespace inbox;
using namespace inbox::test;

namespace {

/// How queues are served that are told of their rows.
subscription_settings hourly(const stand& s) {
  return s.queue({.poll_interval = 1h}).settings;
}

/// Writes a note in its row's transaction, and replies with its attempt.
template <class Db>
void serve_replying(service& by, cell where, const std::string& note,
                    const subscription_settings& how) {
  by.serve(
    "orders.new",
    [=](const shop::order&, transaction<Db>& in, context& about) {
      run_lent(where, in.lent(), note);
      return shop::receipt{static_cast<int>(about.attempt())};
    },
    how);
}

} // namespace

CONFORMANCE("C-250", "a name leads into its table, and wakes who serves it") {
  std::atomic<int> seen{0};
  stand s{where};
  auto& shop = s.make_service();
  shop.route("orders.*", s.queue().description);
  shop.serve(
    "orders.new", [&seen](const shop::order& o) { seen = o.number; },
    hourly(s));
  unbox(shop.start());
  unbox(shop.publish(shop::order{7}));
  INBOX_UNTIL(s, seen == 7 && s.count() == 0);
  unbox(shop.publish(outgoing{"orders.old", "x"}));
  CAF_REQUIRE_EQUAL(s.rows().size(), 1u);
  CAF_CHECK(s.rows()[0].group == "orders.old");
}

CONFORMANCE("C-251", "a name without a route is refused") {
  stand s{where};
  auto& none = s.make_service();
  none.serve("orders.new", [](const std::string&) {});
  check_refused(refusal(none.start()), errc::no_route,
                {"orders.new", "service::route"});
  const auto& served = s.serve(s.queue(), ack());
  check_refused(refusal(const_cast<service&>(served).publish(shop::order{1})),
                errc::no_route, {"orders.new"});
}

CONFORMANCE("C-405", "a handler's answer is sent before its row ends") {
  std::atomic<int> refused{2};
  std::atomic<int> sent{0};
  std::atomic<std::int64_t> left{-1};
  stand s{where};
  auto& shop = s.make_service();
  shop.route("orders.new", s.queue().description);
  shop.route("receipts", [&](const outgoing& m) -> expected<void> {
    if (refused-- > 0)
      return refuse(errc::connection_lost, "no paper");
    left = s.client()->count("SELECT count(*) FROM jobs");
    sent = nlohmann::json::parse(m.payload).at("of").get<int>();
    return {};
  });
  auto how = hourly(s);
  how.on_failure = retry_it;
  shop.serve(
    "orders.new",
    [](const shop::order& o) -> std::expected<shop::receipt, outcome> {
      if (o.number == 0)
        return std::unexpected(drop());
      return shop::receipt{o.number};
    },
    how);
  unbox(shop.start());
  unbox(shop.publish(shop::order{0}));
  INBOX_UNTIL(s, s.count() == 0);
  unbox(shop.publish(shop::order{9}));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(sent.load(), 9);
  CAF_CHECK_EQUAL(left.load(), 1);
  CAF_CHECK_EQUAL(s.logged("no paper", log_level::warning), 2u);
}

CONFORMANCE("C-256", "a header that the table cannot keep writes nothing") {
  stand s{where};
  auto& shop = s.make_service();
  shop.route("*", s.queue().description);
  shop.serve(s.queue(), [](const delivery&, context&) { return ack(); });
  unbox(shop.start());
  check_refused(refusal(shop.publish(shop::order{1}, encoding::cbor)),
                errc::missing_role, {"the header \"content-type\""});
  CAF_CHECK_EQUAL(s.count(), 0);
}

CONFORMANCE("C-403", "a message is read as its header says") {
  std::atomic<int> sum{0};
  stand s{where, {.headers = true}};
  auto& shop = s.make_service();
  shop.route("*", s.queue().description);
  shop.serve(
    "orders.new",
    [&sum](const shop::order& o, const publisher& out) {
      sum += o.number;
      unbox(out(shop::receipt{o.number}));
    },
    hourly(s));
  shop.serve(
    "receipts", [&sum](const shop::receipt& r) { sum += r.of; }, hourly(s));
  unbox(shop.start());
  for (const auto as : {encoding::json, encoding::cbor, encoding::message_pack})
    unbox(shop.publish(shop::order{100}, as));
  INBOX_UNTIL(s, sum == 600 && s.count() == 0);
}

CONFORMANCE("C-405", "a batch publishes as well") {
  std::atomic<int> sum{0};
  stand s{where};
  auto& shop = s.make_service();
  shop.route("*", s.queue().description);
  auto how = hourly(s);
  shop.serve(
    "receipts", [&sum](const shop::receipt& r) { sum += r.of; }, how);
  how.batch = 10;
  shop.serve(
    "orders.new",
    [](batch<shop::order>& all, const publisher& out) {
      for (const auto& o : all)
        unbox(out(shop::receipt{o.value().number}));
    },
    how);
  unbox(shop.start());
  unbox(shop.publish(shop::order{3}));
  unbox(shop.publish(shop::order{40}));
  INBOX_UNTIL(s, sum == 43 && s.count() == 0);
}

CONFORMANCE("C-410", "a route that takes for ever keeps no service from ending") {
  door gate;
  std::atomic<int> begun{0};
  std::atomic<int> ended{0};
  stand s{where};
  s.how_served.drain_grace = 10ms;
  auto& shop = s.make_service();
  shop.route("orders.new", s.queue().description);
  shop.route("receipts", [&](const outgoing&) -> expected<void> {
    ++begun;
    gate.wait();
    ++ended;
    return {};
  });
  auto how = hourly(s);
  how.drain_timeout = 10ms;
  shop.serve(
    "orders.new", [](const shop::order& o) { return shop::receipt{o.number}; },
    how);
  unbox(shop.start());
  unbox(shop.publish(shop::order{1}));
  INBOX_UNTIL(s, begun == 1);
  CAF_CHECK(shop.stop().has_value());
  CAF_CHECK_EQUAL(ended.load(), 0);
  gate.open();
  INBOX_UNTIL(s, ended == 1);
}

CONFORMANCE("C-325", "AsyncAPI lists what a batch handler takes and publishes") {
  std::atomic<int> sent{0};
  stand s{where};
  auto& shop = s.make_service();
  shop.route("orders.new", s.queue().description);
  shop.route("receipts", [&sent](const outgoing& m) -> expected<void> {
    sent = nlohmann::json::parse(m.payload).at("of").get<int>();
    return {};
  });
  shop.serve(
    "orders.new",
    [](batch<shop::order>& all, const publisher_of<shop::receipt>& publish) {
      for (auto& item : all)
        if (!publish(shop::receipt{item.value().number}))
          item.retry();
    },
    hourly(s));
  const auto document = nlohmann::json::parse(shop.asyncapi());
  const auto members_of = [&document](const char* name) {
    const auto& message
      = document.at("channels").at(name).at("messages").at(name);
    return message.at("payload").at("properties").dump();
  };
  CAF_CHECK_EQUAL(members_of("orders.new"), R"({"number":{"type":"integer"}})");
  CAF_CHECK_EQUAL(members_of("receipts"), R"({"of":{"type":"integer"}})");
  CAF_CHECK(document.at("operations").contains("send-receipts"));
  unbox(shop.start());
  unbox(shop.publish(shop::order{4}));
  INBOX_UNTIL(s, sent == 4 && s.count() == 0);
}

CONFORMANCE("C-405", "a transactional reply commits with the ack or not at all") {
  std::atomic<int> tries{0};
  std::atomic<int> received{0};
  noted s{where};
  auto& shop = s.make_service();
  shop.route("*", s.queue().description);
  // The first reply is inserted, and then its delivery fails.
  shop.layer([&tries](const outgoing& m, const publisher& next) {
    return next(m).and_then([&]() -> expected<void> {
      if (m.name == "receipts" && ++tries == 1)
        return refuse(errc::connection_lost, "no paper");
      return {};
    });
  });
  auto how = hourly(s);
  how.on_failure = retry_it;
  const auto serve = is_postgres(where)  ? serve_replying<postgres_db>
                     : is_mariadb(where) ? serve_replying<mysql_db>
                                         : serve_replying<sqlite_db>;
  serve(shop, where, s.note("sold"), how);
  shop.serve(
    "receipts", [&received](const shop::receipt& r) { received += r.of; },
    hourly(s));
  unbox(shop.start());
  unbox(shop.publish(shop::order{1}));
  INBOX_UNTIL(s, received >= 2 && s.count() == 0);
  CAF_CHECK_EQUAL(received.load(), 2);
  CAF_CHECK(s.notes() == (texts{"sold"}));
}

CONFORMANCE("C-250", "a message sets its job's key, delay and priority") {
  stand s{where, {.priority = true, .partition_key = true, .unique_key = true}};
  auto& shop = s.make_service();
  unbox(shop.route("emails", s.queue().description).start());
  const outgoing message{"emails", "x", {}, "ada", 1h, 7, "mail 1"};
  unbox(shop.publish(message));
  unbox(shop.publish(message));
  CAF_CHECK_EQUAL(s.count(), 1);
  CAF_CHECK_EQUAL(s.db().count("SELECT count(*) FROM jobs WHERE priority = 7 "
                               "AND customer = 'ada'"),
                  1);
  CAF_CHECK(s.rows().at(0).due > host_now() + 30min);
  check_refused(refusal(memory::broker{}.as_publisher()(message)),
                errc::missing_role, {"a broker cannot keep"});
}

CONFORMANCE("C-250", "a route with a custom insert wakes the queue of its name") {
  stand s{where};
  s.db().run("ALTER TABLE jobs ADD COLUMN origin varchar(100)");
  s.custom = {{event::insert,
               {},
               {"insert into " + s.name()
                + " (origin, name, payload, retry_after) values (:group, "
                  ":name, :payload, :now) -- all\n;"}}};
  std::atomic<int> seen{0};
  auto& shop = s.make_service();
  shop.route("orders.*", s.queue().description);
  shop.serve(
    "orders.new", [&seen](const shop::order& o) { seen += o.number; },
    hourly(s));
  unbox(shop.start());
  for (const int total : {7, 14, 21}) {
    unbox(shop.publish(shop::order{7}));
    INBOX_UNTIL(s, seen == total && s.count() == 0);
  }
  unbox(shop.publish(outgoing{"orders.old", "x"}));
  CAF_CHECK_EQUAL(
    s.db().count("SELECT count(*) FROM jobs WHERE origin = 'orders.old'"), 1);
  outgoing later{"orders.old", "x"};
  later.delay = 1h;
  check_refused(refusal(shop.publish(later)), errc::missing_role,
                {":retry_after", "custom insert does not use"});
  CAF_CHECK_EQUAL(s.count(), 1);
}
