// Most queues here poll once an hour, so a claim that does not follow a
// settlement by itself fails the test.
#define CAF_SUITE conformance_ordered_by_key
#include "inbox/test/conformance.hpp"

#include <future>

#include "inbox/admin.hpp"
#include "inbox/migrate.hpp"
#include "inbox/table/outbox_tables.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/test/handler_sql.hpp"
#include "ordered_stand.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::ordering;

CONFORMANCE("K-1", "three services keep each key's order through retries") {
  for (const bool keeps_finished : {false, true}) {
    key_history history;
    ordered_stand s{where, keeps_finished};
    s.add_in_turn(150, 9);
    for (int i = 0; i < 3; ++i)
      s.serve(s.ordered({.workers = 3, .poll_interval = 50ms}),
              [&](const call& job, context&) {
                return history.run(job.payload, job.id);
              });
    INBOX_UNTIL(s, s.settlements() == 150);
    history.check();
  }
}

CONFORMANCE("K-1", "transactional handlers keep each key's order") {
  key_history history;
  ordered_stand s{where};
  s.add_in_turn(60, 5);
  for (int i = 0; i < 2; ++i)
    s.serve(s.ordered({.workers = 2, .poll_interval = 50ms}),
            writes_with_row(where, [&](const lent_sql&, context& job) {
              return history.run(job.partition_key().to_display(),
                                 job.id().as_integer().value_or(0));
            }));
  INBOX_UNTIL(s, s.count() == 0);
  history.check();
}

CONFORMANCE("K-1", "a batch has one job of each key") {
  key_history history;
  std::atomic<std::size_t> largest = 0;
  ordered_stand s{where};
  for (int i = 0; i < 80; ++i)
    s.add({.payload = std::to_string(i),
           .partition_key = std::to_string(i / 2 % 8)});
  const auto key_of = [](int n) { return std::to_string(n / 2 % 8); };
  s.serve(s.ordered({.workers = 1, .batch = 5, .poll_interval = 1h}),
          adapt([&](batch<std::string>& jobs) {
            for (const auto& job : jobs)
              history.begin(key_of(std::stoi(job.value())),
                            std::stoi(job.value()));
            for (const auto& job : jobs)
              history.end(key_of(std::stoi(job.value())));
            largest = std::max(largest.load(), jobs.size());
          }));
  INBOX_UNTIL(s, s.count() == 0);
  history.check();
  CAF_CHECK_GREATER(largest.load(), 1U);
}

