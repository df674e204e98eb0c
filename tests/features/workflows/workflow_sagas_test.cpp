#define CAF_SUITE workflow_sagas
#include <condition_variable>
#include <future>

#include "inbox/mysql/transaction.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/sqlite/transaction.hpp"
#include "inbox/test/workflow_checks.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::workflow_checks;

namespace {

template <class Db>
void a_failed_try_rolls_back(shop& at) {
  int tries = 0;
  const stops_first guard{at};
  const auto id = at.add();
  at.start([&](text, steps& s) -> workflow<text> {
    const step_policy policy{.max_attempts = 2,
                             .wait = {.first = 1h, .cap = 1h}};
    const auto paid = co_await s.attempt(
      "pay", policy, [&](transaction<Db>& lent) -> expected<int> {
        unbox(at.helpers.enqueue(lent, "receipt"));
        if (++tries == 1)
          throw std::runtime_error{"no line"};
        return refuse(errc::too_large, "declined");
      });
    co_await s.signal("go");
    co_return paid || paid.error().code() != errc::too_large
      ? "wrong"
      : paid.error().message();
  });
  at.await_steps(id, "pay:retrying");
  at.ahead = 3h;
  at.await_steps(id, "pay:failed go:waiting");
  send(at, id, "go");
  CAF_CHECK_EQUAL(at.await_end(id), "declined");
  CAF_CHECK_EQUAL(tries, 2);
  CAF_CHECK_EQUAL(count_rows(at, "inbox_jobs"), 1);
}

workflow<> cleaning_up(std::atomic<int>& refunds, steps& s) {
  co_await s.handle_cancel();
  bool is_cancelled = false;
  try {
    co_await s.signal("never");
  } catch (const workflow_cancelled&) {
    is_cancelled = true;
  }
  if (is_cancelled)
    co_await s.step("refund", [&] { ++refunds; });
  co_await s.signal("confirmed");
}

cancel_state cancel(shop& at, const value& id, bool force = false) {
  return unbox(at.operators.cancel(at.queue, {id}, {.force = force})).at(0);
}

void serve_helpers(shop& at, std::atomic<bool>& is_fixed,
                   std::atomic<int>& runs) {
  at.server->serve(
    at.helpers,
    [&](const text& part) {
      ++runs;
      return part == "good" || is_fixed ? ack_with(part) : retry("broken");
    },
    shop::settings());
}

} // namespace

CAF_TEST(a step has tries of its own and its last failure is a value) {
  run_in(cell::sqlite_lease, a_failed_try_rolls_back<sqlite_db>);
  run_in(cell::postgres_lease, a_failed_try_rolls_back<postgres_db>);
  run_in(cell::mariadb_lease, a_failed_try_rolls_back<mysql_db>);
}

CAF_TEST(a try is told of its timeout) {
  run_in(cell::sqlite_lease, [](shop& at) {
    const auto id = at.add();
    at.start([](text, steps& s) -> workflow<bool> {
      const step_policy policy{.max_attempts = 1, .timeout = 20ms};
      const auto slow = co_await s.attempt("slow", policy, [&] {
        std::mutex mutex;
        std::unique_lock lock{mutex};
        std::condition_variable_any{}.wait(lock, s.stopping(),
                                           [] { return false; });
      });
      co_return !slow && slow.error().code() == errc::timed_out;
    });
    CAF_CHECK_EQUAL(at.await_end(id), "true");
  });
}

CAF_TEST(optional and expected values are the same in a replay) {
  run_in(cell::sqlite_lease, [](shop& at) {
    const auto id = at.add();
    at.start([](text, steps& s) -> workflow<text> {
      const auto some = co_await s.step("a", [] { return std::optional{7}; });
      const auto none = co_await s.step("b",
                                        [] { return std::optional<text>{}; });
      const auto error = co_await s.step(
        "c", []() -> expected<int> { return refuse(errc::busy, "later"); });
      co_await s.sleep_until("end", std::chrono::system_clock::now() + 1h);
      co_return std::to_string(some.value_or(0)) + none.value_or("-")
        + error.error().message();
    });
    at.await_steps(id, "a:done b:done c:done end:waiting");
    at.ahead = 2h;
    CAF_CHECK_EQUAL(at.await_end(id), "7-later");
  });
}

