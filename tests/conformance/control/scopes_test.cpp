// Control rows and locks belong to the table that a name resolves to. Migrate
// converts the rows that earlier releases stored in another schema.
#define CAF_SUITE conformance_scopes
#include "../operators.hpp"

#include <format>

#include <unistd.h>

#include "inbox/admin/admin.hpp"
#include "inbox/values/short_id.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

constexpr auto old_schedule = "INSERT INTO inbox_control VALUES ('schedule', "
                              "'reports', '2026-01-02T06:00:00.000000Z')";
constexpr auto old_pause = "INSERT INTO inbox_control (kind, name, value) "
                           "VALUES ('pause', 'jobs emails', 'then by bob')";

subscription respelt(subscription queue, const std::string& schema,
                     const std::string& name, bool fifo = false) {
  const auto& described = queue.description;
  table_spec spec;
  spec.schema = schema;
  spec.name = name;
  spec.columns.assign(described.columns().begin(), described.columns().end());
  spec.fifo = fifo;
  if (described.kind() == form::advisory)
    spec.lock_key = described.name().qualified() + "-{id}";
  queue.description = unbox(table::make(std::move(spec)));
  return queue;
}

/// A place whose services also find the table "jobs" by its bare name.
class tenant : public stand {
public:
  explicit tenant(cell where) : stand{where} {
    how_served.control_interval = 20ms;
    search(place_name());
  }

  void search(const std::string& path) {
    if (!is_postgres())
      return;
    session_options = {"search_path=" + path};
    db().run("SET search_path = " + path);
  }

  subscription bare(subscription_settings settings = {},
                    bool fifo = false) const {
    settings.poll_interval = 50ms;
    return respelt(queue(settings), "", "jobs", fifo);
  }

  subscription qualified(subscription_settings settings = {},
                         bool fifo = false) const {
    settings.poll_interval = 50ms;
    return is_sqlite() ? respelt(queue(settings), "main", "JOBS", fifo)
                       : respelt(queue(settings), schema(), "jobs", fifo);
  }

  void create_control_table() {
    db().run(
      control_table{operator_beside{*this}.speaks(), queue().description.name()}
        .ddl());
  }

  service& make_scheduler(const std::string& time) {
    const auto now = parse_time("2026-01-02 " + time).value();
    how_served.clock = [now] { return now; };
    auto& scheduler = make_service();
    scheduler.route("emails", bare().description);
    scheduler.schedule("@hourly", {.name = "emails"}, {.name = "reports"});
    return scheduler;
  }

  /// Runs an hourly schedule once, at that time of one day.
  void run_schedule(const std::string& time) {
    auto& scheduler = make_scheduler(time);
    unbox(scheduler.start());
    stop(scheduler);
  }

  void migrate() { unbox(admin{make_pool()}.create_tables(bare())); }

  /// The pauses in the control table that the search path leads to.
  std::int64_t stored_pauses() {
    return db().count("SELECT count(*) FROM inbox_control WHERE kind = 'pause' "
                      "AND name = 'jobs emails'");
  }
};

/// Claims on a connection of its own, and keeps what it gets.
class claimant {
public:
  claimant(tenant& place, const subscription& queue)
    : session_{place}, statements_{unbox(session_.speaks().build(queue))} {}

  std::size_t claim() const {
    trip request;
    request.statements = statements_;
    request.claim = claim_order{.number = 1, .limit = 1};
    return unbox(*session_.on().run(request, host_now()).claim).rows->size();
  }

private:
  operator_beside session_;
  shared_statements statements_;
};

/// A database user with privileges on the table "jobs" alone.
class worker_login {
public:
  explicit worker_login(tenant& place)
    : place_(place),
      user_{"w"
            + std::to_string(std::hash<std::string>{}(place.place_name()))} {
    if (place.is_postgres())
      place.db().run("CREATE ROLE " + user_ + "; GRANT USAGE ON SCHEMA "
                     + place.schema() + " TO " + user_);
    else
      place.db().run("CREATE USER " + account());
    grant("SELECT, INSERT, UPDATE, DELETE", place.name());
  }
  ~worker_login() {
    if (place_.is_postgres())
      place_.db().run("DROP OWNED BY " + user_);
    place_.db().run("DROP USER " + account());
  }
  worker_login(const worker_login&) = delete;
  worker_login& operator=(const worker_login&) = delete;

  void grant(const std::string& privileges, const std::string& table) const {
    place_.db().run("GRANT " + privileges + " ON " + table + " TO "
                    + account());
  }

  const std::string& name() const { return user_; }

  /// From now on the place's services connect as this user.
  void log_in() const {
    if (place_.is_postgres())
      place_.session_options.push_back("role=" + user_);
    else
      place_.other_url = place_.over_tcp(0, user_);
  }

private:
  std::string account() const {
    return place_.is_postgres() ? user_ : user_ + "@'127.0.0.1'";
  }

  tenant& place_;
  std::string user_;
};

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

/// A job was postponed or passed over, or else it has run.
bool has_met_limit(const queue_snapshot& queue) {
  return queue.snoozed + queue.acked + queue.empty_claims > 0;
}

} // namespace

CONFORMANCE("O-4", "a pause holds under every spelling of the table") {
  tenant s{where};
  const operator_beside ada{s};
  auto& served = s.serve(s.bare(), ack());
  CAF_CHECK(ada.pause(s.qualified()));
  CAF_CHECK(!ada.pause(s.bare()));
  INBOX_UNTIL(s, s.figures(served).paused == 1);
  CAF_CHECK_EQUAL(s.stored_pauses(), 1);
  CAF_CHECK(ada.resume(s.bare()));
  CAF_CHECK(!ada.resume(s.qualified()));
  INBOX_UNTIL(s, s.figures(served).paused == 0);
  s.db().run(old_pause);
  CAF_CHECK(unbox(paused_since(ada.on(), ada.speaks(), s.qualified()))
            == "then by bob");
}

