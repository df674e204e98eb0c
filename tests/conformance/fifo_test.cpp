// FIFO groups. Most queues here poll once an hour, so that a claim that does
// not come by itself lets a test fail.
#define CAF_SUITE conformance_fifo
#include "inbox/test/conformance.hpp"

#include <algorithm>

#include "inbox/delivery/batch.hpp"
#include "inbox/test/handler_sql.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// The queue, whose group keeps its order.
subscription in_order(subscription queue,
                      transaction_mode opens = transaction_mode::standard) {
  const auto& t = queue.description;
  table_spec spec;
  spec.schema = t.name().schema();
  spec.name = t.name().name();
  spec.columns.assign(t.columns().begin(), t.columns().end());
  spec.fifo = true;
  spec.opens = opens;
  queue.description = unbox(table::make(std::move(spec)));
  return queue;
}

subscription in_order(const stand& s, subscription_settings how = {},
                      transaction_mode opens = transaction_mode::standard) {
  return in_order(s.queue(std::move(how)), opens);
}

/// A session beside the services, by which a test claims by hand.
class hand {
public:
  explicit hand(const stand& s)
    : to_{unbox(s.make_pool().to)},
      on_{to_->connect()},
      statements_{unbox(to_->speaks().build(in_order(s)))} {
    unbox(on_->open());
  }

  /// @returns the ids of the rows that it takes.
  std::vector<std::int64_t> claim() {
    trip t;
    t.statements = statements_;
    t.claim = claim_order{++claims_, 10};
    const auto came = unbox(on_->run(t, host_now()).claim.value());
    std::vector<std::int64_t> ids;
    for (std::size_t i = 0; i < came.rows->size(); ++i)
      ids.push_back(came.rows->at(i, 0).as_integer().value());
    return ids;
  }

  /// Takes the group's turn, as a claim does, for as long as this lives.
  void take_turn() {
    const value group{"emails"};
    unbox(on_->begin());
    unbox(
      on_->execute(statements_->at(event::guard).front().text, {&group, 1}));
  }

private:
  shared_database to_;
  std::unique_ptr<connection> on_;
  shared_statements statements_;
  std::uint64_t claims_ = 0;
};

using ids = std::vector<std::int64_t>;

} // namespace

CONFORMANCE("C-190", "rows of a group run one by one in claim order") {
  stand s{where, {.priority = true}};
  std::vector<std::tuple<int, int, std::int64_t>> order;
  for (int i = 0; i < 40; ++i) {
    const int priority = i * 7 % 3;
    const int due = -(i * 5 % 4);
    order.emplace_back(priority, due,
                       s.add({.priority = priority, .due_in = due * 1min}));
  }
  std::ranges::sort(order);
  ids expected;
  for (const auto& [priority, due, id] : order)
    expected.push_back(id);
  s.serve(in_order(s, {.workers = 4, .poll_interval = 1h}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.ids(), expected);
  CAF_CHECK_EQUAL(s.seen.most_at_once(), 1u);
}

CONFORMANCE("C-540", "so do those that take less time than the one before") {
  stand s{where};
  ids expected;
  for (int i = 8; i > 0; --i)
    expected.push_back(s.add({.payload = std::to_string(i)}));
  s.serve(in_order(s, {.workers = 4, .poll_interval = 1h}),
          [](const call& c, context&) {
            const auto end = host_now() + 5ms * std::stoi(c.payload);
            while (host_now() < end) {
            }
            return ack();
          });
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.ids(), expected);
}

CONFORMANCE("C-193", "a retried head keeps its place") {
  stand s{where};
  const auto first = s.add({.payload = "again"});
  const auto second = s.add();
  s.serve(in_order(s, {.poll_interval = 1h}), [](const call& c, context&) {
    return c.payload == "again" && c.attempt < 4 ? retry() : ack();
  });
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.ids(), (ids{first, first, first, first, second}));
}

