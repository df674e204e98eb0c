// What a limit costs the other jobs and the database, with many keys.
#define CAF_SUITE conformance_limited_claims
#include "inbox/test/standard_stand.hpp"
#include "observed_database.hpp"

#include "inbox/sqlite/transaction.hpp"

#include <format>

#include <SQLiteCpp/Database.h>
#include <sqlite3.h>

using namespace inbox;
using namespace inbox::test;

namespace {

/// Adds jobs whose key, payload and priority are expressions of `i`.
void add_numbered(standard_stand& s, int count, std::string_view values) {
  s.db().run(std::format(
    "INSERT INTO inbox_jobs (queue, partition_key, payload, priority) WITH "
    "RECURSIVE n(j) AS (SELECT 0 UNION ALL SELECT j + 1 FROM n WHERE j < 149) "
    "SELECT 'q', {} FROM (SELECT a.j * 150 + b.j AS i FROM n AS a, n AS b) AS "
    "n WHERE i < {} ORDER BY i",
    values, count));
}

void await_empty_claims(stand& s, const service& served, std::uint64_t count) {
  const auto before = stand::figures(served).empty_claims;
  INBOX_UNTIL(s, stand::figures(served).empty_claims >= before + count);
}

} // namespace

CAF_TEST(a limit keeps the claim order of the keys that are not at it) {
  for (const auto where : lease_cells)
    for (const bool has_index : {false, true})
      for (const bool has_waiting_key : {false, true}) {
        standard_stand s{where};
        subscription_settings settings{.most_at_once = 500, .prefetch = 10};
        if (has_waiting_key) {
          settings = {.most_a_minute = 7};
          s.add_backlog("waits", 150, {.priority = -9});
        }
        add_numbered(s, 300, "NULLIF(i % 70, 0), 'free', i % 3");
        s.serve(has_index ? s.standard(settings)
                          : unbox(s.jobs.to_subscription(settings)),
                ack());
        INBOX_UNTIL(s, std::ranges::count(s.ran(), "free") == 300);
        auto jobs = s.seen.all();
        std::erase_if(jobs, [](auto& job) { return job.payload != "free"; });
        const auto first = std::ranges::min(jobs, {}, &call::id).id;
        // Jobs of one claim may pass each other while they wait for permits.
        int early = 0;
        for (std::int64_t place = 0; place < 300; ++place) {
          const auto number = jobs[static_cast<std::size_t>(place)].id - first;
          early += ((number % 3) * 100) + (number / 3) > place + 50 ? 1 : 0;
        }
        CAF_CHECK_EQUAL(early, 0);
      }
}

CAF_TEST(a turn whose job another process took gets no less urgent job) {
  for (const auto where : lease_cells) {
    std::atomic<bool> has_raced{false};
    standard_stand s{where};
    s.add_backlog("waits", 20, {.priority = -9});
    for (const auto* key : {"a", "b"}) {
      s.enqueue("urgent", {.partition_key = key});
      s.enqueue("bulk", {.priority = 9, .partition_key = key});
    }
    const auto other = s.client();
    auto& served = s.make_service(observed(s.make_pool(), [&](auto& order) {
      if (order.turns && !has_raced.exchange(true))
        other->run(
          "DELETE FROM inbox_jobs WHERE partition_key = 'a' AND priority = 0");
    }));
    served.serve(s.standard({.most_a_minute = 2, .prefetch = 1}),
                 s.seen.answering(ack()));
    unbox(served.start());
    INBOX_UNTIL(s, s.seen.size() >= 5);
    CAF_CHECK_LESS(s.place_of("urgent"), s.place_of("bulk"));
  }
}

CAF_TEST(a rate holds for two services and across a restart) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    add_numbered(s, 1500, "i % 500, 'old', 0");
    const auto queue = s.standard({.workers = 4, .most_a_minute = 2});
    const auto begun = host_now();
    const std::array both{&s.serve(queue, ack()), &s.serve(queue, ack())};
    INBOX_UNTIL(s, s.jobs_where("status = 'done'") >= 1000);
    for (auto* served : both)
      s.stop(*served);
    const auto& restarted = s.serve(queue, ack());
    s.enqueue("new", {.partition_key = "another"});
    INBOX_UNTIL(s, std::ranges::count(s.ran(), "new") == 1);
    await_empty_claims(s, restarted, 2);
    CAF_CHECK_LESS_OR_EQUAL(
      std::ranges::count_if(s.seen.all(),
                            [&](auto& job) { return job.at < begun + 1min; }),
      1001);
    CAF_CHECK_EQUAL(stand::figures(restarted).snoozed, 0U);
  }
}

