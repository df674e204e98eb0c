// Two queues of one service, of which one is broken: the other goes on, and no
// row is lost.
#define CAF_SUITE conformance_neighbours
#include "inbox/test/conformance.hpp"

#include "inbox/delivery/batch.hpp"
#include "inbox/json.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// A service of a healthy queue "emails" in `jobs` and a queue in `broken`.
struct neighbours {
  explicit neighbours(cell where) : s{where} {
    s.create("broken", {.group = false});
  }

  service& serve(handler bad, subscription_settings how = {}) {
    auto& both = s.make_service();
    both.serve(s.queue({.workers = 2, .poll_interval = 50ms}),
               s.seen.answering(ack()));
    how.poll_interval = 50ms;
    both.serve(s.queue(how, "broken", "broken"), std::move(bad));
    unbox(both.start());
    return both;
  }

  /// The healthy queue works off a hundred rows, and meets nothing that it
  /// would wait after.
  void round(const service& both) {
    const auto before = s.seen.size();
    for (int i = 0; i < 100; ++i)
      s.add();
    INBOX_UNTIL(s, s.count() == 0);
    CAF_CHECK_EQUAL(s.seen.size(), before + 100);
    CAF_CHECK_EQUAL(s.figures(both, 0).failed_claims, 0u);
    CAF_CHECK_EQUAL(both.snapshot().sessions_lost, 0u);
  }

  calls bad;
  stand s;
};

} // namespace

CONFORMANCE("N-1", "a dropped table stops its own queue alone") {
  neighbours n{where};
  auto& both = n.serve(n.bad.answering(ack()));
  n.round(both);
  n.s.db().run("ALTER TABLE broken RENAME TO gone");
  INBOX_UNTIL(n.s, n.s.figures(both, 1).failed_claims >= 1);
  n.round(both);
  n.s.db().run("ALTER TABLE gone RENAME TO broken");
  n.s.add({}, "broken");
  INBOX_UNTIL(n.s, n.s.count("broken") == 0);
}

CONFORMANCE("N-1", "a table that is dropped at work leaves its neighbour alone") {
  door gate;
  neighbours n{where};
  for (int i = 0; i < 5; ++i)
    n.s.add({}, "broken");
  // A row lock at work would keep its table from being dropped.
  auto& both = n.serve(n.bad.answering([&](const call&, context& ctx) {
    if (is_lease(where))
      gate.wait(ctx);
    return ack();
  }),
                       {.workers = 2});
  INBOX_UNTIL(n.s, n.bad.size() >= 2);
  n.round(both);
  n.s.db().run("DROP TABLE broken");
  gate.open();
  INBOX_UNTIL(n.s, n.s.figures(both, 1).failed_claims >= 2);
  n.round(both);
  CAF_CHECK_EQUAL(n.s.logged("a claim failed"), 1u);
  n.s.create("broken", {.group = false});
  n.s.add({}, "broken");
  INBOX_UNTIL(n.s, n.s.count("broken") == 0);
}

CONFORMANCE("N-2", "a handler that always fails keeps its rows and its place") {
  neighbours n{where};
  for (int i = 0; i < 5; ++i)
    n.s.add({}, "broken");
  auto& both = n.serve(n.bad.answering([](const call&, context&) -> handled {
    return refuse(errc::handler_failed, "no such program");
  }),
                       {.workers = 2, .on_failure = retry_it});
  INBOX_UNTIL(n.s, n.s.figures(both, 1).failed >= 5);
  n.round(both);
  CAF_CHECK_EQUAL(n.s.count("broken"), 5);
  CAF_CHECK_EQUAL(n.s.settlements({}, "broken"), 0);
}

CONFORMANCE("N-3", "payloads that never decode hold only their own queue") {
  neighbours n{where};
  for (int i = 0; i < 5; ++i)
    n.s.add({.payload = "?"}, "broken");
  auto& both = n.serve(
    adapt([](const std::vector<int>&) {}),
    {.on_decode_failure = {failure_policy::kind::retry_after, 50ms, {}}});
  INBOX_UNTIL(n.s, n.s.figures(both, 1).undecodable >= 5);
  n.round(both);
  CAF_CHECK_EQUAL(n.s.count("broken"), 5);
}