CONFORMANCE("C-193", "a head that is not due holds its group") {
  stand s{where, {.priority = true}};
  const auto first = s.add({.priority = 1});
  const auto second = s.add({.priority = 2});
  const auto begun = host_now();
  s.serve(in_order(s, {.poll_interval = 1h}), once(retry_after(300ms)));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.ids(), (ids{first, first, second, second}));
  CAF_CHECK(s.seen.all()[1].at >= begun + 300ms);
}

CONFORMANCE("C-193", "so does one that was delayed when it was added") {
  stand s{where, {.priority = true}};
  const auto first = s.add({.priority = 1, .due_in = 1h});
  const auto second = s.add({.priority = 2});
  const auto& served = s.serve(in_order(s, {.poll_interval = 10ms}), ack());
  INBOX_UNTIL(s, s.figures(served).empty_claims >= 5);
  CAF_CHECK_EQUAL(s.seen.size(), 0u);
  s.db().run("UPDATE jobs SET retry_after = " + s.db().instant(host_now())
             + " WHERE id = " + std::to_string(first));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.ids(), (ids{first, second}));
}

CONFORMANCE("C-080", "a row that comes late waits although its place is first") {
  door gate;
  stand s{where, {.priority = true}};
  const auto working = s.add({.priority = 5});
  const auto last = s.add({.priority = 5});
  s.serve(in_order(s, {.poll_interval = 1h}), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  const auto urgent = s.add({.priority = 0});
  auto& other = s.serve(in_order(s, {.poll_interval = 10ms}), ack());
  INBOX_UNTIL(s, s.figures(other).empty_claims >= 5);
  CAF_CHECK_EQUAL(s.seen.ids(), ids{working});
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.ids(), (ids{working, urgent, last}));
}

CONFORMANCE("C-194", "a claim takes nothing while another has the turn") {
  stand s{where};
  s.how_connected = waits_for_ever;
  const auto id = s.add();
  std::optional<hand> other{s};
  other->take_turn();
  hand mine{s};
  CAF_CHECK_EQUAL(mine.claim(), ids{});
  other.reset();
  INBOX_UNTIL(s, mine.claim() == ids{id});
}