CAF_TEST(a cancelled workflow cleans up unless the cancel is forced) {
  on_each_database([](shop& at) {
    std::atomic<int> refunds = 0;
    const stops_first guard{at};
    const auto gentle = at.add();
    const auto forced = at.add();
    at.start([&](text, steps& s) { return cleaning_up(refunds, s); });
    for (const auto& id : {gentle, forced}) {
      at.await_steps(id, "cancel:done never:waiting");
      CAF_CHECK(cancel(at, id) == cancel_state::cleaning_up);
      at.await_steps(id, "cancel:cancelled refund:done confirmed:waiting");
    }
    CAF_CHECK(cancel(at, gentle) == cancel_state::cleaning_up);
    send(at, gentle, "confirmed");
    CAF_CHECK(cancel(at, forced, true) == cancel_state::cancelled);
    for (const auto& id : {gentle, forced}) {
      CAF_CHECK_EQUAL(at.await_end(id), "cancelled");
      CAF_CHECK_EQUAL(at.column(id, "status"), "discarded");
    }
    CAF_CHECK_EQUAL(refunds.load(), 2);
  });
}

CAF_TEST(the losers of a race stay unread) {
  on_each_database([](shop& at) {
    const auto id = at.add();
    at.start([](text, steps& s) -> workflow<text> {
      const auto early = co_await s.any("early", 1h, "yes", "no");
      const auto first = co_await s.any("first", "yes", "no");
      const int loser = co_await s.signal<int>("yes");
      co_return (early ? "wrong" : first.name) + first.value.dump()
        + std::to_string(loser);
    });
    at.await_steps(id, "early:waiting");
    at.ahead = 2h;
    at.await_steps(id, "early:timed_out first:waiting");
    CAF_CHECK(send(at, id, "no", 1) == signal_result::delivered);
    CAF_CHECK(send(at, id, "yes", 2) != signal_result::too_late);
    CAF_CHECK_EQUAL(at.await_end(id), "no12");
  });
}

CAF_TEST(a child that is late stays late in a replay) {
  on_each_database([](shop& at) {
    std::atomic<bool> has_run = false;
    const stops_first guard{at};
    const auto id = at.add();
    at.server->serve(
      at.helpers,
      [&](const text&) { return has_run.exchange(true) ? ack() : snooze(3h); },
      shop::settings());
    at.start([&at](text, steps& s) -> workflow<bool> {
      const text part = "good";
      const auto child = co_await s.child<text>("part", at.helpers, part, 1h);
      co_await s.signal("go");
      co_return !child && child.error().code() == errc::timed_out;
    });
    at.await_steps(id, "part:waiting");
    // The snooze counts from its settlement, so the clock waits for that.
    CAF_REQUIRE(eventually([&] {
      return has_run
             && count_rows(at, "inbox_jobs WHERE status = 'running'") == 0;
    }));
    at.ahead = 2h;
    at.await_steps(id, "part:timed_out go:waiting");
    at.ahead = 4h;
    CAF_REQUIRE(eventually(
      [&] { return count_rows(at, "inbox_jobs WHERE status = 'done'") == 1; }));
    send(at, id, "go");
    CAF_CHECK_EQUAL(at.await_end(id), "true");
  });
}

