// The control and scheduler actors, under virtual time.
#define CAF_SUITE control_actor
#include "inbox/test/actors.hpp"
#include "inbox/test/control_lines.hpp"
#include "inbox/test/samples.hpp"

#include "inbox/actors/control/control_actor.hpp"
#include "inbox/actors/service/scheduler_actor.hpp"
#include "inbox/store/pause.hpp"

using namespace inbox;
using namespace inbox::actors;

namespace {

/// A pool of one connection, which the test can borrow.
struct one_connection : test::actor_fixture {
  one_connection() {
    session_pool_settings settings;
    settings.database = database;
    settings.book = {.size = 1};
    settings.make_session = [this](session_place place,
                                   std::shared_ptr<connection> made) {
      return spawn_cooperative_session(sys, std::move(place), std::move(made),
                                       wall());
    };
    pool = keep(spawn_session_pool(sys, std::move(settings)));
    asks = keep(sys.spawn([this]() -> borrower::behavior_type {
      return {[this](const lent& loan) { loans.push_back(loan); },
              [](const not_lent&) {}, [](const trip_done&) {}};
    }));
  }

  ~one_connection() override { send(pool, close_pool{}); }

  test::control_lines table;
  shared_database database = std::make_shared<test::lines_database>(table);
  session_pool pool;
  borrower asks;
  std::vector<lent> loans;
};

/// A control actor for the queue "jobs", whose actors record their orders.
struct controlled : one_connection {
  controlled() {
    const auto claimer = keep(sys.spawn([this]() -> pausable::behavior_type {
      return {[this](const set_paused& order) {
        pauses.push_back(order.paused);
        if (keeps_receipt)
          receipt = order.receipt;
      }};
    }));
    const auto jobs = keep(sys.spawn([this]() -> job_canceller::behavior_type {
      return {
        [this](const row_cancelled& order) { cancelled.push_back(order.id); }};
    }));
    const auto statements = std::make_shared<const statement_set>(
      test::jobs({column_role::id}));
    control = spawn_control(sys, {.database = database,
                                  .queues = {{.statements = statements,
                                              .claimers = {claimer},
                                              .jobs = jobs}},
                                  .pool = pool,
                                  .interval = 500ms,
                                  .log = log.sink()});
    keep(control);
    send(control, read_controls{});
    table.reads = 0;
  }

  void pause() {
    table.lines = {{.kind = "pause", .name = "jobs", .value = "now by ada"}};
  }

  control_actor control;
  std::vector<bool> pauses;
  std::vector<std::string> cancelled;
  bool keeps_receipt = false;
  std::shared_ptr<void> receipt;
};

/// A scheduler actor with one schedule, whose runs return scripted results.
struct scheduled : one_connection {
  scheduled() {
    times->set({{.name = "reports", .next = first_slot}});
    const auto run = [this](connection&) -> expected<time_point> {
      runs.push_back(elapsed());
      if (runs.size() <= failures.size())
        return refuse(failures[runs.size() - 1], "scripted");
      return wall()() + 1h;
    };
    scheduler = keep(spawn_scheduler(
      sys, {.schedules = {{.next = first_slot, .run = run, .pool = pool}},
            .times = times,
            .clock = wall(),
            .log = log.sink()}));
  }

  time_point first_slot = wall()() + 90s;
  std::shared_ptr<schedule_times> times = std::make_shared<schedule_times>();
  std::vector<errc> failures;
  std::vector<duration> runs;
  scheduler_actor scheduler;
};

} // namespace

CAF_TEST(a pause and a resume are each sent and logged once) {
  controlled f;
  f.pause();
  f.advance(2s);
  CAF_CHECK(f.pauses == std::vector{true});
  f.table.lines.clear();
  f.advance(2s);
  CAF_CHECK(f.pauses == (std::vector{true, false}));
  CAF_CHECK_EQUAL(f.log.entries().size(), 2u);
}

CAF_TEST(a cancelled job is reported once other processes have polled) {
  controlled f;
  f.table.lines = {{.kind = "cancel",
                    .name = "jobs 17",
                    .value = signed_by("ada", host_now())}};
  f.advance(500ms);
  CAF_CHECK(f.cancelled.empty());
  f.advance(500ms);
  CAF_CHECK(f.cancelled == std::vector<std::string>{"17"});
}

CAF_TEST(a requested read is answered only after the queue has obeyed) {
  controlled f;
  f.keeps_receipt = true;
  f.pause();
  pending_reply<void> pending;
  f.send(f.control, read_controls{pending.make_reply()});
  CAF_CHECK(f.pauses == std::vector{true});
  CAF_CHECK(!pending.is_ready());
  f.receipt = nullptr;
  CAF_CHECK(pending.is_ready());
}

CAF_TEST(a table that may not be read is logged once and changes nothing) {
  controlled f;
  f.pause();
  f.advance(500ms);
  f.table.refuses = failure{errc::statement, "permission denied"};
  f.advance(5s);
  CAF_CHECK_EQUAL(f.log.count("cannot be read"), 1u);
  CAF_CHECK_EQUAL(f.table.reads, 2);
  CAF_CHECK(f.pauses == std::vector{true});
}

CAF_TEST(a pause is seen although the connection is always wanted) {
  for (const auto purpose : {loan_purpose::quick_claim, loan_purpose::settle}) {
    controlled f;
    f.pause();
    f.send(f.pool, borrow{.ticket = 1, .purpose = purpose, .asks = f.asks});
    f.advance(500ms);
    f.send(f.pool, borrow{.ticket = 2, .purpose = purpose, .asks = f.asks});
    CAF_CHECK(f.pauses.empty());
    f.send(f.pool, end_loan{.loan = f.loans.at(0).loan, .usable = true});
    CAF_CHECK(f.pauses == std::vector{true});
    CAF_CHECK_EQUAL(f.loans.size(), 2u);
  }
}

CAF_TEST(a schedule runs at its slot and then waits for the next one) {
  scheduled f;
  f.advance(1h);
  CAF_CHECK(f.runs == std::vector<duration>{90s});
  CAF_CHECK(f.times->get().at(0).next == f.first_slot + 1h);
}

CAF_TEST(a failing schedule is retried each second and logged once) {
  scheduled f;
  f.failures = {errc::conflict, errc::connect, errc::connect};
  f.advance(10min);
  CAF_CHECK(f.runs == (std::vector<duration>{90s, 91s, 92s, 93s}));
  CAF_CHECK_EQUAL(f.log.entries().size(), 1u);
}

CAF_TEST(waking the scheduler does not pile up timers) {
  scheduled f;
  for (int i = 0; i < 100; ++i) {
    f.send(f.scheduler, check_schedules{});
    f.advance(10ms);
  }
  CAF_CHECK_EQUAL(f.timers(), 1u);
}
