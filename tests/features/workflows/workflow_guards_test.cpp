// What protects a plain handler also protects a workflow and its steps.
#define CAF_SUITE workflow_guards
#include "inbox/actors/outbox.hpp"
#include "inbox/mysql/transaction.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/replay/run_loader.hpp"
#include "inbox/sqlite/pool.hpp"
#include "inbox/test/handler_sql.hpp"
#include "inbox/test/workflow_checks.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::workflow_checks;

namespace {

template <class Db>
void steps_leave_a_connection_free(shop& at) {
  constexpr int pool_size = 8;
  std::atomic<int> begun{0};
  std::atomic<int> in_step{0};
  std::atomic<bool> may_end{false};
  const stops_first guard{at};
  std::vector<value> ids(pool_size);
  std::ranges::generate(ids, [&at] { return at.add(); });
  auto settings = shop::settings();
  settings.workers = pool_size;
  settings.lease = 6s;
  const auto body = [&](text, steps& s) -> workflow<int> {
    ++begun;
    // A claim does not take the last connection either, so all claims go first.
    eventually([&] { return begun >= pool_size; });
    co_await s.step("long", [&](transaction<Db>&) {
      ++in_step;
      eventually([&] { return may_end.load(); });
    });
    co_return 1;
  };
  unbox(at.server->serve(at.jobs, body, settings).start());
  CAF_REQUIRE(
    eventually([&] { return begun == pool_size && in_step >= pool_size - 1; }));
  CAF_CHECK(is_extended(at, ids.front()));
  CAF_CHECK_EQUAL(in_step.load(), pool_size - 1);
  may_end = true;
  for (const auto& id : ids)
    CAF_CHECK_EQUAL(at.await_end(id), "1");
  CAF_CHECK_EQUAL(in_step.load(), pool_size);
}

/// One step ends as the lock begins, and one after the stored lease has ended.
template <class Db>
void steps_outlast_a_lock(shop& at) {
  constexpr duration lease = 3s;
  std::atomic<int> runs{0};
  std::atomic<bool> is_locked{false};
  std::atomic<bool> has_lapsed{false};
  const stops_first guard{at};
  const std::array ids{at.add("early"), at.add("late")};
  auto settings = shop::settings();
  settings.lease = lease;
  const auto body = [&](text when, steps& s) -> workflow<int> {
    co_await s.step("first", [] {});
    co_await s.step("pay", [&](transaction<Db>&) {
      ++runs;
      eventually([&] { return when == "early" ? +is_locked : +has_lapsed; });
    });
    co_return 1;
  };
  unbox(at.server->serve(at.jobs, body, settings).start());
  CAF_REQUIRE(eventually([&] { return runs == 2; }));
  const auto application = at.client();
  application->run("BEGIN");
  application->run("SELECT id FROM inbox_jobs FOR UPDATE");
  is_locked = true;
  std::this_thread::sleep_for(lease + 1200ms); // A lease end is rounded up.
  has_lapsed = true;
  std::this_thread::sleep_for(500ms);
  application->run("ROLLBACK");
  for (const auto& id : ids)
    CAF_CHECK_EQUAL(at.await_end(id), "1");
  CAF_CHECK_EQUAL(runs.load(), 2);
}

/// The clock goes back after the claim, so an extension moves the lease's end
/// before the claimed one. A lock then outlasts that lease.
template <class Db>
void step_outlasts_a_shortened_lease(shop& at) {
  std::atomic<int> runs{0};
  std::atomic<bool> has_lapsed{false};
  const stops_first guard{at};
  auto settings = shop::settings();
  settings.lease = 3s;
  const auto body = [&](text, steps& s) -> workflow<int> {
    co_await s.step("pay", [&](transaction<Db>&) {
      ++runs;
      eventually([&] { return has_lapsed.load(); });
    });
    co_return 1;
  };
  unbox(at.server->serve(at.jobs, body, settings).start());
  at.ahead = 1h;
  const auto id = at.add();
  CAF_REQUIRE(eventually([&] { return runs == 1; }));
  at.ahead = 0s;
  const auto ends_before = [&at](time_point time) {
    return count_rows(at,
                      "inbox_jobs WHERE locked_until < " + at.db->instant(time))
           == 1;
  };
  CAF_REQUIRE(eventually([&] { return ends_before(host_now() + 1min); }));
  const auto application = at.client();
  application->run("BEGIN");
  application->run("SELECT id FROM inbox_jobs FOR UPDATE");
  CAF_REQUIRE(eventually([&] { return ends_before(host_now()); }));
  has_lapsed = true;
  std::this_thread::sleep_for(500ms); // The step's write waits for the row.
  application->run("ROLLBACK");
  CAF_CHECK_EQUAL(at.await_end(id), "1");
  CAF_CHECK_EQUAL(runs.load(), 1);
}

/// Creates the table `flows`, in which a released job seems to have a lease
/// that has just expired.
subscription create_queue_with_default_now(shop& at) {
  auto spec = standard_spec(unbox(table_name::parse(at.name_of("flows"))));
  std::erase_if(spec.columns, [](const table_column& column) {
    return column.role == column_role::priority;
  });
  subscription flows{.name = "flows",
                     .description = unbox(table::make(spec)),
                     .settings = shop::settings()};
  flows.settings.lease = 1min;
  flows.settings.max_attempts = 3;
  unbox(at.operators.create_tables(flows));
  at.db->run("ALTER TABLE flows ALTER COLUMN locked_until "
             "SET DEFAULT (CURRENT_TIMESTAMP(6))");
  return flows;
}

/// A worker stalls in a step until its lease has expired, and another worker's
/// clean-up has begun to sleep.
template <class Db>
void stall_during_cancel(shop& at) {
  std::atomic<bool> has_begun{false};
  std::atomic<bool> may_end{false};
  const stops_first guard{at};
  const auto flows = create_queue_with_default_now(at);
  const auto body = [&](text, steps& s) -> workflow<> {
    co_await s.handle_cancel(cancel_at::waits_and_steps);
    try {
      co_await s.step("charge", [&](transaction<Db>&) {
        has_begun = true;
        eventually([&] { return may_end.load(); });
      });
      co_return;
    } catch (const workflow_cancelled&) { // NOLINT(bugprone-empty-catch)
      // The clean-up follows, since a catch block cannot co_await.
    }
    co_await s.sleep("clean up", 1h);
  };
  unbox(at.server->serve(flows, body).start());
  unbox(at.server->enqueue("flows", {.payload = "x"}));
  CAF_REQUIRE(eventually([&] { return has_begun.load(); }));
  at.server->drain(); // so that it does not claim the job again
  at.db->run("UPDATE flows SET locked_until = "
             + at.db->instant(host_now() - 10s));
  unbox(at.operators.cancel(flows, {1}, {.wait = 0s}));
  service other{at.make_pool(), {.log = [](const log_entry&) {}}};
  unbox(other.serve(flows, body).start());
  CAF_REQUIRE(eventually([&] {
    return count_rows(at, "flows WHERE status <> 'running'") == 1
           && count_rows(at, "inbox_steps WHERE name = 'clean up'") == 1;
  }));
  may_end = true;
  at.server.reset();
  CAF_CHECK_EQUAL(count_rows(at, "inbox_steps WHERE name = 'charge'"), 0);
}

/// Runs a workflow whose first step calls `interrupt`, and whose next line adds
/// children. With a layer, a workflow has a thread of its own.
void stop_before_children(
  shop& at, subscription_settings settings, bool has_layer,
  const std::function<void(const context&)>& interrupt) {
  at.restart();
  if (has_layer)
    at.server->layer([](const delivery& job, context& about,
                        const handler& next) { return next(job, about); });
  const auto body = [&](text, steps& s) -> workflow<> {
    co_await s.step("first", [&] { interrupt(s.job()); });
    const std::vector<text> two{"x", "y"};
    co_await s.all("help", at.helpers, two);
  };
  const auto id = at.add();
  const stops_first guard{at};
  unbox(at.server->serve(at.jobs, body, std::move(settings)).start());
  at.await_steps(id, "first:done");
  at.server.reset();
  CAF_CHECK_EQUAL(count_rows(at, "inbox_jobs WHERE queue = 'helpers'"), 0);
  at.db->run("DELETE FROM inbox_jobs");
}

/// An attempt stalls in the state `stall_at` and loses its lease. Another
/// service restarts the workflow, which resets its attempts. A claim within the
/// same second then takes the token that the stalled attempt still has.
void repeat_a_token(shop& at, const text& stall_at, bool has_step) {
  std::atomic<bool> has_stalled{false};
  std::atomic<bool> may_go_on{false};
  const auto body = [&](text state, steps& s) -> workflow<> {
    if (state == "second")
      co_await s.step("commit the restart", [] {});
    if (state == stall_at && !has_stalled.exchange(true)) {
      eventually([&] { return may_go_on.load(); });
      if (has_step)
        co_await s.step("stale", [] {});
      co_await s.restart(text{"stale"});
    }
    if (state == stall_at)
      co_await s.restart(text{"fresh"});
    if (state == "first")
      co_await s.restart(text{"second"});
    co_await s.sleep("nap", 1h);
  };
  const subscription_settings one_job{
    .prefetch = 1, .poll_interval = 50ms, .lease = 1h};
  at.restart();
  const stops_first guard{at};
  const auto id = at.add("first");
  unbox(at.server->serve(at.jobs, body, one_job).start());
  CAF_REQUIRE(eventually([&] { return has_stalled.load(); }));
  const auto lease = at.column(id, "locked_until");
  unbox(at.operators.release(at.queue, {id}));
  {
    service other{at.make_pool(), {.log = [](const log_entry&) {}}};
    unbox(other.serve(at.jobs, body, one_job).start());
    at.await_steps(id, "restart:done nap:waiting");
  }
  CAF_REQUIRE_EQUAL(at.column(id, "attempts"), "0");
  at.db->run("UPDATE inbox_jobs SET status = 'running', attempts = 1, "
             "locked_until = '"
             + lease + "'");
  may_go_on = true;
  CAF_REQUIRE(eventually(
    [&] { return at.server->snapshot().queues.front().in_work == 0; }));
  at.server.reset();
  CAF_CHECK_EQUAL(at.column(id, "payload"), "fresh");
  CAF_CHECK_EQUAL(at.steps_of(id), "restart:done nap:waiting");
  at.db->run("DELETE FROM inbox_jobs");
}

} // namespace

