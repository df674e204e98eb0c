#define CAF_SUITE nodes
#include "inbox/test/unit.hpp"

#include "inbox/actors/nodes/received_rows.hpp"
#include "inbox/actors/outbox.hpp"
#include "inbox/admin/cancel.hpp"
#include "inbox/job_queue.hpp"
#include "inbox/json.hpp"
#include "inbox/migrate.hpp"
#include "inbox/test/proxy.hpp"
#include "node_yard.hpp"

using namespace inbox;
using namespace inbox::test;

CAF_TEST(a header column keeps its type on a node) {
  std::atomic<bool> is_urgent{false};
  yard y;
  y.s.db().run("CREATE TABLE own (id INTEGER PRIMARY KEY, urgent BOOLEAN, "
               "until TEXT); INSERT INTO own VALUES (1, 1, NULL)");
  table_spec spec;
  spec.name = "own";
  spec.columns = {
    {.name = "id", .role = column_role::id},
    {.name = "until", .role = column_role::locked_until},
    {.name = "urgent", .type = column_type::boolean, .is_header = true}};
  const subscription own{"emails", unbox(table::make(spec)), {}};
  unbox(y.s.make_service().serve(own, *y.port).start());
  y.join(handler{[&is_urgent](const delivery& job, context&) -> handled {
    is_urgent = job.headers() == header_map{{"urgent", "true"}};
    return ack();
  }});
  INBOX_UNTIL(y.s, y.s.db().count("SELECT count(*) FROM own") == 0);
  CAF_CHECK(is_urgent.load());
}

CAF_TEST(a node counts the attempts of the standard table from 1) {
  yard y;
  const auto table = y.s.name("inbox_jobs");
  unbox(migrate(y.s.make_pool(), table));
  const job_queue<std::string> emails{"emails", table};
  auto& server = y.s.make_service().serve(emails.to_subscription(), *y.port);
  unbox(server.start());
  unbox(emails.enqueue(server, "hello"));
  y.join(y.s.seen.answering(ack()));
  INBOX_UNTIL(y.s, y.s.seen.size() == 1);
  CAF_CHECK_EQUAL(y.s.seen.all().front().attempt, 1u);
  CAF_CHECK_EQUAL(y.s.seen.all().front().payload, "hello");
}

CAF_TEST(a node reads the role numbers that release 3c8a5c5 sends) {
  actors::call_order order;
  order.queue = "emails";
  order.row = {
    message_column::of({.name = "id"}, value_view::of(std::int64_t{7})),
    message_column::of({.name = "body"}, value_view::text("hello"))};
  order.row[0].role = 0;
  order.row[1].role = 13;
  const auto job = unbox(actors::received_rows{}.read(order));
  CAF_CHECK_EQUAL(message::of(*job).payload, "hello");
}

CAF_TEST(a node works on the rows of a service and needs no database) {
  for (const auto where : {cell::sqlite_lease, cell::postgres_lease}) {
    yard y{{}, where};
    for (int i = 0; i < 50; ++i)
      y.s.add({.payload = std::to_string(i)});
    y.serve();
    y.join(y.s.seen.answering(ack()), {.slots = 4});
    INBOX_UNTIL(y.s, y.s.count() == 0);
    CAF_CHECK_EQUAL(y.s.seen.size(), 50u);
    CAF_CHECK_EQUAL(y.s.settlements(), 50);
    CAF_CHECK(y.s.seen.most_at_once() <= 4);
  }
}

CAF_TEST(what a handler answers there settles the row here) {
  yard y;
  const auto id = y.s.add();
  y.serve();
  y.join(y.s.seen.answering([](const call& c, context&) -> handled {
    if (c.attempt == 1)
      return retry("not yet");
    if (c.attempt == 2)
      return refuse(errc::handler_failed, "the handler threw: a fault");
    return ack();
  }));
  INBOX_UNTIL(y.s, y.s.count() == 0);
  const auto calls = y.s.seen.of(id);
  CAF_REQUIRE_EQUAL(calls.size(), 3u);
  CAF_CHECK_EQUAL(calls[2].attempt, 3u);
  CAF_CHECK_EQUAL(y.s.logged("a fault"), 1u);
}

CAF_TEST(without a node no row is claimed) {
  yard y;
  const auto id = y.s.add();
  auto& served = y.serve();
  y.s.stop(served); // it has looked
  CAF_CHECK_EQUAL(y.s.find(id)->attempt, 1);
  CAF_CHECK_EQUAL(y.s.count(), 1);
}

CAF_TEST(rows go to the node with the most free slots) {
  yard y;
  door gate;
  calls small;
  calls large;
  y.join(small.answering(after(gate, ack())), {.slots = 1, .name = "small"});
  y.join(large.answering(after(gate, ack())), {.slots = 3, .name = "large"});
  INBOX_UNTIL(y.s, y.s.logged("has joined") == 2);
  y.s.add_many(8);
  y.serve();
  INBOX_UNTIL(y.s, small.size() == 1 && large.size() == 3);
  // Nothing is claimed that nobody works on.
  CAF_CHECK_EQUAL(y.s.seen.size(), 0u);
  gate.open();
  INBOX_UNTIL(y.s, y.s.count() == 0);
}

