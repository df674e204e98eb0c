// Migrate creates each table of the library, and what lacks one says so.
#define CAF_SUITE conformance_needed_tables
#include "inbox/test/standard_stand.hpp"

#include "inbox/migrate.hpp"
#include "inbox/store/schema/needs.hpp"
#include "inbox/workflow.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

expected<void> start_workflows(standard_stand& s) {
  auto& served = s.make_service();
  served.serve(s.jobs, [](std::string, steps&) -> workflow<> { co_return; });
  return served.start().transform([&] { s.stop(served); });
}

} // namespace

CAF_TEST(migrate creates every table and again each one that is dropped) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    std::set<std::string> tables;
    for (const auto& needed : store::needs::grants)
      if (needed.table != store::needs::jobs
          && needed.table != store::needs::outbox)
        tables.emplace(needed.table.name);
    for (const auto& table : tables) {
      const auto rows = s.count(table);
      s.db().run("DROP TABLE " + s.name(table));
      unbox(inbox::migrate(s.make_pool(), s.name("inbox_jobs")));
      CAF_CHECK_EQUAL(s.count(table), rows);
    }
  }
}

CAF_TEST(a rate limit does not start without its table) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    s.db().run("DROP TABLE inbox_rates");
    s.enqueue("x", {.partition_key = "k"});
    const auto queue = unbox(s.jobs.to_subscription({.most_a_minute = 60}));
    check_refused(s.refusal_of(queue), errc::schema,
                  {"most_a_minute", "inbox_rates", "inboxctl migrate"});
    unbox(inbox::migrate(s.make_pool(), s.name("inbox_jobs")));
    s.serve(queue, ack());
    s.await_end();
    CAF_CHECK_EQUAL(s.count("inbox_rates"), 1);
  }
}

CAF_TEST(workflows do not start without any one of their tables) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    for (const auto* table : {"inbox_steps", "inbox_fan_outs", "inbox_children",
                              "inbox_messages", "inbox_replies"}) {
      s.db().run("DROP TABLE " + s.name(table));
      check_refused(refusal(start_workflows(s)), errc::schema,
                    {table, "inboxctl migrate"});
      unbox(s.api.migrate(s.name("inbox_jobs")));
    }
    CAF_CHECK(start_workflows(s).has_value());
  }
}

CAF_TEST(plain jobs run without the tables of other features) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    for (const auto* table : {"inbox_control", "inbox_processes", "inbox_rates",
                              "inbox_messages", "inbox_replies"})
      s.db().run("DROP TABLE " + s.name(table));
    s.enqueue("x");
    s.serve(unbox(s.jobs.to_subscription()), ack());
    s.await_end();
    CAF_CHECK_EQUAL(s.seen.size(), 1U);
  }
}

CAF_TEST(a command that lacks a table names migrate and changes nothing) {
  for (const auto where : lease_cells)
    for (const auto* table : {"inbox_messages", "inbox_replies"}) {
      standard_stand s{where};
      const auto queue = s.standard();
      s.enqueue("x", {.unique_key = "k"});
      s.db().run("DROP TABLE " + s.name(table));
      check_refused(refusal(s.api.erase(queue, {.key = "k"})), errc::schema,
                    {table, "inboxctl migrate"});
      CAF_CHECK_EQUAL(s.count("inbox_jobs"), 1);
    }
}
