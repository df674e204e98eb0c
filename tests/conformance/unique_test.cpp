// Tasks that are in their table once. Rows that are not to run meanwhile are
// due in an hour, and queues poll as rarely.
#define CAF_SUITE conformance_unique
#include "inbox/test/conformance.hpp"

#include <future>
#include <iostream>

using namespace inbox;
using namespace inbox::test;

namespace {

const subscription_settings rarely{.poll_interval = 1h};

new_row task(const std::string& key, const std::string& payload,
             duration delay = 1h) {
  return {.payload = payload, .delay = delay, .unique_key = key};
}

bool holds(stand& s, const row_id& id, const std::string& payload) {
  return s.db().count("SELECT count(*) FROM jobs WHERE id = "
                      + id.view().to_display()
                      + " AND payload = " + s.db().octets(payload))
         == 1;
}

/// Adds a task by hand in a transaction that stays open.
void begin_with(raw_database& by, const std::string& key) {
  by.run("BEGIN");
  by.run("INSERT INTO jobs (name, payload, task, retry_after) VALUES "
         "('emails', "
         + by.octets("by hand") + ", '" + key + "', "
         + by.instant(host_now() + 1h) + ")");
}

void drop_index(stand& s) {
  s.db().run(std::string{"DROP INDEX jobs_unique"}
             + (s.is_mariadb() ? " ON jobs" : ""));
}

/// Adds tasks by several services at a time.
/// @returns how many rows they made.
int add_by_many(stand& s, int keys, duration delay) {
  const auto add = [=](service& by) {
    int made = 0;
    for (int i = 0; i < 40; ++i) {
      const auto key = std::to_string(i % keys);
      const auto id = by.enqueue("emails", task(key, "x", delay));
      if (!id)
        std::clog << id.error().to_string() + "\n";
      made += id ? id->is_new() : 1000;
    }
    return made;
  };
  std::vector<std::future<int>> all;
  for (int i = 0; i < 4; ++i)
    all.push_back(std::async(std::launch::async, add,
                             std::ref(s.serve(s.queue(rarely), ack()))));
  int sum = 0;
  for (auto& one : all)
    sum += one.get();
  return sum;
}

} // namespace

CONFORMANCE("U-1", "what is there answers its id and changes nothing") {
  stand s{where, {.unique_key = true}};
  auto& served = s.serve(s.queue(rarely), ack());
  const new_row none{.payload = "without", .delay = 1h};
  const new_row rows[] = {task("a", "one"),   none, task("a", "two"),
                          task("b", "three"), none, task("b", "four")};
  const auto ids = unbox(served.enqueue_many("emails", rows));
  CAF_REQUIRE_EQUAL(ids.size(), 6u);
  CAF_CHECK_EQUAL(s.count(), 4);
  CAF_CHECK(ids[2] == ids[0] && ids[5] == ids[3]);
  CAF_CHECK(!(ids[1] == ids[4]) && ids[1].is_new() && ids[4].is_new());
  CAF_CHECK(ids[0].is_new() && ids[2].became == row_id::fate::kept);
  const auto again = unbox(served.enqueue("emails", task("a", "five")));
  CAF_CHECK(again == ids[0] && !again.is_new());
  CAF_CHECK(holds(s, again, "one"));
}

CONFORMANCE("U-1", "another index than the key's still refuses the row") {
  stand s{where, {.unique_key = true}};
  s.db().run(s.is_mariadb() ? "CREATE UNIQUE INDEX once ON jobs (payload(9))"
                            : "CREATE UNIQUE INDEX once ON jobs (payload)");
  auto& served = s.serve(s.queue(rarely), ack());
  unbox(served.enqueue("emails", task("a", "one")));
  const new_row rows[] = {task("b", "two"), task("c", "one")};
  check_refused(refusal(served.enqueue_many("emails", rows)), errc::constraint);
  CAF_CHECK_EQUAL(s.count(), 1);
}

CONFORMANCE("U-2", "whoever adds one key at a time makes one row") {
  stand s{where, {.unique_key = true}};
  CAF_CHECK_EQUAL(add_by_many(s, 20, 1h), 20);
  CAF_CHECK_EQUAL(s.count(), 20);
}

CONFORMANCE("U-2", "a key is free again when its row has ended") {
  stand s{where, {.unique_key = true}};
  const auto made = add_by_many(s, 1, {});
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.settlements(), made);
}