CAF_TEST(the rows of a node that leaves go to others) {
  yard y;
  door gate;
  y.s.add_many(4);
  y.serve();
  auto& leaving = y.join(y.s.seen.answering(after(gate, cut_short())),
                         {.slots = 4, .drain_timeout = 50ms});
  INBOX_UNTIL(y.s, y.s.seen.size() == 4);
  leaving.stop();
  calls others;
  y.join(others.answering(ack()), {.slots = 4});
  INBOX_UNTIL(y.s, y.s.count() == 0);
  CAF_CHECK_EQUAL(y.s.settlements(), 4);
}

CAF_TEST(a node that hears nothing leaves its rows to others) {
  yard y;
  proxy between{y.port->port()};
  door gate;
  const auto id = y.s.add();
  y.serve();
  std::atomic<bool> was_told{false};
  y.join(y.s.seen.answering([&](const call&, context& about) -> handled {
    gate.wait(about);
    was_told = about.why() == stop_reason::lease_lost;
    return drop(); // too late: somebody else has the row
  }),
         {.services = {at(between.port())}, .lost_after = 2s});
  INBOX_UNTIL(y.s, y.s.seen.size() == 1);
  between.arm(fault::stall);
  INBOX_UNTIL(y.s, was_told.load());
  calls others;
  y.join(others.answering(ack()));
  INBOX_UNTIL(y.s, y.s.count() == 0);
  CAF_CHECK_EQUAL(others.of(id).size(), 1u);
  CAF_CHECK_EQUAL(others.of(id)[0].attempt, 2u);
  CAF_CHECK_EQUAL(y.s.settlements(id), 1);
}

CAF_TEST(a node is told that its row is cancelled) {
  yard y;
  door never;
  std::atomic<stop_reason> why{stop_reason::none};
  const auto id = y.s.add();
  y.s.how_served.control_interval = 20ms;
  auto& served = y.serve();
  y.join(y.s.seen.answering([&](const call&, context& about) {
    never.wait(about);
    why = about.why();
    return retry();
  }));
  INBOX_UNTIL(y.s, y.s.seen.size() == 1);
  const auto to = y.s.make_pool().to.value();
  const auto on = to->connect();
  CAF_REQUIRE(on->open().has_value());
  row_cancel one{*on, to->speaks(), y.s.queue(), id, "ada@host"};
  INBOX_UNTIL(y.s, one.look().value() == cancel_state::cancelled);
  CAF_CHECK(why == stop_reason::cancelled);
  INBOX_UNTIL(y.s, y.s.figures(served).dropped == 1);
}

CAF_TEST(a table without leases is refused and so is a handler that writes) {
  stand s{cell::postgres_row_lock};
  const auto port = node_port::open({});
  auto& served = s.make_service().serve(s.queue(), *port);
  const auto started = served.start();
  CAF_REQUIRE(!started);
  CAF_CHECK_EQUAL(started.error().code(), errc::unsupported_form);
  worker_node node{{.services = {"127.0.0.1:1"}}};
  node.serve("emails",
             handler{[](const delivery&, context&) -> handled { return ack(); },
                     {"postgres", ""}});
  const auto refused = node.start();
  CAF_REQUIRE(!refused);
  CAF_CHECK_EQUAL(refused.error().code(), errc::declaration);
}

CAF_TEST(on_error recognises the exception of a node by type and base class) {
  yard y;
  y.s.add({.payload = "derived"});
  const auto other = y.s.add({.payload = "other"});
  auto& served = y.serve({.poll_interval = 50ms,
                          .on_failure = retry_by(fixed{1h}),
                          .on_error = {on<std::logic_error>(drop_it)}});
  y.join(adapt([](std::string_view payload) {
    if (payload == "derived")
      throw std::out_of_range{"a logic_error"};
    throw std::runtime_error{"no logic_error"};
  }));
  INBOX_UNTIL(y.s, stand::figures(served).retried == 1 && y.s.count() == 1);
  CAF_CHECK(y.s.find(other).has_value());
}

CAF_TEST(layers limits and an outbox apply to the jobs of nodes) {
  yard y{{}, cell::sqlite_lease, {.headers = true, .partition_key = true}};
  y.s.create("outbox", {.retry_after = false,
                        .attempt = false,
                        .processed_at = true,
                        .headers = true});
  outbox records{y.s.make_pool(), {.log = y.s.log()}};
  records.track("emails", y.s.queue({}, "emails", "outbox").description);
  const auto passed = std::make_shared<std::atomic<int>>(0);
  auto& served = y.s.make_service();
  served.use(records).route("emails", y.s.queue().description);
  served.layer(
    [passed](const delivery& d, context& about, const handler& next) {
      ++*passed;
      return next(d, about);
    });
  served.serve(y.s.queue({.most_at_once = 1, .poll_interval = 50ms}), *y.port);
  unbox(served.start());
  for (int i = 0; i < 10; ++i)
    unbox(served.publish({.name = "emails", .partition_key = "one"}));
  CAF_CHECK_EQUAL(stand::figures(served).claimed, 0u); // there is no node yet
  y.join(y.s.seen.answering(ack()), {.slots = 4});
  INBOX_UNTIL(y.s,
              y.s.db().count("SELECT count(processed_at) FROM outbox") == 10);
  CAF_CHECK_EQUAL(passed->load(), 10);
  CAF_CHECK_EQUAL(y.s.seen.size(), 10u);
  CAF_CHECK_EQUAL(y.s.seen.most_at_once(), 1U);
}
