// A connection carries out what an order says, and previews the jobs of turns.
#define CAF_SUITE conformance_claim_order
#include "inbox/test/standard_stand.hpp"

#include "inbox/statements/bindings.hpp"
#include "inbox/statements/claim_start.hpp"
#include "inbox/statements/key_turn.hpp"
#include "inbox/table/outbox_tables.hpp"

#include <format>

using namespace inbox;
using namespace inbox::test;

namespace {

using job_ids = std::vector<std::int64_t>;

job_ids ids_in(const row_set& rows, std::size_t column) {
  job_ids ids;
  for (std::size_t at = 0; at < rows.size(); ++at)
    ids.push_back(rows.at(at, column).as_integer().value_or(0));
  return ids;
}

/// A connection that runs the statements of one queue.
class queue_connection {
public:
  queue_connection(const stand& place, const subscription& queue)
    : database_{unbox(place.make_pool().to)},
      connection_{database_->connect()},
      statements_{unbox(database_->speaks().build(queue))} {
    unbox(connection_->open());
  }

  [[nodiscard]] const turn_statements& turns() const {
    return *statements_->turns();
  }

  job_ids claim(claim_order order) {
    trip request;
    request.statements = statements_;
    request.claim = std::move(order);
    return ids_in(*unbox(*connection_->run(request, host_now()).claim).rows, 0);
  }

  shared_rows read(const statement& query, const key_turn& turn,
                   const std::string& prefix = "") {
    const auto parts = turns().takes_arrays && &query == &turns().preview
                         ? arrays_of_turns({&turn, 1})
                         : values_of_turn(turn);
    const bindings bound{
      .of = statements_->of(), .now = host_now(), .turn = parts};
    std::vector<value> values;
    for (const auto& param : query.params)
      values.push_back(value::copy_of(value_of(param, bound).value()));
    return unbox(connection_->execute(prefix + query.text, values)).rows;
  }

  job_ids preview(const key_turn& turn) {
    return ids_in(*read(turns().preview, turn), 3);
  }

  /// The query must use the index of turns, and sort nothing.
  void check_plan(const statement& query, const key_turn& turn) {
    const bool is_sqlite = database_->speaks().name() == "sqlite";
    const auto rows = read(query, turn,
                           is_sqlite ? "EXPLAIN QUERY PLAN " : "EXPLAIN ");
    std::string plan;
    for (std::size_t row = 0; row < rows->size(); ++row)
      for (std::size_t at = 0; at < rows->columns().size(); ++at)
        if (rows->columns()[at] != "possible_keys")
          plan.append(rows->at(row, at).as_octets().value_or("")).append(" ");
    const auto has = [&plan](const char* word) {
      return plan.find(word) != std::string::npos;
    };
    const bool is_good = has("jobs_turns") && !has("filesort") && !has("Sort")
                         && !has("B-TREE");
    CAF_CHECK_EQUAL(is_good ? "" : plan + "for " + query.text, "");
  }

private:
  shared_database database_;
  std::unique_ptr<connection> connection_;
  shared_statements statements_;
};

value key_named(const char* name) {
  return std::string{name};
}

/// Adds 4,096 jobs with these values in these columns.
void add_copies(stand& place, const subscription& queue,
                const std::string& columns, const std::string& values) {
  const auto& jobs = queue.description;
  place.db().run(std::format(
    "INSERT INTO {} ({}, {}, {}) WITH n AS (SELECT 1 UNION SELECT 2 UNION "
    "SELECT 3 UNION SELECT 4) "
    "SELECT '{}', 'x', {} FROM n a, n b, n c, n d, n e, n f",
    jobs.name().name(), jobs.find(column_role::group)->name,
    jobs.find(column_role::payload)->name, columns, queue.group(), values));
}

void add_history_and_backlog(stand& place, const subscription& queue) {
  const auto& jobs = queue.description;
  const auto key = jobs.find(column_role::partition_key)->name;
  add_copies(place, queue,
             key + ", " + jobs.find(column_role::processed_at)->name,
             "'b', '2020-01-01'");
  for (const auto* name : {"'a'", "'b'", "'b'", "'b'", "NULL"})
    add_copies(place, queue, key, name);
}

void check_plans(stand& place, const subscription& queue) {
  const auto& name = queue.description.name().name();
  // Statistics of a half-filled table would make the plans depend on timing.
  if (place.is_postgres())
    place.db().run("ALTER TABLE " + name + " SET (autovacuum_enabled = false)");
  if (place.is_mariadb())
    place.db().run("ALTER TABLE " + name + " STATS_AUTO_RECALC = 0");
  add_history_and_backlog(place, queue);
  for (const bool has_statistics : {false, true}) {
    if (has_statistics)
      place.db().run((place.is_mariadb() ? "ANALYZE TABLE " : "ANALYZE ")
                     + name);
    queue_connection link{place, queue};
    for (const auto jobs : {4U, 256U}) {
      for (const auto& key : {key_named("a"), key_named("b"), value{}})
        link.check_plan(link.turns().preview, {.key = key, .jobs = jobs});
      for (const auto& scan : link.turns().scans)
        link.check_plan(scan, {.key = key_named("a"), .jobs = jobs});
    }
  }
}

} // namespace