CONFORMANCE("K-1", "the next job of a key does not wait for a poll") {
  ordered_stand s{where};
  s.add_many(200, ", customer", ", 'a'");
  s.serve(s.ordered(), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(std::ranges::is_sorted(s.seen.ids()));
  CAF_CHECK_EQUAL(s.seen.most_at_once(), 1U);
}

CONFORMANCE("K-2", "a job that waits holds back its own key and no other") {
  ordered_stand s{where};
  s.add({.due_in = 1h, .partition_key = "delayed"});
  const auto failing = s.add_to("failing");
  const auto snoozing = s.add_to("snoozing");
  for (const std::string key : {"delayed", "failing", "snoozing"})
    s.add_many(400, ", customer", ", '" + key + "'");
  id_list expected{failing, snoozing};
  for (const auto* key : {"a", "z", "a", "z"})
    expected.push_back(s.add_to(key));
  expected.push_back(s.add());
  s.serve(s.ordered(), [&](const call& job, context&) {
    if (job.id == failing)
      return retry_after(1h);
    return job.id == snoozing ? snooze(1h) : ack();
  });
  INBOX_UNTIL(s, s.settlements() == 5 && s.seen.size() == 7);
  admin tool{s.make_pool()};
  INBOX_UNTIL(s, !unbox(tool.has_work(s.ordered())));
  auto ran = s.seen.ids();
  std::ranges::sort(ran);
  CAF_CHECK(ran == expected);
}

CONFORMANCE("K-2", "a running job holds back its own key and no other") {
  door gate;
  ordered_stand s{where};
  const auto slow = s.add_to("a");
  s.add_many(400, ", customer", ", 'a'");
  s.add_to("b");
  s.add_to("b");
  s.serve(s.ordered({.workers = 3, .poll_interval = 50ms}),
          [&gate, slow](const call& job, context& about) {
            if (job.id == slow)
              gate.wait(about);
            return job.id == slow ? retry_after(1h) : ack();
          });
  INBOX_UNTIL(s, s.settlements() == 2 && !s.seen.of(slow).empty());
  CAF_CHECK_EQUAL(s.seen.size(), 3U);
  gate.open();
}

CONFORMANCE("K-2", "jobs without a key run at the same time") {
  door gate;
  ordered_stand s{where};
  for (int i = 0; i < 3; ++i)
    s.add();
  s.serve(s.ordered({.workers = 3, .poll_interval = 50ms}), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 3);
  gate.open();
}

CONFORMANCE("K-2", "a dead letter frees its key, and a redrive runs first") {
  ordered_stand s{where};
  const auto queue = s.ordered(
    {.poll_interval = 50ms, .max_attempts = 1, .dead_letter = "dead"});
  const auto dying = s.add_to("a");
  const auto second = s.add_to("a");
  const auto waiting = s.add({.due_in = 1h, .partition_key = "a"});
  const auto last = s.add_to("a");
  std::atomic<bool> is_fixed = false;
  s.serve(queue, [&](const call& job, context&) {
    return job.id == dying && !is_fixed ? retry() : ack();
  });
  INBOX_UNTIL(s, !s.find(second));
  is_fixed = true;
  admin tool{s.make_pool()};
  unbox(tool.redrive(queue));
  INBOX_UNTIL(s, !s.find(dying));
  unbox(tool.cancel(queue, {value{waiting}}));
  INBOX_UNTIL(s, !s.find(last));
  CAF_CHECK_EQUAL(s.seen.ids(), (id_list{dying, second, dying, last}));
}

CONFORMANCE("K-3", "older jobs that commit late wait for the running one") {
  ordered_stand s{where};
  s.add_to("a", 1000);
  claimer_by_hand first{s, s.ordered()};
  CAF_CHECK_EQUAL(first.claim(), id_list{1000});
  s.add_many(400, ", id, customer", ", i, 'a'");
  s.add_to("b", 2000);
  CAF_CHECK_EQUAL((claimer_by_hand{s, s.ordered()}.claim()), id_list{2000});
}

CONFORMANCE("K-3", "late jobs run before those that still wait") {
  door gate;
  ordered_stand s{where};
  s.add_to("a", 20);
  s.add_to("a", 30);
  s.serve(s.ordered({.workers = 3, .poll_interval = 50ms}), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  s.add_to("a", 10);
  s.add_to("b", 40);
  INBOX_UNTIL(s, s.seen.size() >= 2);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.ids(), (id_list{20, 40, 10, 30}));
}

CONFORMANCE("K-4", "a claim sees the lease of a claim that began before it") {
  ordered_stand s{where};
  s.add_to("a", 20);
  claimer_by_hand first{s, s.ordered()};
  claimer_by_hand second{s, s.ordered()};
  // The first claim has written its lease and has not committed yet.
  const auto guard = first.statements().at(event::guard);
  const value group{"emails"};
  unbox(first.link().begin());
  unbox(first.link().execute(guard.front().text, {&group, 1}));
  unbox(first.link().execute("UPDATE " + s.name() + " SET locked_until = "
                               + s.db().instant(host_now() + 1h)
                               + " WHERE id = 20",
                             {}));
  s.add_to("a", 10);
  auto claimed = std::async(std::launch::async, [&] { return second.claim(); });
  INBOX_UNTIL(
    s, claimed.wait_for(0s) == std::future_status::ready
         || s.db().count(
              s.is_postgres()
                ? "SELECT count(*) FROM pg_stat_activity WHERE wait_event"
                  " = 'advisory' AND application_name = '"
                    + s.place_name() + "'"
                : "SELECT count(*) FROM information_schema.processlist "
                  "WHERE state = 'User lock'")
              > 0);
  unbox(first.link().commit());
  if (guard.size() > 1)
    unbox(first.link().execute(guard.back().text, {&group, 1}));
  CAF_CHECK_EQUAL(claimed.get(), id_list{});
}

CONFORMANCE("K-5", "the job of a crashed process runs first after its lease") {
  ordered_stand s{where};
  const id_list expected{s.add({.leased_for = 1h, .partition_key = "a"}),
                         s.add_to("a")};
  CAF_CHECK_EQUAL((claimer_by_hand{s, s.ordered()}.claim()), id_list{});
  s.end_leases();
  s.serve(s.ordered(), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(s.seen.ids() == expected);
}

CONFORMANCE("K-5", "the standard table keeps each key's order") {
  key_history history;
  stand s{where};
  const auto table = s.name("inbox_jobs");
  unbox(admin{s.make_pool()}.migrate(table));
  const auto add = [&](int jobs, const std::string& key) {
    s.db().run("INSERT INTO inbox_jobs (queue, payload, partition_key) WITH "
               "RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE"
               " i < "
               + std::to_string(jobs) + ") SELECT 'q', COALESCE(" + key
               + ", 'none'), " + key + " FROM n");
  };
  add(500, "'blocked'");
  s.db().run("UPDATE inbox_jobs SET run_at = " + s.db().instant(host_now() + 1h)
             + " WHERE id = 1");
  for (const auto* key : {"'a'", "'b'", "'a'"})
    add(20, key);
  add(1, "NULL");
  const auto queue = unbox(standard_queue(
    "q", {.workers = 3, .poll_interval = 50ms, .ordered_by_key = true}, table));
  for (int i = 0; i < 2; ++i)
    s.serve(queue, [&](const call& job, context&) {
      return history.run(job.payload, job.id);
    });
  INBOX_UNTIL(
    s, s.db().count("SELECT count(*) FROM inbox_jobs WHERE status = 'done'")
         == 61);
  history.check();
  CAF_CHECK(std::ranges::none_of(
    s.seen.all(), [](const call& job) { return job.payload == "blocked"; }));
}

CONFORMANCE("K-5", "a late job of the standard table waits for its key") {
  stand s{where};
  const auto table = s.name("inbox_jobs");
  unbox(admin{s.make_pool()}.migrate(table));
  const auto insert = "INSERT INTO inbox_jobs (queue, id, partition_key) ";
  claimer_by_hand hand{
    s, unbox(standard_queue("q", {.ordered_by_key = true}, table))};
  s.db().run(insert + std::string{"VALUES ('q', 20, 'a')"});
  CAF_CHECK_EQUAL(hand.claim(), id_list{20});
  s.db().run(insert + std::string{"VALUES ('q', 10, 'a'), ('q', 30, 'b')"});
  CAF_CHECK_EQUAL(hand.claim(), id_list{30});
}

CONFORMANCE("K-5", "an outbox record waits for a late one and one in flight") {
  stand s{where};
  const auto table = s.name("inbox_outbox");
  unbox(create_outbox(s.make_pool(), table));
  const subscription queue{.name = "q",
                           .description = unbox(standard_outbox(table)),
                           .settings = {.ordered_by_key = true}};
  CAF_CHECK(missing_key_indexes(s, queue).empty());
  claimer_by_hand hand{s, queue};
  const std::string insert
    = "INSERT INTO inbox_outbox (name, id, partition_key, payload) VALUES ";
  s.db().run(insert + "('q', 20, 'a', ''), ('q', 30, 'a', '')");
  CAF_CHECK_EQUAL(hand.claim(), id_list{20});
  s.db().run(insert + "('q', 10, 'a', '')");
  CAF_CHECK_EQUAL(hand.claim(), s.is_postgres() ? id_list{10} : id_list{});
  s.db().run("DELETE FROM inbox_outbox WHERE id = 10");
  CAF_CHECK_EQUAL(hand.claim(), id_list{});
  s.db().run("DELETE FROM inbox_outbox WHERE id = 20");
  CAF_CHECK_EQUAL(hand.claim(), id_list{30});
}

CONFORMANCE("K-1", "the start and the doctor name each missing index") {
  stand s{where, {.partition_key = true}};
  s.lock_key = "{customer}";
  const auto queue = s.queue({.ordered_by_key = true});
  const auto fixes = missing_key_indexes(s, queue);
  CAF_CHECK_EQUAL(fixes.size(), s.is_lease() ? 2U : 1U);
  s.serve(queue, ack());
  INBOX_UNTIL(s, s.logged("each claim reads all waiting") == fixes.size());
  for (const auto& fix : fixes)
    s.db().run(fix);
  CAF_CHECK(missing_key_indexes(s, queue).empty());
  CAF_CHECK(is_healthy(unbox(admin{s.make_pool()}.doctor(queue))));
}

CONFORMANCE("K-6", "what cannot keep the order is refused") {
  stand s{where, {.partition_key = true}};
  const auto refuses = [&](const subscription& queue, std::string_view part) {
    check_refused(s.refusal_of(queue), errc::invalid_setting,
                  {"ordered_by_key", part});
  };
  const auto queue = s.queue({.ordered_by_key = true});
  s.create("plain", {});
  refuses(s.queue({.ordered_by_key = true}, "emails", "plain"),
          "role partition_key");
  refuses(s.queue({.workers_by_key = true, .ordered_by_key = true}),
          "remove workers_by_key");
  refuses(s.queue({.most_at_once = 2, .ordered_by_key = true}),
          "remove most_at_once");
  if (s.is_advisory())
    return refuses(queue, "lock_key uses {id}");
  refuses(redescribed(queue, [](table_spec& spec) { spec.fifo = true; }),
          "remove fifo");
  if (s.is_mariadb() && !s.is_lease())
    check_refused(s.refusal_of(queue), errc::unsupported_form,
                  {"ordered_by_key", "locked_until"});
}
