// The table of the call path: each test is a guarantee, and runs for every kind
// of handler in `handler_kinds.hpp`. `call_stops_test.cpp` has further rows.
#define CAF_SUITE call_path
#include <numeric>

#include "handler_kinds.hpp"
#include "inbox/test/handler_sql.hpp"
#include "inbox/values/trace.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::workflow_checks;
using namespace inbox::test::handler_kinds;

namespace {

constexpr auto sender
  = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

constexpr auto each_database = {cell::sqlite_lease, cell::postgres_lease,
                                cell::mariadb_lease};

value add_traced(shop& at) {
  return unbox(
    at.jobs.enqueue(at.operators, "x", {.headers = {{"traceparent", sender}}}));
}

void enqueue_helper(const shop& at, header_map headers = {}) {
  admin producer{at.make_pool()};
  (void)at.helpers.enqueue(producer, "x", {.headers = std::move(headers)});
}

/// The traceparent of the job that a handler has enqueued.
text passed_on(const shop& at) {
  const auto stored = at.db->ask(
    "SELECT headers ->> 'traceparent' FROM inbox_jobs WHERE queue <> 'jobs'");
  return stored.at(0).at(0).value_or("none");
}

/// Runs one job of the trace `sender`, whose handler enqueues another job.
queue_snapshot run_traced(shop& at, kind which) {
  const auto id = add_traced(at);
  const served_kind served{at, which, shop::settings(),
                           [&at](const job_call& job) {
                             enqueue_helper(at, job.headers);
                             return ack();
                           }};
  at.await_end(id);
  return at.server->snapshot().queues.front();
}

std::uint64_t total(const time_histogram& histogram) {
  return std::reduce(histogram.counts.begin(), histogram.counts.end());
}

/// The traceparent of the span with that number, from 1.
text span(std::size_t number) {
  return text{sender}.replace(36, 16, 16, static_cast<char>('0' + number));
}

/// Runs the shop's jobs on four workers.
/// @returns the most calls that ran at once while one had the payload "slow".
int most_beside_slow(shop& at, kind which, subscription_settings settings,
                     const std::vector<value>& ids) {
  std::mutex mutex;
  std::multiset<text> running;
  std::size_t most = 0;
  settings.workers = 4;
  settings.poll_interval = 10ms;
  const served_kind served{
    at, which, std::move(settings), [&](const job_call& job) {
      std::unique_lock lock{mutex};
      const auto mine = running.insert(job.payload);
      most = std::max(most, running.contains("slow") ? running.size() : 0);
      lock.unlock();
      std::this_thread::sleep_for(job.payload == "slow" ? 400ms : 50ms);
      lock.lock();
      running.erase(mine);
      return ack();
    }};
  for (const auto& id : ids) {
    at.await_end(id);
    CAF_CHECK_EQUAL(at.column(id, "status"), "done");
  }
  const std::lock_guard lock{mutex};
  return static_cast<int>(most);
}

} // namespace

CAF_TEST(a concurrency limit holds) {
  for_each_kind({cell::postgres_lease}, [](shop& at, kind which, cell) {
    std::vector<value> ids;
    for (const auto* payload : {"slow", "quick"})
      ids.push_back(
        unbox(at.jobs.enqueue(at.operators, payload, {.partition_key = "k"})));
    CAF_CHECK_EQUAL(most_beside_slow(at, which, {.most_at_once = 1}, ids), 1);
  });
}

CAF_TEST(the jobs of a crashed process are repeated together) {
  for_each_kind({cell::postgres_lease}, [](shop& at, kind which, cell) {
    const std::array ids{at.add(), at.add(), at.add(), at.add()};
    at.db->run("UPDATE inbox_jobs SET attempts = 1");
    std::atomic<std::size_t> begun{0};
    const served_kind served{
      at, which, {.workers = 4, .poll_interval = 10ms}, [&](const job_call&) {
        ++begun;
        return eventually([&] { return begun == ids.size(); }) ? ack() : drop();
      }};
    for (const auto& id : ids) {
      at.await_end(id);
      CAF_CHECK_EQUAL(at.column(id, "status"), "done");
    }
    CAF_CHECK_EQUAL(at.server->snapshot().queues.front().released, 0U);
  });
}

CAF_TEST(a job whose attempts have all crashed runs its last one alone) {
  for_each_kind({cell::postgres_lease}, [](shop& at, kind which, cell) {
    const std::vector<value> ids{at.add(), at.add("slow"), at.add(), at.add()};
    at.db->run("UPDATE inbox_jobs SET attempts = 1 WHERE payload = 'slow'");
    CAF_CHECK_EQUAL(most_beside_slow(at, which, {.max_attempts = 2}, ids), 1);
  });
}

