#define CAF_SUITE service
#include "inbox/test/unit.hpp"

#include <atomic>
#include <filesystem>
#include <future>

#include <caf/actor_registry.hpp>
#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/behavior.hpp>
#include <caf/event_based_actor.hpp>

#include "inbox/actors/async_handler.hpp"
#include "inbox/actors/message.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/test/eventually.hpp"
#include "inbox/test/scripted_table.hpp"

using namespace inbox;

namespace {

using steady = std::chrono::steady_clock;

/// A service over a table in memory, with real threads and clocks.
struct setup {
  explicit setup(form kind = form::lease)
    : of{test::scripted_queue(kind,
                              [](subscription_settings& s) {
                                s.workers = 2;
                                s.poll_interval = 20ms;
                                s.drain_timeout = 200ms;
                              })},
      queue{of->of()},
      table{std::make_shared<test::scripted_table>(of, host_now)} {
    settings.drain_grace = 100ms;
    settings.log = [this](const log_entry& e) {
      const std::lock_guard lock{mutex};
      lines.push_back(e.text);
    };
  }

  pool over(std::uint32_t size = 8) const { return {table->database(), size}; }

  /// Waits for a condition, with a deadline; the service must not end.
  template <class F>
  static bool eventually(service& in, F condition) {
    const auto until = steady::now() + 20s;
    while (!condition() && steady::now() < until)
      if (in.wait(2ms))
        return condition();
    return condition();
  }

  /// Whether a stop has waited for the database until it gave up.
  bool ran_out_of_time() {
    const std::lock_guard lock{mutex};
    return std::ranges::any_of(lines, [](const std::string& line) {
      return line.starts_with("some outcomes were not saved in time")
             || line.starts_with("connections did not close in time");
    });
  }

  shared_statements of;
  subscription queue;
  std::shared_ptr<test::scripted_table> table;
  service_settings settings;
  std::mutex mutex;
  std::vector<std::string> lines;
};

handled acknowledge(const delivery&, context&) {
  return ack();
}

caf::behavior acknowledging() {
  return {[](const message&) -> outcome { return ack(); }};
}

/// Keeps its one job until the test replies.
struct silent_handler : async_handler {
  void start(std::vector<shared_delivery> jobs, async_reply to) override {
    job = jobs.at(0)->number();
    reply = std::move(to);
    has_job = true;
  }
  void stop(const shared_delivery& /*job*/, stop_reason /*why*/) override {
    was_stopped = true;
  }

  delivery_number job = 0;
  async_reply reply;
  std::atomic<bool> has_job{false};
  std::atomic<bool> was_stopped{false};
};

/// Throws at its first job, and acknowledges the others.
struct throwing_handler : async_handler {
  void start(std::vector<shared_delivery> jobs, async_reply reply) override {
    if (calls++ == 0)
      throw std::runtime_error{"no parser"};
    (*reply)({{.job = jobs.at(0)->number(), .answer = ack()}});
  }
  void stop(const shared_delivery& /*job*/, stop_reason /*why*/) override {}

  std::atomic<int> calls{0};
};

std::ptrdiff_t count_threads() {
  return std::distance(std::filesystem::directory_iterator{"/proc/self/task"},
                       {});
}

failure refused_start(service& s) {
  return test::refusal(s.start());
}

} // namespace

CAF_TEST(rows are served until the service is stopped) {
  for (const auto kind : {form::lease, form::row_lock}) {
    setup with{kind};
    with.table->insert_ids(1, 300);
    service s{with.over(), with.settings};
    s.serve(with.queue, acknowledge);
    CAF_REQUIRE(s.start().has_value());
    CAF_CHECK(setup::eventually(s, [&] { return with.table->size() == 0; }));
    CAF_CHECK(s.stop().has_value());
    CAF_CHECK(s.stop().has_value());
    CAF_CHECK(!s.start().has_value()); // it has been
    CAF_CHECK_EQUAL(with.table->audit().size(), 300u);
    CAF_CHECK_EQUAL(with.table->connections(), 0u);
    // What the queues have done can still be read.
    const auto figures = s.snapshot().queues;
    CAF_REQUIRE_EQUAL(figures.size(), 1u);
    CAF_CHECK_EQUAL(figures[0].name, with.queue.name);
    CAF_CHECK_EQUAL(figures[0].acked, 300u);
    CAF_CHECK_EQUAL(figures[0].in_work, 0u);
  }
}

