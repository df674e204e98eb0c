// Expiry, replacement and crash suspicion, for each way back into the queue.
#define CAF_SUITE returning_jobs
#include "inbox/test/standard_stand.hpp"

#include <atomic>

using namespace inbox;
using namespace inbox::test;

namespace {

job_options page_key(duplicate choice = duplicate::replace) {
  return {.unique_key = "page", .on_duplicate = choice};
}

void update_jobs(standard_stand& s, const std::string& changes) {
  s.db().run("UPDATE inbox_jobs SET " + changes);
}

void pass_deadlines(standard_stand& s) {
  update_jobs(s, "created_at = '2019-01-01 00:00:00'");
  update_jobs(s, R"(headers = '{"inbox-expires": "2020-01-01T00:00:00Z"}')");
}

/// Leaves every job as a claim does.
void claim_by_hand(standard_stand& s, duration lease) {
  update_jobs(s, "status = 'running', attempts = attempts + 1, locked_until = "
                   + s.db().instant(host_now() + lease));
}

constexpr auto failed_once
  = "attempts = 1, last_error = 'no', "
    "errors = '2026-01-02T03:04:05Z attempt 1: no attempt 2: no'";

} // namespace

CAF_TEST(jobs that wait in front of a worker expire there) {
  for (const std::uint32_t size : {1, 5}) {
    std::atomic<duration> ahead{};
    std::atomic<int> calls{0};
    standard_stand s{cell::sqlite_lease};
    s.how_served.clock = [&ahead] { return host_now() + ahead.load(); };
    s.add_backlog("", 1200, {.expires = 1h});
    auto queue = s.standard({.lease = 10h});
    queue.settings.batch = size;
    const auto run = [&] {
      if (++calls == 200)
        ahead = 2h;
      return handled{ack()};
    };
    if (size == 1)
      s.serve(queue,
              handler{[run](const delivery&, context&) { return run(); }});
    else
      s.serve(queue, batch_handler{.call = [run](auto jobs, const auto&) {
                return std::vector(jobs.size(), run());
              }});
    s.await_end();
    CAF_CHECK_EQUAL(calls.load(), 200);
  }
}

CAF_TEST(a limit does not renew the deadline) {
  std::atomic<duration> ahead{};
  door gate;
  stand s{cell::postgres_row_lock, {.last_error = true, .partition_key = true}};
  s.how_served.clock = [&ahead] { return host_now() + ahead.load(); };
  for (int count = 0; count < 2; ++count)
    s.add({.due_in = -9h, .partition_key = "key"});
  auto queue = s.queue({.workers = 2, .poll_interval = 50ms});
  queue.settings.expires_after = 10h;
  queue.settings.most_at_once = 1;
  s.serve(queue, [&gate](const call&, context& about) {
    gate.wait(about);
    return ack();
  });
  INBOX_UNTIL(s, s.seen.size() == 1
                   && s.db().count("SELECT count(last_error) FROM jobs") == 1);
  ahead = 2h;
  INBOX_UNTIL(s, s.count() == 1);
  gate.open();
  CAF_CHECK_EQUAL(s.seen.size(), 1U);
}

CONFORMANCE("U-21", "a job that a shutdown has stopped does not expire") {
  door gate;
  std::atomic<bool> has_started{false};
  stand s{where, {.last_error = true}};
  s.add({.due_in = -1s});
  auto queue = s.queue({.drain_timeout = 1ms});
  queue.settings.expires_after = 1h;
  auto& first = s.serve(
    queue, handler{[&](const delivery&, context& about) {
      has_started = true;
      gate.wait(about);
      return handled{refuse(errc::handler_failed, "stopped")};
    }});
  INBOX_UNTIL(s, has_started.load());
  s.stop(first);
  s.db().run("UPDATE jobs SET retry_after = "
             + s.db().instant(host_now() - 2h));
  s.serve(queue, ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 1U);
}

CAF_TEST(a crash is recorded and spares one start from expiry) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    for (const auto* payload : {"ack", "retry", "snooze"})
      s.enqueue(payload);
    update_jobs(s, failed_once);
    claim_by_hand(s, -1h);
    pass_deadlines(s);
    s.serve(s.standard(), [](const call& job, context&) {
      if (job.payload == "ack")
        return ack();
      return job.payload == "retry" ? retry() : snooze(0s);
    });
    s.await_end();
    CAF_CHECK_EQUAL(s.seen.size(), 3U);
    CAF_CHECK_EQUAL(s.jobs_where("last_error LIKE 'expired at %'"), 2);
    CAF_CHECK_EQUAL(s.jobs_where("errors LIKE '%Z attempt 2: lost:%' AND "
                                 "errors NOT LIKE '%lost:%lost:%'"),
                    3);
  }
}

CAF_TEST(retries of another process are no crash suspects) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    s.add_backlog("", 8);
    update_jobs(s, failed_once);
    const auto& served = s.serve(s.standard({.workers = 8}), ack());
    s.await_end();
    CAF_CHECK_EQUAL(stand::figures(served).released, 0U);
    CAF_CHECK_EQUAL(s.jobs_where("errors LIKE '%lost%'"), 0);
  }
}

