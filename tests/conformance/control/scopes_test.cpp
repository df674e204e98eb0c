// Control rows and locks belong to the table that a name resolves to, and stay
// compatible with release 3c8a5c5, which the tests play by its statements.
#define CAF_SUITE conformance_scopes
#include "../operators.hpp"

#include <unistd.h>

#include "inbox/admin/admin.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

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

  /// Runs an hourly schedule once, at that time of one day.
  void run_schedule(const std::string& time) {
    const auto now = parse_time("2026-01-02 " + time).value();
    how_served.clock = [now] { return now; };
    auto& scheduler = make_service();
    scheduler.route("emails", bare().description);
    scheduler.schedule("@hourly", {.name = "emails"}, {.name = "reports"});
    unbox(scheduler.start());
    stop(scheduler);
  }

  /// The rows of the control table that release 3c8a5c5 would read.
  std::int64_t old_pauses() {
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

/// A tenant whose search path leads to a shared control table. That table holds
/// a pause, and neither the worker nor the operator owns it.
struct shared_control {
  shared_control() {
    shared.create_control_table();
    shared.db().run(old_pause);
    shared.db().run("GRANT USAGE ON SCHEMA " + shared.schema() + " TO PUBLIC");
    worker.grant("SELECT, UPDATE", shared.name("inbox_control"));
    ada.grant("SELECT, INSERT, UPDATE, DELETE", shared.name("inbox_control"));
    own.search(own.schema() + "," + shared.schema());
    ada.log_in();
  }

  void add_schedule() {
    shared.db().run("INSERT INTO inbox_control VALUES ('schedule', 'reports', "
                    "'2026-01-02T06:00:00.000000Z')");
  }

  subscription other_queue() const {
    return respelt(own.queue({}, "others"), "", "jobs");
  }

  bool worker_may(const std::string& privilege) {
    return own.db().count("SELECT has_table_privilege('" + worker.name()
                          + "', '" + own.name("inbox_control") + "', '"
                          + privilege + "')::integer")
           == 1;
  }

  void check_migrated() {
    const auto rows = own.name("inbox_control");
    CAF_CHECK_EQUAL(own.db().count("SELECT count(*) FROM " + rows
                                   + " WHERE value IN ('then by bob (scoped)', "
                                     "'2026-01-02T06:00:00.000000Z')"),
                    2);
    CAF_CHECK(worker_may("SELECT"));
    CAF_CHECK(worker_may("UPDATE"));
    CAF_CHECK(!worker_may("DELETE"));
  }

  tenant shared{cell::postgres_lease};
  tenant own{cell::postgres_lease};
  worker_login worker{shared};
  worker_login ada{own};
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
  CAF_CHECK_EQUAL(s.old_pauses(), 1);
  CAF_CHECK(ada.resume(s.bare()));
  CAF_CHECK(!ada.resume(s.qualified()));
  INBOX_UNTIL(s, s.figures(served).paused == 0);
  s.db().run(old_pause);
  CAF_CHECK(unbox(paused_since(ada.on(), ada.speaks(), s.qualified()))
            == "then by bob");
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
  CAF_CHECK_EQUAL(shared.old_pauses(), 1);
  CAF_CHECK(operator_beside{shared}.resume(a.qualified()));
  INBOX_UNTIL(a, a.figures(of_a).paused == 0);
}

CONFORMANCE("O-4", "tenants of a shared search path each get their scheduled jobs") {
  tenant shared{where};
  tenant a{where};
  tenant b{where};
  shared.create_control_table();
  shared.db().run("INSERT INTO inbox_control VALUES ('schedule', 'reports', "
                  "'2026-01-02T06:00:00.000000Z')");
  const worker_login without_create{b};
  shared.db().run("GRANT USAGE ON SCHEMA " + shared.schema() + " TO PUBLIC");
  without_create.grant("ALL", shared.name("inbox_control"));
  for (auto* each : {&a, &b})
    each->search(each->schema() + "," + shared.schema());
  without_create.log_in();
  for (const auto* time : {"07:10", "07:20", "08:10"})
    for (auto* each : {&a, &b, &shared})
      each->run_schedule(time);
  CAF_CHECK_EQUAL(a.count(), 2);
  CAF_CHECK_EQUAL(b.count(), 2);
  CAF_CHECK_EQUAL(shared.count(), 1); // it began after the slot of 07:00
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

CONFORMANCE("O-5", "a tenant's new control table takes over rows and readers") {
  tenant shared{where};
  tenant s{where};
  shared.create_control_table();
  s.search(s.schema() + "," + shared.schema());
  const worker_login worker{s};
  shared.db().run("GRANT USAGE ON SCHEMA " + shared.schema() + " TO PUBLIC");
  worker.grant("SELECT", "inbox_control");
  s.db().run("PREPARE old_probe AS SELECT 1 FROM inbox_control WHERE kind IN "
             "('pause', 'cancel') AND name = 'jobs others' LIMIT 1");
  CAF_CHECK(s.db().ask("EXECUTE old_probe").empty());
  s.db().run(old_pause);
  const operator_beside ada{s};
  worker.log_in();
  auto& served = s.serve(s.bare(), ack());
  CAF_CHECK_EQUAL(s.figures(served).paused, 1U);
  CAF_CHECK(ada.pause(respelt(s.queue({}, "others"), "", "jobs")));
  CAF_CHECK_EQUAL(s.db().ask("EXECUTE old_probe").size(), 1U);
  CAF_CHECK_EQUAL(s.old_pauses(), 1);
  CAF_CHECK(ada.resume(s.bare()));
  INBOX_UNTIL(s, s.figures(served).paused == 0);
  CAF_CHECK_EQUAL(shared.old_pauses(), 1); // it may hold other tenants
  s.stop(served);
}

CONFORMANCE("O-5", "a pause reaches a control table that comes first in the path") {
  tenant first{where};
  tenant s{where};
  first.create_control_table();
  first.db().run("DROP TABLE jobs");
  s.search(first.schema() + "," + s.schema());
  const operator_beside ada{s};
  auto& served = s.serve(s.bare(), ack());
  CAF_CHECK(ada.pause(s.bare()));
  CAF_CHECK_EQUAL(first.old_pauses(), 1);
  INBOX_UNTIL(s, s.figures(served).paused == 1);
  CAF_CHECK(ada.resume(s.bare()));
  CAF_CHECK_EQUAL(first.old_pauses(), 0);
  INBOX_UNTIL(s, s.figures(served).paused == 0);
  s.db().run(old_pause);
  INBOX_UNTIL(s, s.figures(served).paused == 1);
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

CAF_TEST(a new control table gets the privileges of other roles) {
  shared_control s;
  s.add_schedule();
  s.own.db().run("GRANT CREATE ON SCHEMA " + s.own.schema() + " TO "
                 + s.ada.name());
  CAF_CHECK(operator_beside{s.own}.pause(s.other_queue()));
  s.check_migrated();
}

CAF_TEST(a refused pause prints the whole migration of the control table) {
  shared_control s;
  const operator_beside ada{s.own};
  const auto refused = inbox::pause(ada.on(), ada.speaks(), s.other_queue(),
                                    "ada@host");
  CAF_REQUIRE(!refused);
  const std::string message = refused.error().message();
  const auto script = message.find("BEGIN;");
  CAF_REQUIRE(script != std::string::npos);
  s.add_schedule(); // the script copies the rows that exist when it runs
  s.own.db().run(message.substr(script));
  s.check_migrated();
  CAF_CHECK(ada.pause(s.other_queue()));
}
