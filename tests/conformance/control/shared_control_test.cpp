// Migrate converts the control rows that earlier releases stored in another
// schema of the search path.
#define CAF_SUITE conformance_shared_control
#include "tenants.hpp"

#include <format>

#include "inbox/values/short_id.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

enum class path_order : std::uint8_t { own_first, shared_first };
constexpr std::array path_orders{path_order::own_first,
                                 path_order::shared_first};

/// A tenant whose search path leads to the control table of another schema.
struct shared_control {
  explicit shared_control(path_order order = path_order::own_first) {
    shared.create_control_table();
    shared.db().run("DROP TABLE jobs");
    shared.db().run("GRANT USAGE ON SCHEMA " + shared.schema() + " TO PUBLIC");
    own.search(order == path_order::own_first
                 ? own.schema() + "," + shared.schema()
                 : shared.schema() + "," + own.schema());
  }

  void check_asks_for_migration(const failure& why) const {
    check_refused(why, errc::schema,
                  {shared.schema() + ".inbox_control", "inboxctl migrate"});
  }

  bool may(const worker_login& user, const std::string& privilege) {
    return own.db().count(std::format(
             "SELECT has_table_privilege('{}', '{}', '{}')::integer",
             user.name(), own.name("inbox_control"), privilege))
           == 1;
  }

  tenant shared{cell::postgres_lease};
  tenant own{cell::postgres_lease};
};

} // namespace

CAF_TEST(a pause in another schema refuses the start until it is migrated) {
  for (const auto order : path_orders) {
    shared_control s{order};
    s.shared.db().run(old_pause);
    s.own.add();
    const auto queue = s.own.bare();
    const operator_beside ada{s.own};
    s.check_asks_for_migration(s.own.refusal_of(queue));
    s.check_asks_for_migration(refusal(resume(ada.on(), ada.speaks(), queue)));
    s.check_asks_for_migration(
      refusal(paused_since(ada.on(), ada.speaks(), queue)));
    s.own.migrate();
    auto& served = s.own.serve(queue, ack());
    CAF_CHECK_EQUAL(s.own.figures(served).paused, 1U);
    CAF_CHECK(unbox(paused_since(ada.on(), ada.speaks(), queue))
              == "then by bob");
    CAF_CHECK_EQUAL(s.own.count(), 1);
    CAF_CHECK(ada.resume(queue));
    s.own.migrate(); // does not bring the pause back
    CAF_CHECK(!unbox(paused_since(ada.on(), ada.speaks(), queue)));
    INBOX_UNTIL(s.own, s.own.count() == 0);
    CAF_CHECK_EQUAL(s.shared.stored_pauses(), 1); // it may hold other tenants
  }
}

CAF_TEST(migrate creates nothing in an earlier schema of the path) {
  shared_control s{path_order::shared_first};
  const auto count_tables = [&s] {
    return s.shared.count("pg_tables WHERE schemaname = current_schema()");
  };
  const auto before = count_tables();
  s.own.migrate();
  CAF_CHECK_EQUAL(count_tables(), before);
  CAF_CHECK_EQUAL(s.own.count(s.own.name("inbox_ingested")), 0);
}

CAF_TEST(migrate hides no dead letters behind an earlier schema of the path) {
  shared_control s{path_order::shared_first};
  s.own.db().run("CREATE TABLE " + s.own.name("dead") + " (LIKE jobs)");
  table_spec spec;
  spec.name = "plain";
  spec.columns = {
    {.name = "id", .role = column_role::id, .type = column_type::integer},
    {.name = "attempt",
     .role = column_role::attempt,
     .type = column_type::integer}};
  const subscription queue{
    .name = "plain",
    .description = unbox(table::make(std::move(spec))),
    .settings = {.max_attempts = 2, .dead_letter = "dead"}};
  unbox(admin{s.own.make_pool()}.create_tables(queue));
  CAF_CHECK_EQUAL(
    s.shared.count(
      "pg_tables WHERE schemaname = current_schema() AND tablename = 'dead'"),
    0);
}

CAF_TEST(a missing workflow table is created beside the others) {
  shared_control s{path_order::shared_first};
  unbox(admin{s.own.make_pool()}.migrate(s.own.name("inbox_jobs")));
  s.own.db().run("DROP TABLE inbox_replies");
  unbox(admin{s.own.make_pool()}.migrate());
  CAF_CHECK_EQUAL(s.own.count(s.own.name("inbox_replies")), 0);
  CAF_CHECK_EQUAL(
    s.shared.count("pg_tables WHERE schemaname = current_schema() AND "
                   "tablename = 'inbox_steps'"),
    0);
}

CAF_TEST(a worker that cannot read the pauses of another schema says so) {
  shared_control s;
  const worker_login worker{s.own};
  worker.log_in();
  auto& served = s.own.serve(s.own.bare(), ack());
  CAF_CHECK_EQUAL(s.own.logged("pause and cancel", log_level::warning), 1U);
  s.own.stop(served);
}