CONFORMANCE("B69", "groups of a locked table keep no other row from ending") {
  door gate;
  stand s{where};
  s.sessions = 4;
  s.how_connected = waits_for_ever;
  s.create("migrated", {});
  s.add_many(3);
  auto& all = s.make_service();
  all.serve(in_order(s), s.seen.answering(after(gate, ack())));
  for (const char* group : {"a", "b", "c", "d", "e", "f"})
    all.serve(in_order(s.queue({.poll_interval = 10ms}, group, "migrated")),
              s.seen.answering(ack()));
  unbox(all.start());
  INBOX_UNTIL(s, s.seen.size() == 1);
  const auto migration = s.client();
  migration->run("BEGIN");
  migration->run("LOCK TABLE migrated");
  INBOX_UNTIL(s,
              s.db().count("SELECT count(*) FROM pg_stat_activity WHERE "
                           "wait_event = 'relation' AND xact_start < now() - "
                           "interval '1s' AND application_name = '"
                           + s.place_name() + "'")
                >= 2);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("C-542", "a claim by hand finds the next row after the first") {
  door gate;
  stand s{where};
  s.add();
  const auto next = s.add();
  auto& served = s.serve(in_order(s), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  hand other{s};
  CAF_CHECK_EQUAL(other.claim(), ids{});
  served.drain();
  gate.open();
  CAF_CHECK(served.stop().has_value());
  // The server may still be ending the sessions, with the group's turn.
  ids came;
  INBOX_UNTIL(s, !(came = other.claim()).empty());
  CAF_CHECK_EQUAL(came, ids{next});
}

CONFORMANCE("C-195", "services together have one row of a group in work") {
  stand s{where};
  s.add_many(100);
  for (int i = 0; i < 3; ++i)
    s.serve(in_order(s, {.workers = 4, .poll_interval = 1ms}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  const auto seen = s.seen.ids();
  CAF_CHECK_EQUAL(seen.size(), 100u);
  CAF_CHECK(std::ranges::is_sorted(seen));
  CAF_CHECK_EQUAL(s.seen.most_at_once(), 1u);
}

CONFORMANCE("C-544", "a second service takes a row once the first has ended") {
  calls others;
  door gate;
  door never;
  stand s{where};
  const auto first = s.add();
  const auto second = s.add();
  s.add();
  auto& served = s.serve(in_order(s), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  auto& other = s.serve(
    in_order(s, {.poll_interval = 10ms, .drain_timeout = 1ms}),
    others.answering(after(never, cut_short())));
  INBOX_UNTIL(s, s.figures(other).empty_claims >= 5);
  CAF_CHECK_EQUAL(others.size(), 0u);
  served.drain();
  gate.open();
  CAF_CHECK(served.stop().has_value());
  INBOX_UNTIL(s, others.size() == 1);
  CAF_CHECK_EQUAL(s.seen.ids(), ids{first});
  CAF_CHECK_EQUAL(others.ids(), ids{second});
}

CONFORMANCE("C-195", "groups run side by side") {
  door gate;
  stand s{where};
  s.add();
  s.add({.group = "letters"});
  auto& served = s.make_service();
  for (const char* name : {"emails", "letters"}) {
    auto queue = in_order(s);
    queue.name = name;
    served.serve(std::move(queue), s.seen.answering(after(gate, ack())));
  }
  unbox(served.start());
  INBOX_UNTIL(s, s.seen.size() == 2);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("C-195", "a batch of a group is one row") {
  std::atomic<int> called{0};
  std::atomic<std::size_t> largest{0};
  stand s{where};
  s.add_many(6);
  s.serve(in_order(s, {.batch = 4, .poll_interval = 1h}),
          adapt([&](batch<std::string>& rows) {
            ++called;
            largest = std::max(largest.load(), rows.size());
          }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(called.load(), 6);
  CAF_CHECK_EQUAL(largest.load(), 1u);
}

CONFORMANCE("C-196", "the cap moves a failing head out, and the group goes on") {
  stand s{where};
  const auto bad = s.add({.payload = "bad"});
  const auto good = s.add();
  s.serve(in_order(
            s, {.poll_interval = 1h, .max_attempts = 3, .dead_letter = "dead"}),
          [](const call& c, context&) {
            return c.payload == "bad" ? retry() : ack();
          });
  INBOX_UNTIL(s, s.settlements(good) == 1);
  CAF_CHECK_EQUAL(s.seen.ids(), (ids{bad, bad, bad, good}));
  CAF_CHECK(s.find(bad)->group == "dead");
}

CONFORMANCE("C-196", "after a crash the group waits for the lease's end") {
  stand s{where, {.priority = true}};
  const auto last = s.add({.priority = 3});
  const auto crashed = s.add({.priority = 2, .attempt = 2, .leased_for = 2s});
  const auto late = s.add({.priority = 1});
  const auto end = *s.find(crashed)->locked_until;
  s.serve(in_order(s, {.poll_interval = 10ms}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.ids(), (ids{late, crashed, last}));
  CAF_CHECK(s.seen.all()[0].at >= end);
}

CONFORMANCE("C-545", "a level at which a claim would wait is refused") {
  stand s{where};
  const auto queue = in_order(s, {}, transaction_mode::serializable);
  if (!is_lease(where))
    return check_refused(s.refusal_of(queue), errc::unsupported_fifo,
                         {"serializable", "emails", "locked_until"});
  s.add();
  s.serve(queue,
          writes_with_row(where, [](const auto&, context&) { return ack(); }));
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("C-084", "a lock key is the order's place in the advisory form") {
  table_spec spec;
  spec.name = "jobs";
  spec.columns = {{"id", column_role::id}, {"name", column_role::group}};
  spec.fifo = true;
  spec.lock_key = "jobs-{id}";
  check_refused(refusal(table::make(std::move(spec))),
                errc::invalid_description, {"put {name} into the lock_key"});
}

CONFORMANCE("C-263", "a head that falls due is found by a probe") {
  stand s{where};
  s.how_served.control_interval = 20ms;
  s.serve(in_order(s, {.poll_interval = 50ms}), ack());
  s.trickle({.due_in = 100ms});
  CAF_CHECK_EQUAL(s.seen.size(), 3u);
}
