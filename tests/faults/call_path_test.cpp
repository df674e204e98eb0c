// Each test is one guarantee of the call path, and runs for every kind of
// handler in `all_kinds`. Programs and HTTP endpoints are called as functions,
// and long-running programs as asynchronous handlers.
#define CAF_SUITE call_path
#include <numeric>

#include <caf/actor_system_config.hpp>
#include <caf/event_based_actor.hpp>

#include "inbox/actors/async_handler.hpp"
#include "inbox/actors/message.hpp"
#include "inbox/sqlite/pool.hpp"
#include "inbox/sqlite/transaction.hpp"
#include "workflow_checks.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::workflow_checks;

namespace {

constexpr auto sender
  = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

enum class kind : std::uint8_t {
  function,
  batch,
  transactional,
  asynchronous,
  actor,
  workflow,
  step,
  transactional_step,
  child,
};

constexpr std::array all_kinds{
  kind::function, kind::batch,    kind::transactional, kind::asynchronous,
  kind::actor,    kind::workflow, kind::step,          kind::transactional_step,
  kind::child};

using header_sink = std::function<void(header_map)>;

class answers_at_once final : public async_handler {
public:
  explicit answers_at_once(header_sink pass_on)
    : pass_on_{std::move(pass_on)} {}

  void start(std::vector<shared_delivery> jobs, async_reply reply) override {
    for (const auto& job : jobs) {
      pass_on_(*job->headers());
      (*reply)({{.job = job->number(), .answer = ack()}});
    }
  }
  void stop(const shared_delivery&, stop_reason) override {}

private:
  header_sink pass_on_;
};

/// Runs one job of the trace `sender`, whose handler enqueues another job.
class one_call {
public:
  one_call(kind handler_kind, tracer trace, const handler_layer& layer = {}) {
    CAF_MESSAGE("kind " << static_cast<int>(handler_kind));
    configure(config_);
    system_.emplace(config_);
    at.server.emplace(sqlite::pool(at.url()),
                      service_settings{.trace = std::move(trace)});
    if (layer)
      at.server->layer(layer);
    serve(handler_kind);
    const auto id = unbox(at.jobs.enqueue(
      at.operators, "x", {.headers = {{"traceparent", sender}}}));
    unbox(at.server->start());
    CAF_REQUIRE(eventually([&] {
      return count_rows(at, "inbox_jobs") == 2
             && at.column(id, "status") != "running";
    }));
    metrics = at.server->snapshot().queues.front();
    at.server.reset();
  }

  /// The traceparent of the job that the handler has enqueued.
  text passed_on() const {
    const auto stored = at.db->ask(
      "SELECT headers ->> 'traceparent' FROM inbox_jobs WHERE queue <> 'jobs'");
    return stored.at(0).at(0).value_or("none");
  }

  shop at{cell::sqlite_lease};
  queue_snapshot metrics;

private:
  template <class Handler>
  void use(Handler with) {
    at.server->serve(at.jobs, std::move(with), shop::settings());
  }

  /// A handler in another actor or process passes its job's headers on itself.
  void enqueue(header_map headers = {}) const {
    admin producer{sqlite::pool(at.url())};
    (void)at.helpers.enqueue(producer, "x", {.headers = std::move(headers)});
  }

  void serve(kind handler_kind) {
    switch (handler_kind) {
      case kind::function: return use([this](const text&) { enqueue(); });
      case kind::batch: return use([this](batch<text>&) { enqueue(); });
      case kind::transactional:
        return use([this](const text&, transaction<sqlite_db>& lent) {
          (void)at.helpers.enqueue(lent, "x");
        });
      case kind::asynchronous:
        return use(async_workers(std::make_shared<answers_at_once>(
          [this](header_map headers) { enqueue(std::move(headers)); })));
      case kind::actor:
        return use(system_->spawn([this]() -> caf::behavior {
          return {[this](const message& job) {
            enqueue(*parse_headers(job.headers));
            return ack();
          }};
        }));
      default:
        return use([this, handler_kind](text, steps& s) -> workflow<> {
          const std::vector<text> one{"x"};
          if (handler_kind == kind::workflow)
            enqueue();
          else if (handler_kind == kind::step)
            co_await s.step("add", [this] { enqueue(); });
          else if (handler_kind == kind::child)
            co_await s.all("add", at.helpers, one);
          else
            co_await s.step("add", [this](transaction<sqlite_db>& lent) {
              (void)at.helpers.enqueue(lent, "x");
            });
        });
    }
  }

  caf::actor_system_config config_;
  std::optional<caf::actor_system> system_;
};

std::uint64_t total(const time_histogram& histogram) {
  return std::reduce(histogram.counts.begin(), histogram.counts.end());
}

/// The traceparent of the span with that number, from 1.
text span(std::size_t number) {
  return text{sender}.replace(36, 16, 16, static_cast<char>('0' + number));
}

} // namespace

CAF_TEST(a trace continues without a tracer) {
  for (const auto handler_kind : all_kinds)
    CAF_CHECK_EQUAL(one_call(handler_kind, {}).passed_on(), sender);
}

CAF_TEST(a tracer gets a span for each job and for each step) {
  for (const auto handler_kind : all_kinds) {
    std::vector<text> begun;
    std::size_t ended = 0;
    const one_call call{
      handler_kind, [&](const traced_call& job) {
        begun.push_back(text{job.step} + " from " + text{job.traceparent});
        return trace_span{.traceparent = span(begun.size()),
                          .end = [&ended](const handled&) { ++ended; }};
      }};
    std::vector<text> expected_spans{" from " + text{sender}};
    if (handler_kind == kind::step || handler_kind == kind::transactional_step)
      expected_spans.push_back("add from " + span(1));
    CAF_CHECK(begun == expected_spans);
    CAF_CHECK_EQUAL(ended, expected_spans.size());
    CAF_CHECK_EQUAL(call.passed_on(), span(expected_spans.size()));
  }
}

CAF_TEST(a layer surrounds the call and both histograms count it once) {
  for (const auto handler_kind : all_kinds)
    for (const bool has_layer : {false, true}) {
      int layer_calls = 0;
      const handler_layer counting = [&](const delivery& job, context& about,
                                         const handler& next) {
        ++layer_calls;
        return next(job, about);
      };
      const one_call call{handler_kind, {}, has_layer ? counting : nullptr};
      CAF_CHECK_EQUAL(layer_calls, has_layer ? 1 : 0);
      CAF_CHECK_EQUAL(total(call.metrics.runs), 1U);
      CAF_CHECK_EQUAL(total(call.metrics.waits), 1U);
    }
}
