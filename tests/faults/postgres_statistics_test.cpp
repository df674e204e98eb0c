// Claims while the server knows nothing of what is in the table.
#define CAF_SUITE postgres_statistics
#include "jobs_fixture.hpp"

#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/standard_schema.hpp"
#include "inbox/table/outbox_tables.hpp"
#include "inbox/table/standard_table.hpp"

using namespace inbox;
using test::unbox;

namespace {

struct fixture : test::jobs_fixture {
  /// The queue keeps its rows, and the statistics are of an empty table.
  void create_stale(int count) {
    auto spec = test::jobs_table(schema());
    spec.columns.push_back(
      {"processed_at", column_role::processed_at, false, column_type::time});
    serve(std::move(spec));
    create();
    run("ALTER TABLE jobs SET (autovacuum_enabled = false)");
    run("ANALYZE jobs");
    run("INSERT INTO jobs (name, payload, retry_after, processed_at) SELECT "
        "'emails', convert_to(repeat('x', 100), 'UTF8'), now() + n * interval "
        "'1 microsecond' - interval '1 hour', CASE WHEN n % 3 = 0 THEN now() "
        "END FROM generate_series(1, "
        + std::to_string(count) + ") AS n");
  }

  value bound(const placeholder& p) {
    switch (p.what) {
      case placeholder::meaning::group: return std::string{"emails"};
      case placeholder::meaning::limit: return 1;
      case placeholder::meaning::mark:
        return value::copy_of(claim_start{}.at(p));
      default: return host_now();
    }
  }

  /// The server's plan, as the library's sessions have it.
  std::string plan_of(const statement& s) {
    std::vector<value> values;
    for (const auto& p : s.params)
      values.push_back(bound(p));
    return explained(s.text, values);
  }

  std::string explained(const std::string& text,
                        const std::vector<value>& values = {}) {
    std::string plan;
    const auto lines = run("EXPLAIN (COSTS OFF) " + text, values);
    for (std::size_t i = 0; i < lines->size(); ++i)
      plan += lines->at(i, 0).to_display() + "\n";
    return plan;
  }

  static std::string given(const placeholder& p) {
    switch (p.what) {
      case placeholder::meaning::group: return "'emails'";
      case placeholder::meaning::ids: return "'{1, 2}'";
      case placeholder::meaning::held_attempt: return "2";
      default: return "now()";
    }
  }

  /// The plan that a session keeps, whatever the values.
  std::string kept_plan_of(const statement& s) {
    run("PREPARE kept AS " + s.text);
    std::string values;
    for (const auto& p : s.params)
      values += (values.empty() ? "" : ", ") + given(p);
    auto plan = explained("EXECUTE kept(" + values + ")");
    run("DEALLOCATE kept");
    return plan;
  }

  void create_from(const standard_schema& steps) {
    for (const auto& migration : steps.migrations)
      for (const auto& text : migration)
        run(text);
  }

  /// Runs a claim. Returns the number of rows, and by how much a
  /// counter of `pg_stat_xact_user_tables` grew for the table `jobs`.
  std::pair<std::size_t, std::int64_t> count_claim(const subscription& queue,
                                                   const std::string& counter) {
    const auto claim = unbox(postgres::dialect{}.build(queue))->claim(10).text;
    std::vector<value> values;
    for (const auto& p : claim.params)
      values.push_back(bound(p));
    const auto read = [&] {
      return run("SELECT " + counter
                 + " FROM pg_stat_xact_user_tables WHERE "
                   "relid = 'jobs'::regclass")
        ->at(0, 0)
        .as_integer()
        .value_or(0);
    };
    run("BEGIN");
    const auto before = read();
    const auto rows = run(claim.text, values)->size();
    const auto grown = read() - before;
    run("COMMIT");
    return {rows, grown};
  }

  void check_kept_plans() {
    const auto claim = kept_plan_of(statements->claim(100).text);
    const auto ack = kept_plan_of(statements->at(event::ack).front());
    CAF_MESSAGE(claim << ack);
    CAF_CHECK(claim.find("using jobs_claim") != std::string::npos);
    CAF_CHECK(ack.find("using jobs_pkey") != std::string::npos);
    CAF_CHECK((claim + ack).find("Seq Scan") == std::string::npos);
  }
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(postgres_statistics_tests, fixture)

CAF_TEST(B02 a claim walks its index while the statistics are stale) {
  create_stale(150'000);
  for (const std::uint32_t limit : {1, 100}) {
    const auto plan = plan_of(statements->claim(limit).text);
    CAF_MESSAGE(plan);
    CAF_CHECK(plan.find("Index Scan using jobs_claim") != std::string::npos);
    CAF_CHECK(plan.find("Bitmap") == std::string::npos);
    CAF_CHECK(plan.find("Seq Scan") == std::string::npos);
  }
}

CAF_TEST(B02 plans last from an empty table to one of dead rows) {
  serve(test::jobs_table(schema()));
  create();
  run("ALTER TABLE jobs SET (autovacuum_enabled = false)");
  check_kept_plans();
  // The statistics of a quick queue are those of an empty table, however much
  // the server has not cleared away.
  for (const auto* live : {"0", "3"}) {
    run("INSERT INTO jobs (name) SELECT 'emails' FROM generate_series(1, "
        "20000)");
    run("DELETE FROM jobs WHERE id NOT IN (SELECT id FROM jobs LIMIT "
        + std::string{live} + ")");
    run("ANALYZE jobs");
    check_kept_plans();
  }
}

CAF_TEST(a claim on the standard table reads no delayed jobs) {
  const auto queue = unbox(standard_queue("emails", {.prefetch = 10}, "jobs"));
  create_from(postgres::standard_schemas{}.schema_of(postgres::dialect{},
                                                     queue.description.name()));
  run(
    "INSERT INTO jobs (queue, priority, run_at) SELECT 'emails', n % 3, now() "
    "+ interval '1 day' FROM generate_series(1, 5000) AS n");
  run("INSERT INTO jobs (queue, priority, run_at) SELECT 'emails', n, now() - "
      "interval '1 hour' FROM generate_series(-2, 5) AS n");
  const auto [claimed, read] = count_claim(queue,
                                           "idx_tup_fetch + seq_tup_read");
  CAF_CHECK_EQUAL(claimed, 8u);
  CAF_CHECK_LESS(read, 50);
}

CAF_TEST(a claim on the standard outbox writes no index entries) {
  const subscription queue{
    .name = "emails",
    .description = unbox(standard_outbox("jobs")),
    .settings = {.prefetch = 10, .ordered_by_key = true}};
  create_from(postgres::standard_schemas{}.outbox_schema_of(
    postgres::dialect{}, queue.description.name()));
  run(
    "INSERT INTO jobs (name, partition_key, run_at) SELECT 'emails', n, now() "
    "- interval '1 hour' FROM generate_series(1, 100) AS n");
  const auto [claimed, heap_only] = count_claim(queue, "n_tup_hot_upd");
  CAF_CHECK_EQUAL(claimed, 10u);
  CAF_CHECK_EQUAL(heap_only, 10);
}

CAF_TEST_FIXTURE_SCOPE_END()