CAF_TEST(C-103 a table that is missing is refused before anything runs) {
  setup with;
  auto spec = table_spec{};
  spec.name = "absent";
  spec.columns = {
    {"id", column_role::id, false, column_type::integer},
    {"locked_until", column_role::locked_until, false, column_type::time},
    {"payload", column_role::payload, false, column_type::text}};
  service s{with.over(), with.settings};
  s.serve(subscription{"lost", test::unbox(table::make(spec)), {}},
          acknowledge);
  const auto why = refused_start(s);
  CAF_CHECK(why.code() == errc::schema);
  CAF_CHECK_EQUAL(why.subscription(), "lost");
  CAF_CHECK_EQUAL(why.table(), "absent");
  CAF_CHECK_EQUAL(with.table->connections(), 0u);
}

CAF_TEST(C-100 a database that cannot be reached is refused) {
  setup with;
  with.table->fail_opens(1000, {errc::connect, "nobody listens there"});
  service s{with.over(), with.settings};
  s.serve(with.queue, acknowledge);
  CAF_CHECK(refused_start(s).code() == errc::connect);
}

CAF_TEST(a service that waits for its database starts when it is there) {
  setup with;
  with.settings.wait_for_database = true;
  with.table->fail_opens(3, {errc::connect, "nobody listens there yet"});
  service s{with.over(), with.settings};
  s.serve(with.queue, acknowledge);
  CAF_CHECK(s.start().has_value());
}

CAF_TEST(C-105 C-110 wrong declarations are refused with their queue) {
  setup with;
  service twice{with.over(), with.settings};
  twice.serve(with.queue, acknowledge).serve(with.queue, acknowledge);
  CAF_CHECK(refused_start(twice).code() == errc::already_subscribed);
  with.queue.settings.max_attempts = 3;
  service half{with.over(), with.settings};
  half.serve(with.queue, acknowledge);
  CAF_CHECK(refused_start(half).code() == errc::declaration);
}

CAF_TEST(a pool without a database refuses with its reason) {
  setup with;
  service s{pool{refuse(errc::unknown_database, "no such scheme"), 8}};
  s.serve(with.queue, acknowledge);
  CAF_CHECK(refused_start(s).code() == errc::unknown_database);
}

CAF_TEST(clocks that differ by more than a third of the lease are refused) {
  setup with;
  with.settings.clock = [] { return host_now() + 1h + 1s; };
  service s{with.over(), with.settings};
  s.serve(with.queue, acknowledge);
  const auto why = refused_start(s);
  CAF_CHECK(why.code() == errc::clock_skew);
  CAF_CHECK(why.message().starts_with(
    "the host's clock is 1 hour ahead of the database's, "));
}

CAF_TEST(a service without queues stops at once) {
  setup with;
  service s{with.over(), with.settings};
  CAF_REQUIRE(s.start().has_value());
  int ran = 0;
  CAF_CHECK(s.with_session([&](connection&) -> expected<void> {
               ++ran;
               return {};
             })
              .has_value());
  CAF_CHECK(s.stop().has_value());
  CAF_CHECK(!with.ran_out_of_time());
  CAF_CHECK_EQUAL(ran, 1);
}

CAF_TEST(a policy of stop ends the service and is its result) {
  setup with;
  with.queue.settings.on_failure = fail_fast;
  with.table->insert_ids(1, 1);
  service s{with.over(), with.settings};
  s.serve(with.queue, [](const delivery&, context&) -> handled {
    return refuse(errc::handler_failed, "it broke");
  });
  const auto ran = s.run();
  CAF_REQUIRE(!ran.has_value());
  CAF_CHECK(ran.error().code() == errc::handler_failed);
  CAF_CHECK(!s.stop().has_value()); // and says so again
  CAF_CHECK(with.table->find(1).has_value());
}