CAF_TEST(expired jobs share commits and are not counted as done) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    s.add_backlog("", 500);
    pass_deadlines(s);
    s.enqueue("fresh");
    const auto queue = s.standard();
    s.serve(queue, ack());
    s.await_end();
    CAF_CHECK_LESS(
      s.db().count("SELECT count(DISTINCT finished_at) FROM inbox_jobs"), 100);
    const auto stats = unbox(s.api.stats(queue));
    CAF_CHECK_EQUAL(stats.count(job_state::processed), 501U);
    CAF_CHECK_EQUAL(stats.discarded, 500U);
    const auto page = unbox(s.api.list(queue, {.state = job_state::processed}));
    CAF_CHECK(page.jobs.at(1).is_discarded);
    const auto warnings = [&] {
      return std::ranges::count(unbox(s.api.doctor(queue)), "expired",
                                &finding::check);
    };
    CAF_CHECK_EQUAL(warnings(), 1);
    update_jobs(s, "finished_at = " + s.db().instant(host_now() - 2h));
    CAF_CHECK_EQUAL(warnings(), 0);
  }
}

CAF_TEST(a redrive leaves expired and replaced jobs dead) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    s.enqueue("expired");
    pass_deadlines(s);
    s.enqueue("replaced", page_key());
    claim_by_hand(s, 1h);
    s.enqueue("newest", page_key());
    update_jobs(s, "status = 'failed', finished_at = run_at");
    const auto done = unbox(s.api.redrive(s.standard()));
    CAF_CHECK(done.rows == 1 && done.kept == 2 && done.why);
    CAF_CHECK_EQUAL(s.jobs_where("status = 'pending' AND payload = 'newest'"),
                    1);
  }
}

CAF_TEST(a replaced job does not run again however it returns) {
  for (const auto where : lease_cells)
    for (const handled& answer :
         {handled{retry("no")}, handled{snooze(0s)},
          handled{refuse(errc::interrupted, "drain")}}) {
      door gate;
      std::atomic<int> runs{0};
      standard_stand s{where};
      s.enqueue("old", page_key());
      s.serve(s.standard(), handler{[&](const delivery&, context& about) {
                const bool is_first = ++runs == 1;
                gate.wait(about);
                return is_first ? answer : ack();
              }});
      INBOX_UNTIL(s, runs == 1);
      s.enqueue("new", page_key());
      gate.open();
      s.await_end();
      CAF_CHECK_EQUAL(runs.load(), 2);
      CAF_CHECK_EQUAL(s.jobs_where("last_error LIKE 'replaced by %'"), 1);
    }
}

CAF_TEST(a replaced job does not run after a crash in a custom table) {
  for (const auto where : lease_cells)
    for (const bool history : {false, true}) {
      stand s{where, {.headers = true, .history = history, .unique_key = true}};
      s.add({.payload = "old", .attempt = 2, .leased_for = 1h});
      s.db().run("UPDATE jobs SET task = 'page'");
      const auto queue = s.queue();
      const new_row job{.payload = "new",
                        .unique_key = "page",
                        .on_duplicate = duplicate::replace};
      unbox(admin{s.make_pool()}.enqueue(
        queue, rows_of(queue, {&job, 1}, host_now())));
      s.end_leases();
      s.serve(queue, ack());
      INBOX_UNTIL(s, s.count() == 0);
      CAF_CHECK_EQUAL(s.seen.size(), 1U);
    }
}

CAF_TEST(a job that is replaced in front of a busy worker does not start) {
  std::atomic<duration> ahead{};
  door gate;
  standard_stand s{cell::sqlite_lease};
  s.how_served.clock = [&ahead] { return host_now() + ahead.load(); };
  s.add_backlog("", 300);
  s.enqueue("slow");
  s.enqueue("old", page_key());
  s.serve(s.standard({.lease = 10h}), [&gate](const call& job, context& about) {
    if (job.payload == "slow")
      gate.wait(about);
    return ack();
  });
  INBOX_UNTIL(s, s.seen.size() == 301);
  s.enqueue("new", page_key());
  ahead = 1min;
  gate.open();
  s.await_end();
  CAF_MESSAGE("prefetched: " << s.jobs_where("status = 'discarded'"));
  CAF_CHECK_EQUAL(std::ranges::count(s.ran(), "old"), 0);
}

CAF_TEST(without a history an old error does not hide the last crashes) {
  stand s{cell::sqlite_lease, {.last_error = true}};
  s.add({.attempt = 4});
  s.add();
  s.db().run("UPDATE jobs SET last_error = 'no'");
  const auto& served = s.serve(
    s.queue({.workers = 2, .max_attempts = 5, .dead_letter = "dead"}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_GREATER(stand::figures(served).released, 0U);
}

CAF_TEST(the key of another queue is refused) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    const job_queue<std::string> other{"other", s.name("inbox_jobs")};
    s.enqueue("mail", page_key());
    for (const auto lease : {-1h, 1h}) {
      claim_by_hand(s, lease);
      for (const auto choice :
           {duplicate::keep, duplicate::replace, duplicate::throttle})
        check_refused(refusal(other.enqueue(s.api, "text", page_key(choice))),
                      errc::constraint, {"another queue"});
    }
    CAF_CHECK_EQUAL(s.jobs_where("payload = 'mail' AND unique_key = 'page'"),
                    1);
  }
}
