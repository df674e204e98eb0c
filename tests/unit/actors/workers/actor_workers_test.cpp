#define CAF_SUITE actor_workers
#include "inbox/test/fakes.hpp"

#include "inbox/actors/message.hpp"
#include "inbox/actors/workers/actor_workers.hpp"
#include "inbox/actors/workers/async_line.hpp"

using namespace inbox;
using namespace inbox::actors;

namespace {

struct fixture : test::actor_fixture {
  /// A host's actor that does as the function says.
  template <class F>
  void serve(F f, duration timeout = 1min) {
    host = keep(sys.spawn([f](caf::event_based_actor* self) {
      return caf::behavior{[=](const message& m) { return f(self, m); }};
    }));
    open(timeout);
  }

  void open(duration timeout) {
    calls = std::make_shared<actors::actor_workers>(
      actor_handler{host}, actors::actor_workers::settings{.timeout = timeout});
    calls->open(sys);
    front = std::make_unique<async_line>(calls, 1, out);
  }

  ~fixture() {
    if (calls)
      calls->close();
  }

  /// A host's actor that never answers.
  void serve_silently(duration timeout) {
    serve(
      [this](caf::event_based_actor* self, const message&) {
        // CAF 1.x answers by itself for a promise that nobody keeps.
        promises.push_back(self->make_response_promise<outcome>());
        return promises.back();
      },
      timeout);
  }

  static shared_delivery job(delivery_number number) {
    const auto of = test::scripted_queue(form::lease);
    std::vector<std::string> names;
    for (const auto& c : of->description().columns())
      names.push_back(c.name);
    row_set::builder row{names};
    for (const auto& v :
         {value{7}, value{"emails"}, value{}, value{2}, value{}, value{"hi"}})
      row.add(v);
    claimed_rows c{1, 1, std::move(row).finish(), {}, time_point{30s}};
    std::vector<delivery> one;
    one.push_back(test::unbox(delivery::from_row(of, c, 0, number)));
    return share(std::move(one)).front();
  }

  void call(delivery_number number) {
    CAF_REQUIRE_EQUAL(front->room(0), 1u);
    front->run({job(number)});
    hear();
  }

  /// Lets the actors react and takes what ended.
  void hear() {
    messages();
    std::vector<call_end> fresh;
    out->take(fresh);
    for (auto& end : fresh) {
      front->on_end(end.delivery);
      ends.push_back(std::move(end));
    }
  }

  void advance(duration by) {
    test::actor_fixture::advance(by);
    hear();
  }