CAF_TEST(a pause that is stored under another spelling holds until a resume) {
  tenant s{cell::sqlite_lease};
  s.create_control_table();
  s.db().run(
    "INSERT INTO inbox_control VALUES ('pause', 'JOBS emails', 'then')");
  s.migrate();
  auto& served = s.serve(s.bare(), ack());
  CAF_CHECK_EQUAL(s.figures(served).paused, 1U);
  CAF_CHECK(operator_beside{s}.resume(s.bare()));
  CAF_CHECK_EQUAL(s.count("inbox_control"), 0);
}

CONFORMANCE("O-4", "a pause holds one tenant of a shared search path") {
  tenant shared{where};
  tenant a{where};
  tenant b{where};
  for (auto* each : {&a, &b})
    each->search(each->schema() + "," + shared.schema());
  CAF_CHECK(operator_beside{shared}.pause(shared.bare()));
  auto& of_a = a.serve(a.bare(), ack());
  CAF_CHECK_EQUAL(a.figures(of_a).paused, 0U);
  CAF_CHECK(operator_beside{a}.pause(a.bare()));
  INBOX_UNTIL(a, a.figures(of_a).paused == 1);
  CAF_CHECK_EQUAL(b.figures(b.serve(b.bare(), ack())).paused, 0U);
  CAF_CHECK(!operator_beside{b}.resume(b.bare()));
  CAF_CHECK_EQUAL(shared.stored_pauses(), 1);
  CAF_CHECK(operator_beside{shared}.resume(a.qualified()));
  INBOX_UNTIL(a, a.figures(of_a).paused == 0);
}

CONFORMANCE("O-4", "tenants of a shared search path each get their scheduled jobs") {
  tenant shared{where};
  tenant a{where};
  tenant b{where};
  shared.create_control_table();
  shared.db().run(old_schedule);
  for (auto* each : {&a, &b}) {
    each->search(each->schema() + "," + shared.schema());
    each->migrate();
  }
  for (const auto* time : {"07:10", "07:20", "08:10"})
    for (auto* each : {&a, &b, &shared})
      each->run_schedule(time);
  CAF_CHECK_EQUAL(a.count(), 2);
  CAF_CHECK_EQUAL(b.count(), 2);
  CAF_CHECK_EQUAL(shared.count(), 2);
}

CONFORMANCE("O-4", "a limit counts the jobs of every spelling and of no other tenant") {
  door gate;
  tenant s{where};
  tenant other{where};
  const subscription_settings one{.most_at_once = 1, .prefetch = 1};
  s.add();
  s.serve(s.bare(one), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  s.add();
  if (s.is_mariadb())
    s.other_url = other.address(); // another default database
  auto& second = s.serve(s.qualified(one), ack());
  INBOX_UNTIL(s, has_met_limit(s.figures(second)));
  CAF_CHECK_EQUAL(s.seen.size(), 1U);
  other.add();
  other.serve(other.bare(one), ack());
  INBOX_UNTIL(other, other.count() == 0);
  gate.open();
}

CONFORMANCE("O-4", "a FIFO group has one turn under every spelling") {
  tenant s{where};
  s.add({.id = 2});
  const claimant first{s, s.bare({}, true)};
  CAF_CHECK_EQUAL(first.claim(), 1U);
  s.add({.id = 1, .due_in = -1h}); // late, and before the running job
  CAF_CHECK_EQUAL((claimant{s, s.qualified({}, true)}.claim()), 0U);
}

CONFORMANCE("O-4", "tenants do not wait for each other's FIFO turn") {
  tenant a{where};
  tenant b{where};
  a.add();
  b.add();
  const claimant first{a, a.bare({}, true)};
  CAF_CHECK_EQUAL(first.claim(), 1U);
  CAF_CHECK_EQUAL((claimant{b, b.bare({}, true)}.claim()), 1U);
}

CONFORMANCE("O-6", "a worker that cannot read a pause says so in the log and the doctor") {
  tenant s{where};
  const operator_beside ada{s};
  const worker_login worker{s};
  ada.pause(s.queue());
  worker.log_in();
  const auto complaints = [&s] {
    const auto all = unbox(admin{s.make_pool()}.doctor(s.queue()));
    return std::ranges::count(all, "control", &finding::check);
  };
  auto& served = s.serve(s.queue(), ack());
  CAF_CHECK_EQUAL(s.logged("pause and cancel", log_level::warning), 1U);
  CAF_CHECK_EQUAL(complaints(), 1);
  s.stop(served);
  worker.grant("SELECT", s.name("inbox_control"));
  CAF_CHECK_EQUAL(complaints(), 0);
}

CAF_TEST(a rate limit does not start without its grant) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease}) {
    tenant s{where};
    s.migrate();
    const worker_login worker{s};
    worker.log_in();
    const auto queue = s.queue({.most_a_minute = 60});
    check_refused(s.refusal_of(queue), errc::schema, {"GRANT", "inbox_rates"});
    worker.grant("SELECT, INSERT, UPDATE, DELETE", s.name("inbox_rates"));
    s.add();
    worker.grant("INSERT", s.name("settlements"));
    auto& served = s.serve(queue, ack());
    INBOX_UNTIL(s, s.seen.size() == 1);
    CAF_CHECK_EQUAL(s.count("inbox_rates"), 1);
    s.stop(served);
  }
}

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
