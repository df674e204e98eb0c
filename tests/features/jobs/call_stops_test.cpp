// The rows of the call path's table that end a call early. `handler_kinds.hpp`
// has the columns.
#define CAF_SUITE call_stops
#include "handler_kinds.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::workflow_checks;
using namespace inbox::test::handler_kinds;

namespace {

/// Runs one job, whose call lasts until it is stopped.
struct endless_call {
  endless_call(shop& at, kind which, subscription_settings settings)
    : id{at.add()} {
    renew(at);
    settings.poll_interval = 10ms;
    served.emplace(at, which, std::move(settings), [this](const job_call& job) {
      ++calls;
      eventually([&] { return job.stopping.stop_requested() || may_end; });
      return refuse(errc::handler_failed, "stopped");
    });
    CAF_REQUIRE(eventually([this] { return calls > 0; }));
  }
  ~endless_call() { may_end = true; }

  value id;
  std::atomic<int> calls{0};
  std::atomic<bool> may_end{false};
  std::optional<served_kind> served;
};

bool is_idle(shop& at) {
  return at.server->snapshot().queues.front().in_work == 0;
}

} // namespace

CAF_TEST(a cancel stops the call and the job does not come back) {
  for_each_kind({cell::postgres_lease}, [](shop& at, kind which, cell) {
    endless_call job{at, which, {}};
    CAF_CHECK(
      unbox(at.operators.cancel(at.queue, {job.id}, {.wait = 10s})).front()
      == cancel_state::cancelled);
    CAF_CHECK_EQUAL(at.await_end(job.id), "cancelled");
    CAF_CHECK_EQUAL(job.calls.load(), 1);
  });
}

CAF_TEST(a time-out stops the call and costs an attempt) {
  for_each_kind(
    {cell::postgres_lease},
    [](shop& at, kind which, cell) {
      const auto begun = std::chrono::steady_clock::now();
      const auto id = at.add();
      renew(at);
      const served_kind served{
        at,
        which,
        {.poll_interval = 10ms, .timeout = 300ms, .max_attempts = 1},
        [](const job_call& job) {
          eventually([&] { return job.stopping.stop_requested(); });
          return refuse(errc::handler_failed, "stopped");
        }};
      at.await_end(id);
      CAF_CHECK_EQUAL(at.column(id, "status"), "failed");
      CAF_CHECK(std::chrono::steady_clock::now() - begun < 15s);
    },
    {{kind::asynchronous, ": enforces the time-out itself"}});
}

CAF_TEST(a drain stops the call and the job keeps its attempt) {
  for_each_kind({cell::postgres_lease}, [](shop& at, kind which, cell) {
    endless_call job{at, which, {.drain_timeout = 50ms}};
    unbox(at.server->stop());
    CAF_CHECK_EQUAL(at.column(job.id, "status"), "pending");
    CAF_CHECK_EQUAL(at.column(job.id, "attempts"), "0");
  });
}

CAF_TEST(a job that a drain has stopped does not expire) {
  for_each_kind({cell::postgres_lease}, [](shop& at, kind which, cell) {
    subscription_settings settings{.drain_timeout = 50ms};
    settings.expires_after = 1h;
    const auto id = [&] {
      const endless_call job{at, which, settings};
      unbox(at.server->stop());
      return job.id;
    }();
    at.db->run("UPDATE inbox_jobs SET run_at = '2020-01-01'");
    renew(at);
    const served_kind served{at, which, settings,
                             [](const job_call&) { return ack(); }};
    at.await_end(id);
    CAF_CHECK_EQUAL(at.column(id, "status"), "done");
  });
}

CAF_TEST(a lost lease stops the call and its outcome changes nothing) {
  for_each_kind(
    {cell::postgres_lease},
    [](shop& at, kind which, cell) {
      endless_call job{at, which, {.lease = 2s}};
      at.db->run(
        "UPDATE inbox_jobs SET attempts = 7, locked_until = '2999-01-01'");
      const auto begun = std::chrono::steady_clock::now();
      CAF_CHECK(eventually([&] { return is_idle(at); }));
      CAF_CHECK(std::chrono::steady_clock::now() - begun < 15s);
      unbox(at.server->stop());
      CAF_CHECK_EQUAL(at.column(job.id, "attempts"), "7");
      CAF_CHECK_EQUAL(at.column(job.id, "last_error"), "NULL");
    },
    {{kind::transactional, ": its transaction locks the job"}});
}