CAF_TEST(a lost attempt writes nothing when a later claim repeats its token) {
  on_each_database([](shop& at) {
    for (const text stall_at : {"first", "second"})
      for (const bool has_step : {false, true})
        repeat_a_token(at, stall_at, has_step);
  });
}

CAF_TEST(a job that waited for a worker is not loaded with an outdated state) {
  on_each_database([](shop& at) {
    const auto id = at.add("first");
    const auto nap = [](text, steps& s) -> workflow<> {
      co_await s.sleep("nap", 1h);
    };
    at.start(nap);
    at.await_steps(id, "nap:waiting");
    at.server.reset();
    const auto database = at.database();
    const auto link = database->connect();
    unbox(link->open());
    trip request;
    request.statements = unbox(database->speaks().build(at.queue));
    request.claim = claim_order{};
    unbox(link->prepare(request.statements));
    const auto claimed = unbox(*link->run(request, host_now() + 2h).claim);
    const auto job = std::make_shared<const delivery>(
      unbox(delivery::from_row(request.statements, claimed, 0, 1)));
    const workflow_environment environment{
      .function = nap,
      .database = database,
      .clock = host_now,
      .with_connection = [&link](const auto& work, const context*) {
        return work(*link);
      }};
    CAF_CHECK_EQUAL(load_actors(environment, {&job, 1}).size(), 1U);
    // As after a release, and a restart in another process.
    at.db->run("UPDATE inbox_jobs SET payload = 'second'");
    CAF_CHECK(load_actors(environment, {&job, 1}).empty());
  });
}

