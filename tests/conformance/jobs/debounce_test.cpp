// Jobs that replace their duplicates, and jobs that expire.
#define CAF_SUITE conformance_debounce
#include "inbox/test/standard_stand.hpp"

#include <future>
#include <string>
#include <vector>

#include <SQLiteCpp/Database.h>

#include "inbox/postgres/jobs.hpp"
#include "inbox/sqlite/jobs.hpp"
#include "inbox/workflow.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

using payload_list = std::vector<std::string>;

job_options debounced(duplicate choice, duration delay = {}) {
  return {.delay = delay, .unique_key = "page", .on_duplicate = choice};
}

bool is_due_within(standard_stand& s, duration time) {
  return s.jobs_where("run_at < " + s.db().instant(host_now() + time)) == 1;
}

workflow<> await_go(std::string /*payload*/, steps& s) {
  co_await s.signal("go");
}

} // namespace

CAF_TEST(a waiting job becomes its replacement and keeps its id) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    const auto first = s.enqueue("v1", {.delay = 1h,
                                        .unique_key = "page",
                                        .partition_key = "old",
                                        .expires = 2h});
    CAF_CHECK(s.enqueue("no", debounced(duplicate::keep)).became
              == row_id::fate::kept);
    const auto second = s.enqueue("v2", debounced(duplicate::replace, 5h));
    CAF_CHECK(second == first && second.became == row_id::fate::replaced);
    CAF_CHECK(!is_due_within(s, 4h));
    CAF_CHECK_EQUAL(s.jobs_where("payload = 'v2' AND partition_key IS NULL "
                                 "AND headers = '{}'"),
                    1);
  }
}

CAF_TEST(a throttle and a longest wait keep the due time) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    s.enqueue("v1", debounced(duplicate::throttle, 1h));
    s.enqueue("v2", debounced(duplicate::throttle, 5h));
    CAF_CHECK(is_due_within(s, 2h));
    auto options = debounced(duplicate::replace, 3h);
    options.longest_wait = 4h;
    s.enqueue("v3", options);
    CAF_CHECK(!is_due_within(s, 2h));
    options.delay = 4h; // counted from now, so beyond the longest wait
    s.enqueue("v4", options);
    CAF_CHECK(is_due_within(s, 3h));
    CAF_CHECK_EQUAL(s.jobs_where("payload = 'v4'"), 1);
  }
}

CAF_TEST(a request during the run is not swallowed and the run may fail) {
  for (const auto where : lease_cells) {
    door gate;
    standard_stand s{where};
    s.enqueue("v1", debounced(duplicate::replace));
    s.serve(s.standard({.prefetch = 1}), [&](const call& job, context& about) {
      gate.wait(about);
      return job.payload == "v1" && job.attempt == 1 ? retry() : ack();
    });
    INBOX_UNTIL(s, s.seen.size() == 1);
    CAF_CHECK(s.enqueue("v2", debounced(duplicate::replace)).is_new());
    CAF_CHECK(!s.enqueue("v3", debounced(duplicate::throttle)).is_new());
    gate.open();
    s.await_end();
    auto ran = s.ran();
    std::ranges::sort(ran);
    CAF_CHECK(ran == (payload_list{"v1", "v3"}));
  }
}

CAF_TEST(producers that race a worker all get an answer and the last one runs) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    s.serve(s.standard(), ack());
    const auto produce = [&s] {
      admin producer{s.make_pool()};
      std::string errors;
      for (int n = 0; n < 60; ++n)
        if (const auto id = s.jobs.enqueue(producer, "v",
                                           debounced(duplicate::replace));
            !id)
          errors += id.error().to_string();
      return errors;
    };
    auto one = std::async(std::launch::async, produce);
    auto other = std::async(std::launch::async, produce);
    CAF_CHECK_EQUAL(produce() + one.get() + other.get(), "");
    s.enqueue("last", debounced(duplicate::replace));
    s.await_end();
    CAF_CHECK_EQUAL(s.ran().back(), "last");
  }
}

CAF_TEST(a replacement rolls back with the transaction of its producer) {
  standard_stand s{cell::postgres_lease};
  s.enqueue("v1", debounced(duplicate::replace));
  pqxx::connection own{s.address()};
  auto options = debounced(duplicate::replace, 1h);
  options.longest_wait = 2h;
  for (const bool commits : {false, true}) {
    pqxx::work transaction{own};
    CAF_CHECK(!unbox(s.jobs.enqueue(transaction, "v2", options)).is_new());
    commits ? transaction.commit() : transaction.abort();
    CAF_CHECK_EQUAL(s.jobs_where("payload = 'v2'"), commits ? 1 : 0);
  }
  standard_stand file{cell::sqlite_lease};
  SQLite::Database database{file.file(), SQLite::OPEN_READWRITE, 5000};
  CAF_CHECK(unbox(file.jobs.enqueue(database, "v1", options)).is_new());
  CAF_CHECK(!unbox(file.jobs.enqueue(database, "v2", options)).is_new());
}