CONFORMANCE("N-4", "a full database loses no row, and goes on with room") {
  stand s{where};
  s.sessions = 2; // the writer, and one that enqueues
  auto& served = s.serve(s.queue({.poll_interval = 50ms, .lease = 1s}), ack());
  INBOX_UNTIL(s, s.figures(served).empty_claims >= 1);
  // The limit holds for one session alone, so the service's own sets it.
  const auto pages = s.db().count("PRAGMA page_count");
  const auto limit_to = [&](std::int64_t most) {
    unbox(served.with_session([most](connection& on) -> expected<void> {
      const auto set = on.execute(
        "PRAGMA max_page_count = " + std::to_string(most), {});
      return set ? expected<void>{} : std::unexpected(set.error());
    }));
  };
  limit_to(pages + 1);
  const new_row large{.payload = std::string(1 << 20, 'x')};
  const auto why = refusal(served.enqueue("emails", large));
  check_refused(why, errc::full);
  CAF_CHECK(!why.message().empty());
  unbox(served.enqueue("emails", {.payload = "small"}));
  INBOX_UNTIL(s, s.count() == 0);
  limit_to(pages + 10'000);
  unbox(served.enqueue("emails", large));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.settlements(), 2);
}

CONFORMANCE("B69", "the last session stays free whatever shares the pool") {
  door gate;
  std::atomic<std::size_t> batches{0};
  stand s{where};
  s.sessions = 4;
  s.create("more", {.group = false});
  auto& both = s.make_service();
  both.serve(s.queue({.workers = 4, .poll_interval = 50ms}),
             s.seen.answering(after(gate, ack())));
  both.serve(
    s.queue({.workers = 4, .batch = 3, .poll_interval = 50ms}, "more", "more"),
    adapt([&](batch<std::string>&) {
      ++batches;
      gate.wait();
    }));
  for (int i = 0; i < 12; ++i) {
    s.add();
    s.add({}, "more");
  }
  unbox(both.start());
  // On SQLite, handlers may hold two of the four, and one queue can win both.
  INBOX_UNTIL(s, s.seen.size() + batches >= 2);
  for (int i = 0; i < 20; ++i) {
    unbox(both.enqueue("emails", new_row{}));
    unbox(both.enqueue("more", new_row{}));
  }
  CAF_CHECK_EQUAL(s.settlements() + s.settlements({}, "more"), 0); // all wait
  INBOX_UNTIL(s, both.snapshot().sessions_busy < 4);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0 && s.count("more") == 0);
  CAF_CHECK_EQUAL(s.settlements(), 32);
  CAF_CHECK_EQUAL(s.settlements({}, "more"), 32);
}

CONFORMANCE("B69", "handlers that enqueue never wait for each other") {
  calls others;
  stand s{where};
  s.sessions = 3;
  s.create("more", {.group = false});
  s.add_many(40);
  auto& both = s.make_service();
  both.serve(s.queue({.workers = 4, .poll_interval = 50ms}),
             s.seen.answering([&](const call&, context&) {
               unbox(both.enqueue("more", new_row{}));
               return ack();
             }));
  both.serve(s.queue({.workers = 2, .poll_interval = 50ms}, "more", "more"),
             others.answering(ack()));
  unbox(both.start());
  INBOX_UNTIL(s, s.count() == 0 && others.size() >= 40 && s.count("more") == 0);
  CAF_CHECK_EQUAL(s.settlements({}, "more"), 40);
  s.stop(both);
}

CONFORMANCE("C-133", "more queues than connections settle each job once") {
  stand s{where};
  constexpr int queues = 6;
  s.sessions = 3;
  auto& served = s.make_service();
  for (int n = 0; n < queues; ++n) {
    const auto name = "queue" + std::to_string(n);
    for (int job = 0; job < 15; ++job)
      s.add({.group = name});
    served.serve(s.queue({.poll_interval = 50ms}, name),
                 s.seen.answering([](const call& c, context&) {
                   return c.id % 5 == 0 && c.attempt == 1 ? retry() : ack();
                 }));
  }
  unbox(served.start());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.settlements(), queues * 15);
  CAF_CHECK_EQUAL(s.seen.size(), queues * (15u + 3));
}

CONFORMANCE("N-2", "queues that never run dry let an idle queue claim") {
  std::atomic<int> runs{0};
  stand s{where};
  auto& served = s.make_service();
  for (int n = 0; n < 8; ++n) {
    const auto name = "busy" + std::to_string(n);
    for (int job = 0; job < 8; ++job)
      s.add({.group = name});
    served.serve(s.queue({.workers = 2}, name),
                 adapt([&runs](std::string_view) {
                   ++runs;
                   return retry();
                 }));
  }
  served.serve(s.queue({.poll_interval = 50ms}), s.seen.answering(ack()));
  unbox(served.start());
  INBOX_UNTIL(s, runs > 100);
  for (std::size_t added = 1; added <= 3; ++added) {
    unbox(served.enqueue("emails", new_row{}));
    INBOX_UNTIL(s, s.seen.size() == added);
  }
}