CAF_TEST(transactional steps never take the last connection) {
  run_in(cell::postgres_lease, steps_leave_a_connection_free<postgres_db>);
  run_in(cell::mariadb_lease, steps_leave_a_connection_free<mysql_db>);
}

CAF_TEST(a lock on its job makes no transactional step run again) {
  run_in(cell::postgres_lease, steps_outlast_a_lock<postgres_db>);
  run_in(cell::mariadb_lease, steps_outlast_a_lock<mysql_db>);
}

CAF_TEST(a clock that goes back before such a lock repeats no step) {
  run_in(cell::postgres_lease, step_outlasts_a_shortened_lease<postgres_db>);
  run_in(cell::mariadb_lease, step_outlasts_a_shortened_lease<mysql_db>);
}

CAF_TEST(a stalled worker commits no step once the cleanup has begun) {
  run_in(cell::postgres_lease, stall_during_cancel<postgres_db>);
  run_in(cell::mariadb_lease, stall_during_cancel<mysql_db>);
}

CAF_TEST(a step whose transaction has ended is not recorded) {
  run_in(cell::mariadb_lease, [](shop& at) {
    at.db->run("CREATE TABLE ledger (entry INT) ENGINE = InnoDB");
    const auto id = at.add();
    const auto book = "INSERT INTO " + at.name_of("ledger") + " VALUES (1)";
    const stops_first guard{at};
    at.start([&book](text, steps& s) -> workflow<> {
      co_await s.step("transfer", [&book](transaction<mysql_db>& lent) {
        // The server does the same to the victim of a deadlock.
        for (const auto& sql : {book, text{"ROLLBACK"}, book})
          run_lent(cell::mariadb_lease, lent.lent(), sql);
      });
    });
    check_has(at.await_end(id), "its transaction ended");
    CAF_CHECK_EQUAL(at.steps_of(id), "");
    CAF_CHECK_EQUAL(count_rows(at, "ledger"), 0);
  });
}