CAF_TEST(work on a session gives up when none comes free in time) {
  setup with;
  service s{with.over(2), with.settings};
  CAF_REQUIRE(s.start().has_value());
  with.table->hang_opens(true);
  std::promise<void> inside;
  std::promise<void> release;
  auto freed = release.get_future().share();
  auto first = std::async(std::launch::async, [&] {
    return s.with_session([&](connection&) -> expected<void> {
      inside.set_value();
      freed.wait();
      return {};
    });
  });
  inside.get_future().wait();
  const auto why = test::refusal(
    s.with_session([](connection&) -> expected<void> { return {}; }, 50ms));
  CAF_CHECK(why.code() == errc::no_session);
  release.set_value();
  CAF_CHECK(first.get().has_value());
}

CAF_TEST(an asynchronous handler enforces the timeout itself under a row lock) {
  setup with{form::row_lock};
  with.queue.settings.timeout = 20ms;
  with.table->insert_ids(1, 1);
  const auto silent = std::make_shared<silent_handler>();
  service s{with.over(), with.settings};
  s.serve(with.queue, async_workers(silent));
  CAF_REQUIRE(s.start().has_value());
  CAF_REQUIRE(setup::eventually(s, [&] { return silent->has_job.load(); }));
  CAF_REQUIRE(!s.wait(100ms));
  CAF_CHECK(!silent->was_stopped);
  (*silent->reply)({{.job = silent->job, .answer = ack()}});
  CAF_CHECK(setup::eventually(s, [&] { return with.table->size() == 0; }));
}

CAF_TEST(an asynchronous handler that throws under a row lock fails one job) {
  setup with{form::row_lock};
  with.queue.settings.workers = 1;
  with.table->insert_ids(1, 2);
  const auto throwing = std::make_shared<throwing_handler>();
  service s{with.over(), with.settings};
  s.serve(with.queue, async_workers(throwing));
  CAF_REQUIRE(s.start().has_value());
  CAF_CHECK(setup::eventually(s, [&] { return with.table->size() < 2; }));
  CAF_CHECK_GREATER(throwing->calls.load(), 1);
}

CAF_TEST(an asynchronous handler has no thread for a worker without a job) {
  setup with{form::row_lock};
  with.queue.settings.workers = 500;
  with.table->insert_ids(1, 1);
  const auto silent = std::make_shared<silent_handler>();
  service s{with.over(), with.settings};
  s.serve(with.queue, async_workers(silent));
  CAF_REQUIRE(s.start().has_value());
  CAF_REQUIRE(setup::eventually(s, [&] { return silent->has_job.load(); }));
  CAF_CHECK_LESS(count_threads(), 500);
  (*silent->reply)({{.job = silent->job, .answer = ack()}});
}

CAF_TEST(B71 a hundred services come and go beside an actor system) {
  caf::actor_system_config config;
  caf::actor_system host{config};
  const auto before = host.registry().running();
  for (int n = 0; n < 100; ++n) {
    setup with{n % 2 ? form::lease : form::row_lock};
    with.table->insert_ids(1, 5);
    service s{with.over(4), with.settings};
    if (n % 4 < 2)
      s.serve(with.queue, acknowledge);
    else
      s.serve(with.queue, host.spawn(acknowledging));
    CAF_REQUIRE(s.start().has_value());
    CAF_REQUIRE(setup::eventually(s, [&] { return with.table->size() == 0; }));
    CAF_REQUIRE(s.stop().has_value());
    CAF_REQUIRE_EQUAL(with.table->connections(), 0u);
  }
  host.registry().await_running_count_equal(before);
  CAF_CHECK_EQUAL(host.registry().running(), before);
}

CAF_TEST(B71 a stuck handler and a hanging connect do not keep the service) {
  setup with;
  // Each claim loses its session, so that one of them has to open another.
  std::atomic<bool> cut{false};
  with.table->before_trip = [&cut](const trip& t) -> std::optional<failure> {
    if (!cut || !t.claim)
      return std::nullopt;
    return failure{errc::connection_lost, "cut"};
  };
  std::promise<void> release;
  auto freed = release.get_future().share();
  auto over = std::make_shared<std::promise<void>>();
  auto left = over->get_future();
  {
    service s{with.over(), with.settings};
    std::atomic<bool> inside{false};
    auto stuck = std::make_shared<std::atomic<bool>*>(&inside);
    s.serve(with.queue,
            [freed, over, stuck](const delivery&, context&) -> handled {
              **stuck = true;
              freed.wait_for(60s);
              over->set_value();
              return ack();
            });
    CAF_REQUIRE(s.start().has_value());
    with.table->insert_ids(1, 1);
    CAF_REQUIRE(setup::eventually(s, [&] { return inside.load(); }));
    const auto opened = with.table->opened();
    with.table->hang_opens(true);
    cut = true;
    CAF_REQUIRE(
      setup::eventually(s, [&] { return with.table->opened() > opened; }));
  }
  CAF_CHECK(left.wait_for(0s) == std::future_status::timeout);
  CAF_CHECK(!with.ran_out_of_time());
  CAF_CHECK_EQUAL(with.table->connections(), 0u);
  // Released although its handler still runs.
  CAF_CHECK(with.table->find(1).has_value());
  CAF_CHECK(!with.table->find(1)->locked_until);
  release.set_value();
  left.wait();
  CAF_CHECK(with.table->audit().empty());
}

