#define CAF_SUITE conformance_commits
#include "inbox/test/conformance.hpp"

#include <algorithm>
#include <thread>

#include <caf/actor_system_config.hpp>
#include <caf/behavior.hpp>
#include <caf/event_based_actor.hpp>

#include "inbox/actors/message.hpp"
#include "inbox/delivery/batch.hpp"
#include "inbox/test/eventually.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Whether the first of three rows waited for the commit of the second.
bool shares_a_commit(cell where) {
  door gate;
  stand s{where};
  const auto first = s.add();
  const auto slow = s.add();
  const auto last = s.add();
  s.serve(s.queue({.commit_every = 10, .poll_interval = 1h}),
          [&](const call& c, context& about) {
            if (c.id == slow)
              gate.wait(about);
            return ack();
          });
  INBOX_UNTIL(s, s.seen.size() == 2);
  const bool waits = s.settlements(first) == 0;
  const auto opened = host_now() + 20ms;
  INBOX_UNTIL(s, host_now() > opened);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.of(last).size(), 1u);
  CAF_CHECK_EQUAL(s.settlements(), 3);
  return waits;
}

} // namespace

CONFORMANCE("C-221", "single rows share a commit, for ten milliseconds at most") {
  // A busy machine may take that long for the first row alone.
  CAF_CHECK(eventually([&] { return shares_a_commit(where); }));
}

CONFORMANCE("C-221", "rows that a commit had no time for are the next to run") {
  for (const bool is_session_wanted : {false, true}) {
    std::vector<std::int64_t> ran; // by the one worker
    stand s{where};
    s.sessions = 2;
    for (int n = 0; n < 20; ++n)
      s.add({.due_in = -1min * (20 - n)});
    auto& both = s.make_service();
    both.serve(s.queue({.workers = 1, .commit_every = 10, .poll_interval = 1h}),
               s.seen.answering([&](const call& c, context&) {
                 if (ran.empty())
                   std::this_thread::sleep_for(80ms);
                 ran.push_back(c.id);
                 return ack();
               }));
    if (is_session_wanted) // then the trip that gives rows back claims none
      both.serve(s.queue({.poll_interval = 50ms}, "others"),
                 s.seen.answering(ack()));
    unbox(both.start());
    INBOX_UNTIL(s, s.count() == 0);
    CAF_CHECK_EQUAL(ran.size(), 20u);
    CAF_CHECK(std::ranges::is_sorted(ran));
  }
}

CONFORMANCE("C-221", "most rows of a table end together while one is in work") {
  stand s{where};
  const auto held = s.add();
  s.add_many(150);
  if (s.is_mariadb())
    s.db().run("ANALYZE TABLE jobs");
  const auto other = s.client();
  other->run("BEGIN");
  other->ask("SELECT id FROM jobs WHERE id = " + std::to_string(held)
             + " FOR UPDATE");
  const auto& served = s.serve(s.queue({.batch = 150}),
                               adapt([](batch<std::string>&) {}));
  INBOX_UNTIL(s, s.figures(served).acked == 150);
  CAF_CHECK_EQUAL(s.settlements(), 150);
  CAF_CHECK(s.find(held).has_value());
}

CONFORMANCE("C-221", "rows whose end has to wait for a lock do not run again") {
  stand s{where};
  s.add_many(4);
  s.db().run("CREATE TABLE notes (job bigint PRIMARY KEY, FOREIGN KEY (job) "
             "REFERENCES jobs (id) ON DELETE CASCADE)");
  s.db().run("INSERT INTO notes SELECT max(id) FROM jobs");
  s.how_connected = waits_for_ever;
  const auto other = s.client();
  other->run("BEGIN");
  other->ask("SELECT job FROM notes FOR UPDATE");
  const auto& served = s.serve(s.queue({.batch = 4}),
                               adapt([](batch<std::string>&) {}));
  INBOX_UNTIL(s, s.figures(served).claimed >= 4);
  const auto claimed = host_now();
  INBOX_UNTIL(s, host_now() > claimed + 300ms); // time to meet the lock
  other->run("COMMIT");
  INBOX_UNTIL(s, s.figures(served).acked == 4);
  CAF_CHECK_EQUAL(s.figures(served).claimed, 4u);
  CAF_CHECK_EQUAL(s.settlements(), 4);
}

CONFORMANCE("C-221", "rows that refer to each other end in claim order") {
  stand s{where, {.priority = true}};
  s.db().run("ALTER TABLE jobs ADD parent bigint, ADD FOREIGN KEY (parent) "
             "REFERENCES jobs (id)");
  for (int id = 1; id <= 4; ++id)
    s.add({.id = id, .priority = 9 - id});
  s.db().run("UPDATE jobs SET parent = id - 1 WHERE id > 2");
  const auto& served = s.serve(s.queue({.batch = 4}),
                               adapt([](batch<std::string>&) {}));
  INBOX_UNTIL(s, s.figures(served).acked == 4);
  CAF_CHECK_EQUAL(s.figures(served).claimed, 4u);
  CAF_CHECK_EQUAL(s.settlements(), 4);
}

CONFORMANCE("C-221", "each row of a shared commit has an outcome of its own") {
  stand s{where};
  const auto later = s.add({.payload = "later"});
  const auto again = s.add({.payload = "again"});
  for (const char* payload : {"ack", "drop", "ack"})
    s.add({.payload = payload});
  s.serve(s.queue({.commit_every = 10, .poll_interval = 1h}),
          [](const call& c, context&) {
            if (c.payload == "later")
              return retry_after(1h);
            if (c.payload == "again" && c.attempt == 1)
              return retry();
            return c.payload == "drop" ? drop() : ack();
          });
  INBOX_UNTIL(s, s.count() == 1);
  CAF_CHECK_EQUAL(s.find(later)->attempt.value(), 2);
  CAF_CHECK_EQUAL(s.seen.of(again).size(), 2u);
  CAF_CHECK_EQUAL(s.settlements(), 4);
}

CONFORMANCE("C-221", "a lost session repeats every row of its commit") {
  door gate;
  stand s{where};
  const auto done = s.add();
  const auto slow = s.add();
  s.serve(s.queue({.commit_every = 10, .poll_interval = 50ms}),
          [&](const call& c, context& about) {
            if (c.id == slow)
              gate.wait(about);
            return ack();
          });
  INBOX_UNTIL(s, s.seen.size() == 2);
  const bool is_shared = s.settlements(done) == 0; // unless it took 10 ms
  s.cut_sessions();
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.of(done).size(), is_shared ? 2u : 1u);
  CAF_CHECK_EQUAL(s.seen.of(slow).size(), 2u);
  CAF_CHECK_EQUAL(s.settlements(), 2);
}

CONFORMANCE("C-221", "many rows that share commits are each settled once") {
  stand s{where};
  s.add_many(500);
  s.serve(s.queue({.workers = 4, .commit_every = 50, .poll_interval = 50ms}),
          ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 500u);
  CAF_CHECK_EQUAL(s.settlements(), 500);
}

CONFORMANCE("C-221", "only a function that takes rows one by one shares commits") {
  caf::actor_system_config config;
  caf::actor_system host{config};
  stand s{where};
  auto& served = s.make_service();
  served.serve(s.queue({.commit_every = 10}), host.spawn([]() -> caf::behavior {
    return {[](const message&) -> outcome { return ack(); }};
  }));
  check_refused(refusal(served.start()), errc::declaration,
                {"commit_every needs a function"});
}