CAF_TEST(a workflow that has timed out adds no children) {
  on_each_database([](shop& at) {
    auto settings = shop::settings();
    settings.timeout = 2s;
    stop_before_children(at, settings, false, [](const context& job) {
      eventually([&job] { return job.why() != stop_reason::none; });
    });
  });
}

CAF_TEST(at a drain a workflow adds no children) {
  on_each_database([](shop& at) {
    for (const bool has_layer : {false, true})
      stop_before_children(at, shop::settings(), has_layer,
                           [&at](const context&) { at.server->drain(); });
  });
}

CAF_TEST(at a drain a workflow stops after its step and keeps its attempt) {
  on_each_database([](shop& at) {
    std::atomic<int> calls{0};
    const stops_first guard{at};
    const auto id = at.add();
    const auto body = [&](text, steps& s) -> workflow<int> {
      co_await s.step("first", [&] {
        ++calls;
        at.server->drain();
      });
      co_await s.step("second", [&] { ++calls; });
      co_return calls.load();
    };
    at.start(body);
    CAF_REQUIRE(at.server->wait(1min)); // until the drain begins
    unbox(at.server->stop());
    CAF_CHECK_EQUAL(at.steps_of(id), "first:done");
    CAF_CHECK_EQUAL(at.column(id, "attempts"), "0");
    at.restart();
    at.start(body);
    CAF_CHECK_EQUAL(at.await_end(id), "2");
  });
}

CAF_TEST(a signal leaves a job with a status of the application alone) {
  on_each_database([](shop& at) {
    const auto id = at.add();
    at.db->run("UPDATE inbox_jobs SET status = 'cancelled'");
    CAF_CHECK(send(at, id, "go") == signal_result::too_late);
    CAF_CHECK_EQUAL(at.column(id, "run_id"), "NULL");
  });
}

CAF_TEST(an outbox that waits for handlers refuses a workflow) {
  run_in(cell::sqlite_lease, [](shop& at) {
    const auto database = sqlite::pool(at.url());
    unbox(create_outbox(database));
    for (const auto when : {processed::when_handled, processed::when_sent}) {
      outbox records{database, {.when = when}};
      records.track("jobs", unbox(standard_outbox()));
      at.restart();
      at.server->use(records).serve(
        at.jobs, [](text, steps&) -> workflow<> { co_return; });
      const auto started = at.server->start();
      if (when == processed::when_sent)
        CAF_CHECK(started.has_value());
      else
        check_has(refusal(started).message(), "when_sent");
      at.server.reset();
    }
  });
}