CAF_TEST(a table knows whether it is a standard one) {
  const auto jobs = unbox(standard_queue("q", {}, "other.name")).description;
  CAF_CHECK(jobs.layout() == table_layout::standard_jobs);
  CAF_CHECK(unbox(standard_outbox("out")).layout()
            == table_layout::standard_outbox);
  CAF_CHECK(unbox(jobs.with_custom({})) == jobs);
  CAF_CHECK(!is_standard_table(jobs.with_row_alone(std::int64_t{1})));
  auto spec = standard_spec(jobs.name());
  spec.columns.pop_back();
  CAF_CHECK(unbox(table::make(spec)).layout() == table_layout::described);
}

CAF_TEST(only the order that has marks begins at them) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease}) {
    standard_stand s{where};
    s.add_backlog("", 3);
    s.db().run("UPDATE inbox_jobs SET run_at = CASE WHEN id = 3 THEN run_at "
               "ELSE '2020-01-01' END");
    const priority_mark mark{.position = {.due = host_now() - 24h}};
    queue_connection link{s, s.standard()};
    CAF_CHECK_EQUAL(
      link.claim({.start = std::make_shared<claim_start>(std::vector{mark})}),
      job_ids{3});
    CAF_CHECK_EQUAL(link.claim({}), job_ids{1});
  }
}

CAF_TEST(a claim begins after the id of its order) {
  for (const auto where : {cell::postgres_row_lock, cell::mariadb_row_lock}) {
    stand s{where, {.retry_after = false}};
    const auto first = s.add({});
    const auto second = s.add({});
    queue_connection link{s, s.queue()};
    CAF_CHECK_EQUAL(link.claim({.after = value{second}}), job_ids{});
    CAF_CHECK_EQUAL(link.claim({.after = value{first}}), job_ids{second});
  }
}

CAF_TEST(jobs without a key are skipped only if the order says so) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    s.add_backlog("held", 100);
    s.add_backlog("", 1);
    queue_connection link{s, s.standard({.ordered_by_key = true})};
    CAF_CHECK_EQUAL(link.claim({}), job_ids{1});
    CAF_CHECK_EQUAL(link.claim({.skips_keyless = true}), job_ids{});
    CAF_CHECK_EQUAL(link.claim({.since = host_now()}).size(), 1U);
  }
}

CAF_TEST(a window yields the head of each key and all jobs without a key) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    s.add_backlog("a", 1, {.priority = 2});
    s.add_backlog("a", 2, {.priority = 1});
    s.add_backlog("", 2, {.priority = 1});
    s.add_backlog("b", 2, {.priority = 1});
    s.add_backlog("delayed", 1, {.delay = 1h});
    s.add_backlog("delayed", 2);
    queue_connection link{s, s.standard({.ordered_by_key = true})};
    CAF_CHECK_EQUAL(link.claim({.limit = 10}), (job_ids{4, 5, 6, 1}));
    CAF_CHECK_EQUAL(link.claim({.limit = 10}), job_ids{});
  }
}

CAF_TEST(a preview has the free jobs of a key in claim order with or without the index) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    for (const auto* key : {"a", "a", "a", "a", "a", "a", "", "b"})
      s.add_backlog(key, 1);
    for (const auto* change : {"finished_at = run_at WHERE id = 1",
                               "run_at = '2999-01-01' WHERE id = 2",
                               "locked_until = '2999-01-01' WHERE id = 3",
                               "priority = -1 WHERE id = 6"})
      s.db().run(std::string{"UPDATE inbox_jobs SET "} + change);
    for (const bool is_ordered : {false, true}) {
      const auto queue = unbox(s.jobs.to_subscription(
        {.ordered_by_key = is_ordered, .fair_by_key = true}));
      queue_connection link{s, queue};
      CAF_CHECK_EQUAL(link.preview({.key = key_named("a"), .jobs = 2}),
                      (job_ids{6, 4}));
      CAF_CHECK_EQUAL(link.preview({.key = {}, .jobs = 9}), job_ids{7});
      CAF_CHECK_EQUAL(
        ids_in(*link.read(link.turns().scans[0], {.key = {}, .jobs = 2}), 3),
        (job_ids{7, 6}));
      if (s.is_postgres())
        CAF_CHECK_EQUAL(
          link.preview(
            {.key = key_named("a"), .jobs = 9, .from = turn_position{}}),
          (job_ids{4, 5}));
      unbox(s.api.create_tables(queue));
    }
  }
}

CAF_TEST(scans and previews use the index of turns beside a history and large keys) {
  for (const auto where : lease_cells) {
    standard_stand standard{where};
    check_plans(standard, standard.standard({.fair_by_key = true}));
    stand described{
      where, {.priority = true, .processed_at = true, .partition_key = true}};
    const auto queue = described.queue({.fair_by_key = true});
    unbox(admin{described.make_pool()}.create_tables(queue));
    check_plans(described, queue);
  }
}
