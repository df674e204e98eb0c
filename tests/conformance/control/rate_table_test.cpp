// The table inbox_rates, and the pace of pruning.
#define CAF_SUITE conformance_rate_table
#include "inbox/test/standard_stand.hpp"

#include <future>

#include "inbox/store/control/rate_pruning.hpp"
#include "inbox/store/control/rates.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

using rate_rows = std::vector<store::rate_row>;

constexpr time_point noon{duration{1'700'000'000'000'001}};

struct rate_client {
  explicit rate_client(stand& s)
    : source{unbox(s.make_pool().to)}, jobs{s.queue().description.name()} {
    unbox(link->open());
    jobs = unbox(store::resolve_for_rates(tables()));
  }

  [[nodiscard]] store::executor tables() const {
    return {*link, source->speaks(), jobs};
  }

  rate_rows exchange(const rate_rows& rows, std::int64_t stamp,
                     time_point idle_at = noon) const {
    return unbox(store::exchange_rates(tables(), rows, stamp, idle_at));
  }

  bool prune() {
    pace.begin_batch(*link);
    return unbox(pruning.prune_batch(tables(), pace));
  }

  shared_database source;
  table_name jobs;
  std::unique_ptr<connection> link = source->connect();
  store::rate_pruning pruning;
  store::prune_pace pace;
};

rate_rows rows_up_to(std::int64_t last_id) {
  rate_rows rows;
  for (std::int64_t id = 1; id <= last_id; ++id)
    rows.push_back({.id = id, .free_at = {noon + 1s}});
  return rows;
}

std::int64_t stored_rates(stand& s) {
  return s.db().count("SELECT count(*) FROM inbox_rates");
}

/// Tries 20 times to add a microsecond to each row.
/// @returns how many writes succeeded.
expected<std::int64_t> increment(const rate_client& client, rate_rows rows,
                                 std::int64_t stamp) {
  std::int64_t writes = 0;
  for (int round = 0; round < 20; ++round) {
    for (auto& row : rows)
      ++row.free_at.front();
    auto after = store::exchange_rates(client.tables(), rows, ++stamp, noon);
    if (!after)
      return std::unexpected(after.error());
    rows = std::move(*after);
    writes += std::ranges::count(rows, stamp, &store::rate_row::stamp);
  }
  return writes;
}

} // namespace

CAF_TEST(the doctor asks for the table and the ddl of a rate limit has it) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    const auto described = s.queue({.most_a_minute = 1});
    const auto errors = [&] {
      return std::ranges::count_if(
        unbox(s.api.doctor(described)), [](const finding& one) {
          return one.check == "rates" && one.how == finding::level::fault;
        });
    };
    CAF_CHECK_EQUAL(errors(), 0);
    s.db().run("DROP TABLE inbox_rates");
    CAF_CHECK_EQUAL(errors(), 1);
    CAF_CHECK(unbox(s.api.ddl(described)).contains("inbox_rates"));
  }
}

CAF_TEST(a row is written if it is missing or unchanged or idle) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    s.standard({.most_a_minute = 1});
    const rate_client client{s};
    std::int64_t stamp = 0;
    std::vector<time_point> stored;
    const auto writes = [&](std::int64_t known,
                            const std::vector<time_point>& times,
                            time_point idle_at) {
      const auto after
        = client
            .exchange(
              {{.id = 7}, {.id = INT64_MIN, .stamp = known, .free_at = times}},
              ++stamp, idle_at)
            .at(1);
      if (after.stamp == stamp)
        stored = times;
      CAF_CHECK(after.id == INT64_MIN && after.free_at == stored);
      return after.stamp == stamp;
    };
    CAF_CHECK(writes(99, std::vector(10, noon + 1s), noon));
    CAF_CHECK(!writes(0, {noon}, noon));
    CAF_CHECK(writes(1, {noon + 3s, noon}, noon));
    CAF_CHECK(!writes(1, {noon + 9s}, noon + 3s - 1us));
    CAF_CHECK(writes(1, {noon + 4s}, noon + 3s));
    CAF_CHECK(!writes(0, {}, noon + 3s));
    CAF_CHECK(writes(5, {}, noon));
    CAF_CHECK(writes(0, {noon + 1s}, noon - 1s));
  }
}

CAF_TEST(processes that list keys in opposite orders lose no write) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    s.standard({.most_a_minute = 1});
    const rate_client first{s};
    const rate_client second{s};
    const auto rows = rows_up_to(150);
    auto other = std::async(std::launch::async, [&] {
      return increment(second, {rows.rbegin(), rows.rend()}, 100);
    });
    auto writes = unbox(increment(first, rows, 200));
    writes += unbox(other.get());
    duration added{};
    for (const auto& row : first.exchange(rows, 300))
      added += row.free_at.front() - (noon + 1s);
    CAF_CHECK_GREATER_OR_EQUAL(writes, 20 * 150);
    CAF_CHECK_EQUAL(added.count(), writes);
  }
}

CAF_TEST(pruning deletes idle rows in batches and skips locked ones) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    s.standard({.most_a_minute = 1});
    rate_client client{s};
    auto rows = rows_up_to(1100);
    rows.back().free_at.push_back(host_now() + 1h);
    client.exchange(rows, 1);
    const auto claim = s.client();
    claim->run("BEGIN");
    if (!s.is_sqlite())
      claim->run("UPDATE inbox_rates SET stamp = 2 WHERE id = 1");
    CAF_CHECK(client.prune());
    CAF_CHECK(!client.prune());
    CAF_CHECK_EQUAL(stored_rates(s), s.is_sqlite() ? 1 : 2);
    claim->run("COMMIT");
    INBOX_UNTIL(s, !client.prune() && stored_rates(s) == 1);
  }
}

CAF_TEST(a service prunes the rates of its queues) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    const auto queue = s.standard({.most_a_minute = 1});
    rate_client{s}.exchange(rows_up_to(3), 1);
    s.serve(queue, ack());
    INBOX_UNTIL(s, stored_rates(s) == 0);
  }
}

CAF_TEST(pruning goes on soon after it has waited for a lock) {
  standard_stand s{cell::postgres_lease};
  s.serve(s.standard({.keep_finished = 1s}), ack());
  const auto migration = s.client();
  migration->run("BEGIN; LOCK inbox_jobs");
  INBOX_UNTIL(
    s,
    s.db().count(
      "SELECT count(*) FROM pg_stat_activity JOIN pg_locks USING (pid) WHERE "
      "relation = 'inbox_jobs'::regclass AND query LIKE 'SELECT finished_at%' "
      "AND query_start < now() - interval '1 second'")
      > 0);
  migration->run("COMMIT");
  s.enqueue("x");
  INBOX_UNTIL(s, s.jobs_where("1 = 1") == 0);
}

CAF_TEST(creating tables waits for a migration of another schema) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease}) {
    standard_stand s{where};
    s.db().run("DROP TABLE inbox_rates");
    auto rival = s.client();
    rival->run(where == cell::postgres_lease
                 ? "SELECT pg_advisory_lock(1768841848, 1)"
                 : "DO GET_LOCK('libinbox.migrate', 600)");
    admin api{s.make_pool(), {.log = [&](const auto&) { rival.reset(); }}};
    unbox(
      api.create_tables(unbox(s.jobs.to_subscription({.most_a_minute = 1}))));
    CAF_CHECK(rival == nullptr);
    CAF_CHECK_EQUAL(stored_rates(s), 0);
  }
}