CAF_TEST(no job on its last attempt is claimed behind a hanging one) {
  for_each_kind({cell::postgres_lease}, [](shop& at, kind which, cell) {
    const std::array ids{at.add(), at.add(), at.add(), at.add()};
    std::atomic<int> calls{0};
    std::atomic<bool> may_end{false};
    const served_kind served{
      at,
      which,
      {.workers = 1, .prefetch = 20, .poll_interval = 10ms, .max_attempts = 1},
      [&](const job_call&) {
        if (++calls == 2)
          eventually([&] { return may_end.load(); });
        return ack();
      }};
    CAF_CHECK(eventually([&] { return calls == 2; }));
    CAF_CHECK_EQUAL(
      at.db->count("SELECT count(*) FROM inbox_jobs WHERE attempts = 0"), 2);
    may_end = true;
    at.await_end(ids.back());
  });
}

CAF_TEST(a job that ignores its time-out starts once and stops no other) {
  for_each_kind({cell::postgres_lease}, [](shop& at, kind which, cell) {
    const std::array ids{at.add(), at.add("hang")};
    std::atomic<int> hangs{0};
    std::atomic<bool> may_end{false};
    const served_kind served{
      at,
      which,
      {.workers = 4, .poll_interval = 10ms, .timeout = 1s, .max_attempts = 1},
      [&](const job_call& job) {
        if (job.payload == "hang" && ++hangs > 0)
          eventually([&] { return may_end.load(); });
        return ack();
      }};
    CAF_CHECK(eventually([&] { return hangs > 0; }));
    // Other kinds cannot end the call, or do so without a restart.
    if (which == kind::long_running)
      at.await_end(ids.back());
    const auto later = at.add();
    at.await_end(later);
    CAF_CHECK_EQUAL(at.column(later, "status"), "done");
    CAF_CHECK_EQUAL(hangs.load(), 1);
    may_end = true;
  });
}

CAF_TEST(a trace continues without a tracer) {
  for_each_kind({cell::postgres_lease}, [](shop& at, kind which, cell) {
    run_traced(at, which);
    CAF_CHECK_EQUAL(passed_on(at), sender);
  });
}

CAF_TEST(a tracer gets a span for each job and for each step) {
  for_each_kind({cell::postgres_lease}, [](shop& at, kind which, cell) {
    std::vector<text> begun;
    std::size_t ended = 0;
    renew(at, [&](const traced_call& job) {
      begun.push_back(text{job.step} + " from " + text{job.traceparent});
      return trace_span{.traceparent = span(begun.size()),
                        .end = [&ended](const handled&) { ++ended; }};
    });
    run_traced(at, which);
    std::vector<text> expected_spans{" from " + text{sender}};
    if (which == kind::step || which == kind::transactional_step)
      expected_spans.push_back("work from " + span(1));
    CAF_CHECK(begun == expected_spans);
    CAF_CHECK_EQUAL(ended, expected_spans.size());
    CAF_CHECK_EQUAL(passed_on(at), span(expected_spans.size()));
  });
}

CAF_TEST(a trace reaches children) {
  run_in(cell::sqlite_lease, [](shop& at) {
    const auto id = add_traced(at);
    at.start([&at](text, steps& s) -> workflow<> {
      const std::vector<text> one{"x"};
      co_await s.all("add", at.helpers, one);
    });
    at.await_steps(id, "add:waiting");
    CAF_CHECK_EQUAL(passed_on(at), sender);
  });
}

CAF_TEST(a signal gives its trace to a workflow that has none) {
  on_each_database([](shop& at) {
    const std::array ids{at.add(), add_traced(at)};
    at.start([](text, steps& s) -> workflow<text> {
      co_await s.signal<int>("go");
      co_return trace_scope::here() ? trace_scope::here()->at("traceparent")
                                    : "none";
    });
    const trace_scope signalling{[] {
      return header_map{{"traceparent", span(1)}};
    }};
    for (const auto& id : ids) {
      at.await_steps(id, "go:waiting");
      send(at, id, "go");
    }
    CAF_CHECK_EQUAL(at.await_end(ids[0]), span(1));
    CAF_CHECK_EQUAL(at.await_end(ids[1]), sender);
  });
}

CAF_TEST(a layer surrounds the call and both histograms count it once) {
  for (const bool has_layer : {false, true})
    for_each_kind({cell::postgres_lease},
                  [has_layer](shop& at, kind which, cell) {
                    int layer_calls = 0;
                    if (has_layer)
                      at.server->layer([&](const delivery& job, context& about,
                                           const handler& next) {
                        ++layer_calls;
                        return next(job, about);
                      });
                    const auto metrics = run_traced(at, which);
                    CAF_CHECK_EQUAL(layer_calls, has_layer ? 1 : 0);
                    CAF_CHECK_EQUAL(total(metrics.runs), 1U);
                    CAF_CHECK_EQUAL(total(metrics.waits), 1U);
                  });
}