CAF_TEST(a repair runs dead children again and accepts those that succeeded) {
  on_each_database([](shop& at) {
    std::atomic<bool> is_fixed = false;
    std::atomic<int> runs = 0;
    const stops_first guard{at};
    const auto id = at.add();
    serve_helpers(at, is_fixed, runs);
    at.start([&at](text, steps& s) -> workflow<text> {
      const std::vector<text> parts{"good", "a", "b"};
      const auto results = co_await s.all<text>("parts", at.helpers, parts);
      text all;
      for (const auto& result : results)
        all += result.value();
      co_return all;
    });
    at.await_end(id);
    CAF_CHECK_EQUAL(unbox(at.operators.redrive(at.queue, {.ids = {id}}))
                      .may_fail_again.size(),
                    1U);
    at.await_end(id);
    is_fixed = true;
    const value child{std::int64_t{
      at.db->count("SELECT id FROM inbox_jobs WHERE payload = 'a'")}};
    unbox(at.operators.redrive(unbox(at.helpers.to_subscription()),
                               {.ids = {child}}));
    CAF_CHECK_EQUAL(at.await_end(child), "a");
    CAF_CHECK(
      unbox(at.operators.redrive(at.queue, {.ids = {id}, .children = true}))
        .may_fail_again.empty());
    CAF_CHECK_EQUAL(at.await_end(id), "goodab");
    CAF_CHECK_EQUAL(runs.load(), 5);
  });
}

CAF_TEST(a redrive does not report what was rolled back) {
  run_in(
    cell::postgres_lease, +[](shop& at) {
      std::atomic<bool> is_fixed = false;
      std::atomic<int> runs = 0;
      const stops_first guard{at};
      const auto accepted = at.add();
      const auto refused = at.add();
      serve_helpers(at, is_fixed, runs);
      at.start([&at](text part, steps& s) -> workflow<text> {
        co_return (co_await s.child<text>("part", at.helpers, part)).value();
      });
      at.await_end(accepted);
      at.await_end(refused);
      at.db->run("CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql "
                 "AS 'BEGIN RAISE ''no''; END'");
      at.db->run("CREATE CONSTRAINT TRIGGER refuse AFTER UPDATE ON inbox_jobs "
                 "INITIALLY DEFERRED FOR EACH ROW WHEN (NEW.id = "
                 + id_text(refused) + ") EXECUTE FUNCTION refuse()");
      const auto done = unbox(at.operators.redrive(at.queue, {}));
      CAF_CHECK_EQUAL(done.rows, 1U);
      CAF_CHECK_EQUAL(done.kept, 1U);
      CAF_CHECK(done.may_fail_again == std::vector{accepted});
    });
}

// The last child of a repair locks its dead parent in that way.
CAF_TEST(a redrive waits for a dead parent whose row is locked) {
  on_each_database([](shop& at) {
    const auto id = at.add();
    at.db->run("UPDATE inbox_jobs SET status = 'failed'");
    const auto child = at.client();
    child->run("BEGIN");
    child->run("UPDATE inbox_jobs SET attempts = 1");
    auto redriven = std::async(std::launch::async, [&] {
      return at.operators.redrive(at.queue, {.ids = {id}});
    });
    CAF_CHECK(redriven.wait_for(300ms) == std::future_status::timeout);
    child->run("COMMIT");
    CAF_CHECK_EQUAL(unbox(redriven.get()).rows, 1U);
  });
}

CAF_TEST(a repair runs no child while a newer job has the unique key) {
  on_each_database([](shop& at) {
    std::atomic<bool> is_fixed = false;
    std::atomic<int> runs = 0;
    const stops_first guard{at};
    const value id = unbox(
      at.jobs.enqueue(at.operators, "x", {.unique_key = "video"}));
    serve_helpers(at, is_fixed, runs);
    at.start([&at](text part, steps& s) -> workflow<text> {
      co_return (co_await s.child<text>("part", at.helpers, part)).value();
    });
    at.await_end(id);
    is_fixed = true;
    const value newer = unbox(
      at.jobs.enqueue(at.operators, "y", {.delay = 1h, .unique_key = "video"}));
    const redrive_options repair{.ids = {id}, .children = true};
    const auto refused = at.operators.redrive(at.queue, repair);
    check_has(refused ? "" : refused.error().message(),
              "job " + id_text(newer) + " has its unique key");
    CAF_CHECK_EQUAL(count_rows(at, "inbox_jobs WHERE status = 'failed'"), 2);
    cancel(at, newer);
    unbox(at.operators.redrive(at.queue, repair));
    CAF_CHECK_EQUAL(at.await_end(id), "x");
  });
}