CONFORMANCE("U-3", "an adder that rolls back swallows nobody's row") {
  stand s{where, {.unique_key = true}};
  auto& served = s.serve(s.queue(rarely), ack());
  const auto other = s.client();
  for (const bool commits : {false, true}) {
    const std::string key = commits ? "kept" : "undone";
    begin_with(*other, key);
    auto added = std::async(std::launch::async, [&] {
      return served.enqueue("emails", task(key, "by the service"));
    });
    CAF_CHECK(added.wait_for(200ms) == std::future_status::timeout);
    other->run(commits ? "COMMIT" : "ROLLBACK");
    const auto id = unbox(added.get());
    CAF_CHECK_EQUAL(id.is_new(), !commits);
    CAF_CHECK(holds(s, id, commits ? "by hand" : "by the service"));
  }
  CAF_CHECK_EQUAL(s.count(), 2);
}

CONFORMANCE("U-4", "a waiting row is replaced, and begins anew") {
  stand s{where, {.headers = true, .unique_key = true, .replaces = true}};
  auto& served = s.serve(s.queue(rarely), ack());
  const auto id = unbox(served.enqueue("emails", task("a", "one")));
  s.db().run("UPDATE jobs SET attempt = 4");
  auto second = task("a", "two", 3h);
  second.headers = {{"lang", "en"}};
  const auto again = unbox(served.enqueue("emails", second));
  CAF_CHECK(again == id && again.became == row_id::fate::replaced);
  CAF_CHECK(holds(s, id, "two"));
  const auto row = s.find(*id.view().as_integer());
  CAF_REQUIRE(row.has_value());
  CAF_CHECK(row->attempt == 1 && *row->due > host_now() + 2h);
  unbox(served.enqueue("emails", task("a", "three", {})));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_REQUIRE_EQUAL(s.seen.size(), 1u);
  CAF_CHECK_EQUAL(s.seen.all()[0].payload, "three");
}

CONFORMANCE("U-4", "a row in work is not replaced") {
  door gate;
  stand s{where, {.unique_key = true, .replaces = true}};
  auto& served = s.serve(s.queue(rarely), after(gate, ack()));
  const auto id = unbox(served.enqueue("emails", task("a", "one", {})));
  INBOX_UNTIL(s, s.seen.size() == 1);
  const auto again = unbox(served.enqueue("emails", task("a", "two", {})));
  CAF_CHECK(again == id && again.became == row_id::fate::kept);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(unbox(served.enqueue("emails", task("a", "three"))).is_new());
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
}

CONFORMANCE("U-4", "who had a row before it was replaced does not end it") {
  door gate;
  stand s{where, {.unique_key = true, .replaces = true}};
  auto& served = s.serve(s.queue({.poll_interval = 5s, .lease = 2s}),
                         after(gate, ack()));
  unbox(served.enqueue("emails", task("a", "old", {})));
  INBOX_UNTIL(s, s.seen.size() == 1);
  s.end_leases();
  const auto again = unbox(served.enqueue("emails", task("a", "new", {})));
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(again.became == row_id::fate::replaced);
  CAF_CHECK_EQUAL(s.seen.all().back().payload, "new");
}

CONFORMANCE("U-5", "a finished row has its key where the index has that row") {
  stand s{where, {.processed_at = true, .unique_key = true}};
  auto& served = s.serve(s.queue(rarely), ack());
  const auto run = [&](int settled) {
    const auto id = unbox(served.enqueue("emails", task("a", "x", {})));
    INBOX_UNTIL(s, s.settlements() == settled);
    return id;
  };
  const auto id = run(1);
  const auto second = run(s.is_mariadb() ? 1 : 2);
  CAF_CHECK_EQUAL(second.is_new(), !s.is_mariadb()); // no index of some rows
  if (s.is_mariadb())
    return;
  drop_index(s);
  s.db().run("DELETE FROM jobs WHERE id = " + id.view().to_display());
  s.db().run("CREATE UNIQUE INDEX every_row ON jobs (task)");
  const auto third = unbox(served.enqueue("emails", task("a", "x", {})));
  CAF_CHECK(third == second && !third.is_new());
}

CONFORMANCE("U-6", "a key without a unique index is refused by name") {
  stand s{where, {.unique_key = true}};
  drop_index(s);
  check_refused(s.refusal_of(s.queue()), errc::schema,
                {"column \"task\"", "unique_key", "CREATE UNIQUE INDEX"});
}