/// It takes the ten seconds that settlements have beyond the drain.
CAF_TEST(B71 a trip that outlasts the stop is over before the service is) {
  setup with{form::row_lock};
  {
    service s{with.over(), with.settings};
    s.serve(with.queue, acknowledge);
    CAF_REQUIRE(s.start().has_value());
    with.table->hang_settlements(true);
    with.table->insert_ids(1, 1);
    s.wake("emails");
    CAF_REQUIRE(setup::eventually(s, [&] {
      const auto trips = with.table->trips();
      return std::ranges::any_of(
        trips, [](const trip& t) { return !t.settlements.empty(); });
    }));
  }
  CAF_CHECK(with.ran_out_of_time());
  CAF_CHECK_EQUAL(with.table->connections(), 0u);
}

CAF_TEST(an exception in with_session is returned and costs no connection) {
  setup with;
  service s{with.over(2), with.settings};
  CAF_REQUIRE(s.start().has_value());
  for (int n = 0; n < 5; ++n) {
    const auto why = test::refusal(s.with_session(
      [](connection&) -> expected<void> { throw std::range_error{"oops"}; },
      5s));
    CAF_CHECK(why.is_caused_by<std::range_error>());
  }
  CAF_CHECK(s.with_session([](connection&) { return expected<void>{}; }, 5s)
              .has_value());
  CAF_CHECK(s.stop().has_value());
  CAF_CHECK_EQUAL(with.table->connections(), 0u);
}

CAF_TEST(a log sink that throws or blocks holds up no job) {
  for (const bool blocks : {false, true}) {
    setup with;
    with.queue.settings.on_failure = drop_it;
    std::promise<void> release;
    std::atomic<int> failures{0};
    with.settings.log =
      [&, released = release.get_future().share()](const log_entry& entry) {
        if (entry.text != "the handler failed")
          return;
        ++failures;
        if (!blocks)
          throw std::runtime_error{"no room"};
        released.wait();
      };
    with.table->insert_ids(1, 5);
    service s{with.over(), with.settings};
    s.serve(with.queue, [](const delivery&, context&) -> handled {
      return refuse(errc::handler_failed, "it broke");
    });
    CAF_REQUIRE(s.start().has_value());
    CAF_CHECK(setup::eventually(s, [&] { return with.table->size() == 0; }));
    release.set_value();
    CAF_CHECK(s.stop().has_value());
    CAF_CHECK_EQUAL(failures.load(), 5);
  }
}

/// The clock is user code that the actors call, so it can kill them.
CAF_TEST(an actor that dies ends the service and frees its connections) {
  setup with;
  with.queue.settings.drain_timeout = 1h;
  std::atomic<bool> is_broken{false};
  with.settings.clock = [&is_broken] {
    if (is_broken)
      throw std::runtime_error{"no time"};
    return host_now();
  };
  service s{with.over(), with.settings};
  s.serve(with.queue, acknowledge);
  CAF_REQUIRE(s.start().has_value());
  is_broken = true;
  CAF_REQUIRE(s.wait(20s));
  CAF_CHECK(s.snapshot().has_failed);
  CAF_CHECK(!s.snapshot().is_ready);
  // Also in a program that never calls stop.
  CAF_CHECK(test::eventually([&] { return with.table->connections() == 0; }));
  const auto why = test::refusal(s.stop());
  CAF_CHECK(why.code() == errc::internal);
  CAF_CHECK(why.message().find("actor died") != std::string::npos);
}