CAF_TEST(a redrive from a step runs it again and keeps signals) {
  on_each_database([](shop& at) {
    int draws = 0;
    const stops_first guard{at};
    const auto id = at.add();
    send(at, id, "go", 100);
    at.start([&draws](text, steps& s) -> workflow<int> {
      const int first = co_await s.step("first", [&] { return ++draws; });
      const int second = co_await s.step("second", [&] { return ++draws; });
      const int sent = co_await s.signal<int>("go");
      if (second == 2)
        throw std::runtime_error{"a bad draw"};
      co_return sent + first * 10 + second;
    });
    check_has(at.await_end(id), "a bad draw");
    const auto wrong = at.operators.redrive(
      at.queue, {.ids = {id}, .from_step = "third"});
    check_has(wrong ? "" : wrong.error().message(), "no record of a step");
    unbox(at.operators.redrive(at.queue, {.ids = {id}, .from_step = "second"}));
    CAF_CHECK_EQUAL(at.await_end(id), "113");
  });
}

CAF_TEST(a redrive from an early signal repeats no earlier step) {
  run_in(cell::sqlite_lease, [](shop& at) {
    int charges = 0;
    const stops_first guard{at};
    const auto id = at.add();
    send(at, id, "approved");
    at.start([&charges](text, steps& s) -> workflow<text> {
      co_await s.step("charge", [&] { ++charges; });
      co_return co_await s.signal<text>("approved");
    });
    at.await_end(id);
    unbox(
      at.operators.redrive(at.queue, {.ids = {id}, .from_step = "approved"}));
    at.await_steps(id, "charge:done approved:waiting");
    CAF_CHECK_EQUAL(charges, 1);
  });
}

CAF_TEST(a repair leaves a failure that the workflow has handled) {
  run_in(cell::sqlite_lease, [](shop& at) {
    std::atomic<bool> is_fixed = false;
    std::atomic<int> runs = 0;
    const stops_first guard{at};
    const auto id = at.add();
    serve_helpers(at, is_fixed, runs);
    at.start([&at](text part, steps& s) -> workflow<text> {
      const auto paid = co_await s.child("pay", at.helpers, part);
      const auto shipped = co_await s.child<text>("ship", at.helpers, part);
      co_return (paid ? "paid " : "unpaid ") + shipped.value();
    });
    at.await_end(id);
    is_fixed = true;
    unbox(at.operators.redrive(at.queue, {.ids = {id}, .children = true}));
    CAF_CHECK_EQUAL(at.await_end(id), "unpaid x");
    at.db->run("UPDATE inbox_jobs SET status = 'failed' WHERE queue = 'jobs'");
    const auto again = at.operators.redrive(at.queue,
                                            {.ids = {id}, .children = true});
    check_has(again ? "" : again.error().message(), "already acted");
  });
}

CAF_TEST(a workflow that is cancelled during a step adds no children) {
  on_each_database([](shop& at) {
    const auto id = at.add();
    at.start([&at](text part, steps& s) -> workflow<> {
      co_await s.handle_cancel();
      co_await s.step("first", [&] {
        (void)admin{at.make_pool()}.cancel(
          at.queue, {value::copy_of(s.job().id())}, {.wait = 0s});
      });
      (void)co_await s.child("late", at.helpers, part);
    });
    CAF_CHECK_EQUAL(at.await_end(id), "cancelled");
    CAF_CHECK_EQUAL(count_rows(at, "inbox_jobs"), 1);
  });
}