CAF_TEST(a workflow that has begun is neither replaced nor expired) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    const auto id = s.enqueue("v1", debounced(duplicate::replace));
    auto& served = s.make_service();
    served.serve(s.standard(), await_go);
    unbox(served.start());
    INBOX_UNTIL(s,
                s.jobs_where("run_id IS NOT NULL AND status = 'pending'") == 1);
    CAF_CHECK(s.enqueue("v2", debounced(duplicate::replace, 1h)).is_new());
    s.db().run(
      R"(UPDATE inbox_jobs SET headers = '{"inbox-expires": "2020-01-01T00:00:00Z"}')");
    unbox(s.api.signal(s.standard(), {.job = id, .name = "go"}));
    INBOX_UNTIL(s, s.jobs_where("status = 'done' AND payload = 'v1'") == 1);
  }
}

CONFORMANCE("U-20", "a finished job gives its key to a replacement") {
  stand s{where, {.processed_at = true, .unique_key = true}};
  admin api{s.make_pool()};
  const auto queue = s.queue({.poll_interval = 50ms});
  const auto add = [&](const char* payload) {
    const new_row job{.payload = payload,
                      .unique_key = "page",
                      .on_duplicate = duplicate::replace};
    return api.enqueue(queue, rows_of(queue, {&job, 1}, host_now()));
  };
  if (s.is_advisory())
    return check_refused(refusal(add("v1")), errc::invalid_setting,
                         {"advisory"});
  unbox(add("v1"));
  CAF_CHECK(!unbox(add("v2")).at(0).is_new());
  s.serve(queue, ack());
  INBOX_UNTIL(s, s.seen.size() == 1);
  CAF_CHECK(unbox(add("v3")).at(0).is_new());
  INBOX_UNTIL(s, s.seen.size() == 2);
  CAF_CHECK_EQUAL(s.seen.all().at(0).payload + s.seen.all().at(1).payload,
                  "v2v3");
}

CAF_TEST(a job or a follow-up is due exactly at its time to run) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    const auto due = host_now() + 5h;
    s.enqueue("later", {.run_at = due});
    s.enqueue("past", {.run_at = time_point::min()});
    s.serve(s.standard(), ack().then(s.jobs, "next", {.run_at = due}));
    INBOX_UNTIL(s, s.jobs_where("payload = 'next'") > 0);
    CAF_CHECK_EQUAL(s.jobs_where("run_at = " + s.db().instant(due)), 2);
  }
}

CAF_TEST(options that contradict each other are refused) {
  standard_stand s{cell::sqlite_lease};
  const auto check = [&s](const job_options& options, std::string_view says) {
    check_refused(refusal(s.jobs.enqueue(s.api, "x", options)),
                  errc::invalid_setting, {says});
  };
  check({.on_duplicate = duplicate::replace}, "needs a unique key");
  check({.unique_key = "k", .longest_wait = 1s}, "longest wait");
  check({.delay = 2s,
         .unique_key = "k",
         .on_duplicate = duplicate::replace,
         .longest_wait = 1s},
        "exceeds");
  check({.delay = 2s, .expires = 1s}, "expire before");
  check({.expires = 1s, .run_at = host_now() + 1h}, "expire before");
  check({.delay = 1s, .run_at = host_now()}, "both a delay and a time");
  check({.run_at = time_point::max()}, "3650d ahead");
  CAF_CHECK_EQUAL(s.jobs_where("1 = 1"), 0);
}

CAF_TEST(an expired job is discarded with a reason and counted) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    s.enqueue("stale", {.expires = 1us});
    s.enqueue("fresh", {.expires = 1h});
    s.enqueue("unclear", {.headers = {{"inbox-expires", "soon"}}});
    const auto& served = s.serve(s.standard(), ack());
    s.await_end();
    CAF_CHECK_EQUAL(s.ran(), payload_list{"fresh"});
    CAF_CHECK_EQUAL(
      s.jobs_where("status = 'discarded' AND last_error LIKE 'expired at 2%'"),
      1);
    CAF_CHECK_EQUAL(
      s.jobs_where("status = 'failed' AND last_error LIKE '%inbox-expires%'"),
      1);
    CAF_CHECK_EQUAL(stand::figures(served).expired, 1U);
  }
}

CONFORMANCE("U-21", "a job expires when it has been due for too long") {
  stand s{where, {.created_at = true}};
  s.add({.payload = "stale", .due_in = -2h});
  s.add({.payload = "delayed until now", .due_in = -1s, .age = 5h});
  const auto& served = s.serve(s.queue({.expires_after = 1h}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.ids(), std::vector<std::int64_t>{2});
  CAF_CHECK_EQUAL(stand::figures(served).expired, 1U);
}