CAF_TEST(a cancellation in another schema is migrated) {
  shared_control s;
  s.shared.db().run(
    "INSERT INTO inbox_control VALUES ('cancel', 'jobs emails 7', 'then')");
  s.check_asks_for_migration(s.own.refusal_of(s.own.bare()));
  s.own.migrate();
  CAF_CHECK_EQUAL(
    s.own.db().count("SELECT count(*) FROM " + s.own.name("inbox_control")
                     + " WHERE kind = 'cancel' AND name = 'jobs emails 7'"),
    1);
}

CAF_TEST(unconverted rows of other queues stop no worker and are never hidden) {
  shared_control s;
  s.shared.db().run(old_schedule);
  s.shared.db().run("INSERT INTO inbox_control VALUES ('pause', 'mails', 'x')");
  s.own.add();
  s.own.serve(s.own.bare(), ack());
  INBOX_UNTIL(s.own, s.own.count() == 0);
  const operator_beside ada{s.own};
  s.check_asks_for_migration(
    refusal(inbox::pause(ada.on(), ada.speaks(), s.own.bare(), "ada@host")));
}

CAF_TEST(a schedule in another schema neither skips nor repeats a slot) {
  for (const auto order : path_orders) {
    shared_control s{order};
    s.shared.db().run(old_schedule);
    s.check_asks_for_migration(refusal(s.own.make_scheduler("07:10").start()));
    CAF_CHECK_EQUAL(s.own.count(), 0);
    for (const auto* time : {"07:10", "07:20"}) {
      s.own.migrate();
      s.own.run_schedule(time);
      CAF_CHECK_EQUAL(s.own.count(), 1);
    }
  }
}

CAF_TEST(a schedule keeps its own cursor when another tenant is ahead) {
  shared_control s;
  // The rows of a tenant that took the slot of 07:00 in the shared table.
  s.own.create_control_table();
  s.own.run_schedule("06:10");
  s.own.run_schedule("07:10");
  s.shared.db().run(std::format(
    "INSERT INTO inbox_control SELECT kind, CASE kind WHEN 'schedule_cursor' "
    "THEN '{}' ELSE name END, CASE kind WHEN 'schedule_cursor' THEN value ELSE "
    "'2026-01-02T08:00:00.000000Z' END FROM {}",
    short_id(value_view::text(s.own.schema() + ".jobs | emails | reports")),
    s.own.name("inbox_control")));
  s.own.db().run("DROP TABLE " + s.own.name("inbox_control"));
  s.own.db().run("DELETE FROM jobs");
  // Another queue is migrated first, and no job shows the schedule's group.
  auto other = s.own.bare();
  other.name = "letters";
  unbox(admin{s.own.make_pool()}.create_tables(other));
  s.own.migrate();
  s.own.add();
  CAF_CHECK_EQUAL(s.shared.count("inbox_control"), 2);
  s.own.run_schedule("07:20");
  CAF_CHECK_EQUAL(s.own.count(), 1);
  s.own.run_schedule("08:10");
  CAF_CHECK_EQUAL(s.own.count(), 2);
}

CAF_TEST(a later position in the first table of the path is migrated) {
  shared_control s{path_order::shared_first};
  s.own.run_schedule("04:10");
  s.shared.db().run(old_schedule);
  s.check_asks_for_migration(refusal(s.own.make_scheduler("06:10").start()));
  s.own.migrate();
  s.own.run_schedule("06:10");
  CAF_CHECK_EQUAL(s.own.count(), 0);
}

CAF_TEST(a conversion that fails halfway changes nothing and can be repeated) {
  shared_control s{path_order::shared_first};
  s.shared.db().run(old_pause);
  s.shared.db().run(old_schedule);
  s.own.create_control_table();
  const auto alter = "ALTER TABLE " + s.own.name("inbox_control");
  s.own.db().run(alter + " ADD CONSTRAINT no_end CHECK (kind <> 'converted')");
  s.own.migrate();
  CAF_CHECK_EQUAL(s.own.count(s.own.name("inbox_control")), 0);
  s.check_asks_for_migration(s.own.refusal_of(s.own.bare()));
  s.own.db().run(alter + " DROP CONSTRAINT no_end");
  s.own.migrate();
  CAF_CHECK_EQUAL(s.own.figures(s.own.serve(s.own.bare(), ack())).paused, 1U);
}

CAF_TEST(a new control table gets the privileges of the shared one) {
  for (const bool has_old_rows : {false, true}) {
    shared_control s;
    const worker_login worker{s.own};
    worker.grant("SELECT, UPDATE", s.shared.name("inbox_control"));
    if (has_old_rows)
      s.shared.db().run(old_pause);
    s.own.migrate();
    CAF_CHECK(s.may(worker, "SELECT"));
    CAF_CHECK(s.may(worker, "UPDATE"));
    CAF_CHECK(!s.may(worker, "DELETE"));
  }
}