CAF_TEST(a connection stays free while every worker is busy) {
  for_each_kind({cell::postgres_lease, cell::mariadb_lease}, [](shop& at,
                                                                kind which,
                                                                cell) {
    const std::array ids{at.add(), at.add(), at.add()};
    std::atomic<int> calls{0};
    std::atomic<bool> may_end{false};
    renew(at, {}, 3);
    const served_kind served{
      at, which, {.workers = 3, .poll_interval = 10ms}, [&](const job_call&) {
        ++calls;
        eventually([&] { return may_end.load(); });
        return ack();
      }};
    CAF_CHECK(eventually([&] { return calls >= 2; }));
    std::this_thread::sleep_for(100ms); // for a third call to take a connection
    const auto begun = std::chrono::steady_clock::now();
    CAF_CHECK(
      at.server->with_session([](connection&) { return expected<void>{}; })
        .has_value());
    CAF_CHECK(std::chrono::steady_clock::now() - begun < 15s);
    may_end = true;
    for (const auto& id : ids)
      at.await_end(id);
    CAF_CHECK_EQUAL(calls.load(), 3);
  });
}

CAF_TEST(a result that cannot be stored does not repeat the work) {
  for_each_kind(each_database, [](shop& at, kind which, cell) {
    const auto id = at.add();
    std::atomic<int> calls{0};
    const served_kind served{
      at, which, {.poll_interval = 10ms}, [&](const job_call&) {
        ++calls;
        return ack_with(text(max_result_size + 1, 'x'));
      }};
    at.await_end(id);
    // A workflow cannot go on without its step's value.
    const bool is_step = which == kind::step
                         || which == kind::transactional_step;
    CAF_CHECK_EQUAL(at.column(id, "status"), is_step ? "failed" : "done");
    check_has(at.column(id, "last_error"),
              is_step ? "the limit is" : "the result was not stored");
    CAF_CHECK_EQUAL(calls.load(), 1);
  });
}

CAF_TEST(a transaction that has ended is not committed) {
  exemptions others;
  for (std::size_t at = 0; at < kind_names.size(); ++at)
    others[static_cast<kind>(at)] = ": has no transaction";
  others.erase(kind::transactional);
  others.erase(kind::transactional_step);
  for_each_kind(
    each_database,
    [](shop& at, kind which, cell where) {
      const auto id = at.add();
      const served_kind served{at, which, shop::settings(),
                               [where](const job_call& job) {
                                 run_lent(where, *job.transaction, "ROLLBACK");
                                 return ack();
                               }};
      at.await_end(id);
      CAF_CHECK_EQUAL(at.column(id, "status"), "failed");
      CAF_CHECK_EQUAL(at.steps_of(id), "");
    },
    others);
}

CAF_TEST(the outcome decides what becomes of the job) {
  for_each_kind({cell::postgres_lease}, [](shop& at, kind which, cell) {
    const std::array ids{at.add("done"), at.add("discarded"), at.add("failed")};
    const served_kind served{at,
                             which,
                             {.poll_interval = 10ms,
                              .max_attempts = 2,
                              .on_failure = retry_by(fixed{.wait = 0s})},
                             [](const job_call& job) -> handled {
                               if (job.payload == "failed")
                                 return refuse(errc::handler_failed, "broken");
                               return job.payload == "done" ? ack()
                                                            : drop("no use");
                             }};
    for (const auto& id : ids) {
      at.await_end(id);
      CAF_CHECK_EQUAL(at.column(id, "status"), at.column(id, "payload"));
    }
    CAF_CHECK_EQUAL(at.column(ids[2], "attempts"), "2");
  });
}
CAF_TEST(follow ups commit with the ack and continue the trace) {
  constexpr auto no_field = ": its protocol has no follow-ups";
  constexpr auto no_outcome = ": a step returns no outcome";
  for_each_kind(
    {cell::postgres_lease},
    [](shop& at, kind which, cell) {
      at.server->route("renamed", at.queue.description);
      at.server->layer([](outgoing message, const publisher& next) {
        message.name = "renamed";
        return next(message);
      });
      const auto id = add_traced(at);
      const served_kind served{
        at, which, shop::settings(), [&at](const job_call&) {
          return ack_with("7").then(at.helpers, "x").then({.name = "sold"});
        }};
      CAF_CHECK_EQUAL(at.await_end(id), "7");
      CAF_CHECK_EQUAL(count_rows(at, "inbox_jobs"), 3);
      CAF_CHECK_EQUAL(
        at.db->count("SELECT count(DISTINCT xmin::text) FROM inbox_jobs"), 1);
      CAF_CHECK_EQUAL(passed_on(at), sender);
    },
    {{kind::program, no_field},
     {kind::long_running, no_field},
     {kind::http, no_field},
     {kind::step, no_outcome},
     {kind::transactional_step, no_outcome}});
}