  std::shared_ptr<call_ends> out = std::make_shared<call_ends>([] {});
  std::vector<caf::typed_response_promise<outcome>> promises;
  caf::actor host;
  std::shared_ptr<actors::actor_workers> calls;
  std::unique_ptr<worker_line> front;
  std::vector<call_end> ends;
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(actor_workers_tests, fixture)

CAF_TEST(an actor receives the row as owned values and its answer counts) {
  std::optional<message> seen;
  serve([&](caf::event_based_actor*, const message& m) {
    seen = m;
    return drop();
  });
  call(11);
  CAF_REQUIRE(seen.has_value());
  CAF_CHECK_EQUAL(seen->queue, "emails");
  CAF_CHECK_EQUAL(seen->id, "7");
  CAF_CHECK_EQUAL(seen->attempt, 2u);
  CAF_CHECK_EQUAL(seen->payload, "hi");
  CAF_REQUIRE_EQUAL(ends.size(), 1u);
  CAF_CHECK_EQUAL(ends[0].delivery, 11u);
  CAF_CHECK(ends[0].answer == drop());
}

CAF_TEST(the wait behind a suspect does not count towards the timeout) {
  for (const duration timeout : {duration{1h}, duration{}}) { // none on a node
    host = keep(sys.spawn([this](caf::event_based_actor* self) {
      return caf::behavior{
        [this, self](const message&) {
          return promises.emplace_back(self->make_response_promise<outcome>());
        },
        [this](const outcome& result) { promises.back().deliver(result); }};
    }));
    const auto suspects = std::make_shared<actor_suspects>();
    for (int loss = 0; loss < 2; ++loss)
      suspects->jobs.on_loss(*job(1), 2, true);
    const auto caller = keep(spawn_actor_caller(
      actor_handler{host},
      {.timeout = timeout, .suspects = suspects, .on_change = [](auto...) {}}));
    handled last;
    const auto second = job(2);
    tell_anonymously(
      caller, work{{job(1), second},
                   std::make_shared<async_reply::element_type>(
                     [&last](auto answers) { last = answers.back().answer; })});
    messages();
    tell_anonymously(host, drop());
    messages();
    tell_anonymously(caller, stop_work{second, stop_reason::timed_out});
    advance(1s);
    tell_anonymously(host, ack());
    messages();
    CAF_CHECK(last == (timeout == 1h ? handled{ack()} : actor_unavailable()));
  }
}

CAF_TEST(a hundred calls that were answered leave one timer) {
  serve([](caf::event_based_actor*, const message&) { return ack(); }, 1h);
  for (delivery_number n = 1; n <= 100; ++n)
    call(n);
  CAF_CHECK_EQUAL(ends.size(), 100u);
  CAF_CHECK_EQUAL(timers(), 1u);
}

CAF_TEST(an answer that is no outcome is a failed call) {
  serve([](caf::event_based_actor*, const message&) { return 42; });
  call(1);
  CAF_REQUIRE_EQUAL(ends.size(), 1u);
  CAF_REQUIRE(!ends[0].answer.has_value());
  CAF_CHECK(ends[0].answer.error().code() == errc::handler_failed);
}

CAF_TEST(an error as the answer is a failed call) {
  serve([](caf::event_based_actor*, const message&) -> caf::result<outcome> {
    return caf::make_error(caf::sec::bad_function_call);
  });
  call(1);
  CAF_REQUIRE_EQUAL(ends.size(), 1u);
  CAF_CHECK(!ends[0].answer.has_value());
}

CAF_TEST(an actor that dies in its call fails it and returns later jobs) {
  serve([](caf::event_based_actor* self, const message&) {
    self->quit(caf::exit_reason::kill);
    return self->make_response_promise<outcome>();
  });
  call(1);
  advance(1s);
  CAF_REQUIRE_EQUAL(ends.size(), 1u);
  CAF_CHECK(test::refusal(ends[0].answer).code() == errc::handler_failed);
  call(2);
  advance(1ms);
  CAF_REQUIRE_EQUAL(ends.size(), 2u);
  CAF_CHECK(test::refusal(ends[1].answer).code() == errc::not_started);
}

CAF_TEST(a running actor that reports the end of another fails its call) {
  serve([](caf::event_based_actor*, const message&) -> caf::result<outcome> {
    return caf::make_error(caf::sec::request_receiver_down);
  });
  call(1);
  advance(1s);
  CAF_REQUIRE_EQUAL(ends.size(), 1u);
  CAF_CHECK(test::refusal(ends[0].answer).code() == errc::handler_failed);
  CAF_CHECK_EQUAL(calls->problem(), "");
}

CAF_TEST(an actor that stays silent fails its call at the time-out) {
  // The first call is answered after 31 s with a drop, the second after 3 s.
  host = keep(sys.spawn([](caf::event_based_actor* self) {
    auto open
      = std::make_shared<std::vector<caf::typed_response_promise<outcome>>>();
    return caf::behavior{
      [=](const message&) {
        open->push_back(self->make_response_promise<outcome>());
        const bool first = open->size() == 1;
        tell_after(self, caf::actor{self}, std::chrono::seconds{first ? 31 : 3},
                   tick{open->size() - 1});
        return open->back();
      },
      [=](tick t) {
        open->at(t.timer).deliver(t.timer == 0 ? drop() : ack());
      }};
  }));
  open(30s);
  call(1);
  advance(29'999ms);
  CAF_CHECK(ends.empty());
  advance(1ms);
  CAF_REQUIRE_EQUAL(ends.size(), 1u);
  CAF_CHECK(!ends[0].answer.has_value());
  call(2);
  advance(2s);
  CAF_CHECK_EQUAL(ends.size(), 1u);
  advance(1s);
  CAF_REQUIRE_EQUAL(ends.size(), 2u);
  CAF_CHECK_EQUAL(ends[1].delivery, 2u);
  CAF_CHECK(ends[1].answer == ack());
}

CAF_TEST(without a time-out an actor may take as long as it likes) {
  serve_silently(0s);
  call(1);
  advance(48h);
  CAF_CHECK(ends.empty());
}

CAF_TEST(B71 an actor that never answers is abandoned and not heard again) {
  serve_silently(1min);
  call(1);
  CAF_CHECK_EQUAL(front->running_jobs().size(), 1u);
  CAF_REQUIRE_EQUAL(front->abandon().size(), 1u);
  advance(2min);
  CAF_REQUIRE_EQUAL(ends.size(), 1u);
  CAF_CHECK(test::refusal(ends[0].answer).code() == errc::interrupted);
}

CAF_TEST_FIXTURE_SCOPE_END()