CAF_TEST(a rate counts behind a pooler and beside a transaction) {
  standard_stand pooled{cell::postgres_lease};
  pooled.prepared_statements = false;
  pooled.add_backlog("k", 30);
  pooled.serve(pooled.standard({.most_a_minute = 6000}), ack());
  pooled.await_end();
  CAF_CHECK_EQUAL(pooled.seen.size(), 30U);

  standard_stand s{cell::sqlite_lease};
  s.add_backlog("k", 30);
  s.serve(s.standard({.workers = 2, .most_a_minute = 6000}),
          adapt([](std::string_view, transaction<sqlite_db>&) {}));
  s.await_end();
  CAF_CHECK_EQUAL(s.logged("inbox_rates"), 0U);
}

CAF_TEST(a handler with the write lock shares its rate even if it fails) {
  for (const auto where : {cell::sqlite_lease, cell::sqlite_advisory}) {
    std::atomic<int> starts{0};
    std::atomic<int> starts_with_lock{0};
    stand s{where};
    const subscription_settings settings{
      .workers = 2, .most_a_minute = 3, .poll_interval = 50ms};
    const auto queue = s.queue(settings);
    unbox(admin{s.make_pool()}.create_tables(queue));
    s.add_many(8);
    s.opens = transaction_mode::immediate;
    const auto locking = s.queue(settings);
    auto& first = s.serve(
      locking, adapt([&](std::string_view, transaction<sqlite_db>& tx) {
        ++starts;
        const auto state = sqlite3_txn_state(tx->getHandle(), "main");
        starts_with_lock += state == SQLITE_TXN_WRITE ? 1 : 0;
        return retry();
      }));
    INBOX_UNTIL(s, starts >= 3);
    await_empty_claims(s, first, 2);
    s.stop(first);
    s.add();
    await_empty_claims(s, s.serve(queue, ack()), 3);
    CAF_CHECK_EQUAL(starts.load(), 3);
    CAF_CHECK_EQUAL(starts_with_lock.load(), 3);
    CAF_CHECK_EQUAL(s.seen.size(), 0U);
  }
}

CAF_TEST(a job that waits for its rate does not block a schema change) {
  stand s{cell::postgres_row_lock};
  s.how_connected = waits_for_ever;
  const auto queue = s.queue({.most_a_minute = 6000, .poll_interval = 50ms});
  unbox(admin{s.make_pool()}.create_tables(queue));
  const auto& served = s.serve(queue, ack());
  const auto change = s.client();
  change->run("BEGIN; SET LOCAL lock_timeout = '1min'; LOCK inbox_rates");
  s.add();
  INBOX_UNTIL(s, stand::figures(served).in_work == 1);
  change->run("LOCK jobs");
  CAF_CHECK_EQUAL(s.seen.size(), 0U);
  change->run("COMMIT");
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 1U);
}

CAF_TEST(without the index a large backlog is claimed without turns) {
  for (const auto where : lease_cells)
    for (const bool has_many_keys : {false, true}) {
      std::atomic<int> turns{0};
      door gate;
      standard_stand s{where};
      s.add_backlog("slow", 5);
      has_many_keys ? add_numbered(s, 3000, "i, 'free', 0")
                    : add_numbered(s, 21'000, "NULL, 'free', 0");
      auto& served = s.make_service(observed(
        s.make_pool(), [&](auto& order) { turns += order.turns ? 1 : 0; }));
      served.serve(s.jobs.to_subscription({.workers = 4, .most_at_once = 1}),
                   s.seen.answering([&](const call& job, context& about) {
                     if (job.payload == "slow")
                       gate.wait(about);
                     return ack();
                   }));
      unbox(served.start());
      INBOX_UNTIL(
        s, turns > 0
             || (s.seen.size() > 100 && stand::figures(served).snoozed > 0));
      CAF_CHECK_EQUAL(turns.load(), 0);
      gate.open();
    }
}

CAF_TEST(two spellings of a waiting key are not claimed again and again) {
  stand s{cell::mariadb_lease, {.partition_key = true}};
  s.db().run("ALTER TABLE jobs MODIFY customer varchar(9) COLLATE "
             "utf8mb4_general_ci");
  const auto queue = s.queue(
    {.workers = 4, .most_a_minute = 1, .poll_interval = 10ms});
  unbox(admin{s.make_pool()}.create_tables(queue));
  s.add_many(21, ", customer", ", 'ada'");
  s.add({.partition_key = "Ada"});
  const auto& served = s.serve(queue, ack());
  INBOX_UNTIL(s, stand::figures(served).empty_claims >= 100
                   || stand::figures(served).claimed >= 100);
  CAF_CHECK_LESS(stand::figures(served).claimed, 100U);
}
