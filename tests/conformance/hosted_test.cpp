// A service inside a host's actor system.
#define CAF_SUITE hosted
#include "inbox/test/unit.hpp"

#include <future>

#include <caf/actor_system_config.hpp>
#include <caf/scoped_actor.hpp>

#include "inbox/actors/actor_handler.hpp"
#include "inbox/actors/outbox.hpp"
#include "inbox/actors/spawn_service.hpp"
#include "inbox/admin/cancel.hpp"
#include "inbox/describe.hpp"
#include "inbox/test/server.hpp"
#include "inbox/test/stand.hpp"
#include "inbox/test/standard_stand.hpp"
#include "inbox/workflow.hpp"

using namespace inbox;
using namespace inbox::test;

namespace hosted {

struct mail {
  std::int64_t id = 0;
  std::string name;
  std::int64_t priority = 0;
  std::vector<std::byte> body;
};

consteval auto inbox_table(std::type_identity<mail>) {
  using namespace inbox::role;
  return inbox::describe<mail, "jobs">(
    id<&mail::id>(generated), group<&mail::name>(), priority<&mail::priority>(),
    retry_after<"retry_after">(generated), attempt<"attempt">(generated),
    locked_until<"locked_until">(generated), payload<&mail::body, "payload">());
}

} // namespace hosted

using namespace hosted;

namespace {

struct host {
  host() {
    configure(config);
    system = std::make_unique<caf::actor_system>(config);
    self = std::make_unique<caf::scoped_actor>(*system);
  }

  template <class Message>
  void tell(const service_actor& at, Message m) {
    actors::tell(self->ptr(), at, std::move(m));
  }

  /// What the service's actor answers.
  template <class Answer, class Question>
  Answer ask(const service_actor& at, Question q) {
    Answer came;
    actors::ask(self->ptr(), at, 30s, std::move(q))
      .receive([&](const Answer& a) { came = a; },
               [](const caf::error&) { CAF_FAIL("no response"); });
    return came;
  }

  /// Waits for its end.
  void await(const service_actor& at) { (*self)->wait_for(at); }

  caf::actor_system_config config;
  std::unique_ptr<caf::actor_system> system;
  std::unique_ptr<caf::scoped_actor> self;
};

/// Fails its job once it is asked to stop.
stoppable_handler_actor::behavior_type
works_until_stopped(stoppable_handler_actor::pointer self,
                    std::atomic<bool>* is_running,
                    std::atomic<stop_reason>* asked) {
  auto job = std::make_shared<caf::typed_response_promise<outcome>>();
  return {[=](const message&) {
            *job = self->make_response_promise<outcome>();
            *is_running = true;
            return *job;
          },
          [=](const stop_request& request) {
            *asked = request.why;
            job->deliver(make_error(caf::sec::runtime_error));
          }};
}

} // namespace

CAF_TEST(a described struct and an actor go together) {
  stand s{cell::sqlite_lease, {.priority = true}};
  s.add({.payload = "hello", .priority = 7});
  host h;
  std::promise<mail> came;
  const auto reader = h.system->spawn([&came] {
    return caf::behavior{[&came](const message& m) -> outcome {
      auto read = read_row<mail>(m.to_row());
      if (!read)
        CAF_FAIL(read.error().to_string());
      came.set_value(*read);
      return ack();
    }};
  });
  auto& served = s.make_service().serve<mail>("emails", reader);
  CAF_REQUIRE(served.start().has_value());
  const auto read = came.get_future().get();
  CAF_CHECK_EQUAL(read.name, "emails");
  CAF_CHECK_EQUAL(read.priority, 7);
  CAF_CHECK_EQUAL(read.body.size(), 5u);
  INBOX_UNTIL(s, s.count() == 0);
  s.stop(served);
}

CAF_TEST(a typed actor is a handler) {
  host h;
  stand s{cell::sqlite_lease, {.priority = true}};
  s.add();
  const auto typed = h.system->spawn([]() -> handler_actor::behavior_type {
    return {[](const message&) { return ack(); }};
  });
  unbox(s.make_service().serve<mail>("emails", typed).start());
  INBOX_UNTIL(s, s.count() == 0);
  unbox(s.make_service().route<mail>("emails").serve("emails", typed).start());
}

CAF_TEST(layers limits and error policies apply to an actor) {
  for (const auto where : cells) {
    if (!is_there(where))
      continue;
    host h;
    stand s{where, {.partition_key = true}};
    for (const auto* payload : {"good", "good", "invalid", "filtered"})
      s.add({.payload = payload, .partition_key = "one"});
    const auto worker = h.system->spawn([] {
      return caf::behavior{[](const message& m) -> caf::result<outcome> {
        if (m.payload == "good")
          return ack();
        return make_error(m.payload == "invalid" ? caf::sec::invalid_argument
                                                 : caf::sec::runtime_error);
      }};
    });
    std::atomic<int> running{0};
    std::atomic<int> overlaps{0};
    auto& served = s.make_service();
    served.layer([&](const delivery& d, context& about, const handler& next) {
      overlaps += running++;
      auto answer = d.payload() == "filtered" ? ack() : next(d, about);
      --running;
      return answer;
    });
    served.serve(s.queue({.workers = 2,
                          .most_at_once = 1,
                          .poll_interval = 50ms,
                          .on_failure = fail_fast,
                          .on_error = {on_actor_error(
                            caf::sec::invalid_argument, drop_it)}}),
                 worker);
    unbox(served.start());
    INBOX_UNTIL(s, s.count() == 0);
    CAF_CHECK(served.stop().has_value());
    CAF_CHECK_EQUAL(stand::figures(served).dropped, 1u);
    CAF_CHECK_EQUAL(overlaps.load(), 0);
    s.stop(served);
  }
}

CAF_TEST(an actor is asked to stop a job that is cancelled or drained) {
  for (const bool has_layer : {false, true})
    for (const auto why : {stop_reason::cancelled, stop_reason::draining}) {
      host h;
      stand s{cell::sqlite_lease};
      s.how_served.control_interval = 20ms;
      const auto id = s.add();
      std::atomic<bool> is_running{false};
      std::atomic<stop_reason> asked{stop_reason::none};
      auto& served = s.make_service();
      if (has_layer)
        served.layer([](const delivery& d, context& about,
                        const handler& next) { return next(d, about); });
      served.serve(s.queue(),
                   h.system->spawn(works_until_stopped, &is_running, &asked));
      unbox(served.start());
      INBOX_UNTIL(s, is_running.load());
      if (why == stop_reason::draining) {
        served.drain(true);
        unbox(served.stop());
        CAF_CHECK(s.rows().at(0).attempt == 1); // the stop cost it none
      } else {
        const auto source = unbox(s.make_pool().to);
        const auto connected = source->connect();
        unbox(connected->open());
        row_cancel cancel{*connected, source->speaks(), s.queue(), value{id},
                          "a test"};
        INBOX_UNTIL(s, cancel.look() != cancel_state::in_work);
        CAF_CHECK_EQUAL(s.count(), 0);
      }
      CAF_CHECK(asked == why);
      s.stop(served);
    }
}

CAF_TEST(an actor consumes what an outbox tracks) {
  for (const auto where : cells) {
    if (!is_there(where))
      continue;
    host h;
    stand s{where, {.headers = true}};
    s.create("outbox", {.retry_after = false,
                        .attempt = false,
                        .processed_at = true,
                        .headers = true});
    outbox records{s.make_pool(), {.log = s.log()}};
    records.track("emails", s.queue({}, "emails", "outbox").description);
    service own{s.make_pool(), {.log = s.log()}};
    own.use(records).route("emails", s.queue().description);
    own.serve("emails", h.system->spawn([] {
      return caf::behavior{[](const message&) { return ack(); }};
    }));
    const auto running = unbox(spawn_service(*h.system, std::move(own)));
    unbox(
      h.ask<publish_result>(running, publish_message{{"emails", "x"}}).sent);
    INBOX_UNTIL(s, s.db().count("SELECT count(processed_at) FROM outbox") == 1);
    CAF_CHECK_EQUAL(s.count(), 0);
    h.tell(running, drain_service{});
    h.await(running);
  }
}

CAF_TEST(a host adds rows asks for figures and drains by messages) {
  stand s{cell::sqlite_lease};
  host h;
  service own{s.make_pool(), {.log = s.log()}};
  own.serve(s.queue({.poll_interval = 1h}), s.seen.answering(ack()));
  const auto running = spawn_service(*h.system, std::move(own));
  CAF_REQUIRE(running.has_value());
  const auto added = h.ask<added_row>(*running, add_row{"emails", {"one"}});
  CAF_REQUIRE(added.id.has_value());
  INBOX_UNTIL(s, s.count() == 0);
  s.add();
  h.tell(*running, wake_queue{});
  INBOX_UNTIL(s, s.seen.size() == 2);
  INBOX_UNTIL(
    s, h.ask<service_figures>(*running, take_snapshot{}).now.queues.at(0).acked
         == 2);
  h.tell(*running, drain_service{});
  h.await(*running);
}

CAF_TEST(a hosted service ends when it is told to exit) {
  stand s{cell::sqlite_lease};
  s.add();
  host h;
  service own{s.make_pool(), {.log = s.log()}};
  door gate;
  own.serve(s.queue(), s.seen.answering(after(gate, cut_short())));
  const auto running = spawn_service(*h.system, std::move(own));
  CAF_REQUIRE(running.has_value());
  INBOX_UNTIL(s, s.seen.size() == 1);
  caf::anon_send_exit(*running, caf::exit_reason::user_shutdown);
  h.await(*running);
  INBOX_UNTIL(s, !s.rows().at(0).locked_until);
}

CAF_TEST(a service that does not start gives no actor) {
  stand s{cell::sqlite_lease};
  host h;
  service own{s.make_pool(), {.log = s.log()}};
  own.serve(s.queue(), s.seen.answering(ack()));
  own.serve(s.queue(), s.seen.answering(ack()));
  const auto refused = spawn_service(*h.system, std::move(own));
  CAF_REQUIRE(!refused);
  CAF_CHECK_EQUAL(refused.error().code(), errc::already_subscribed);
}

CAF_TEST(an actor sends a message that starts a workflow) {
  standard_stand s{cell::sqlite_lease};
  host h;
  service served{s.make_pool()};
  served.serve(s.jobs, [](std::string, steps& flow) -> workflow<std::string> {
    co_return co_await flow.receive<std::string>("next", "words");
  });
  const auto at = unbox(spawn_service(*h.system, std::move(served)));
  const job_signal hello{.job = {},
                         .name = "words",
                         .json = R"("hello")",
                         .key = "k",
                         .is_message = true,
                         .start = "x"};
  CAF_CHECK(
    !h.ask<signal_reply>(at, signal_workflow{.queue = "other", .signal = hello})
       .result);
  CAF_CHECK(
    h.ask<signal_reply>(at, signal_workflow{.queue = "q", .signal = hello})
      .result
    == signal_result::delivered);
  INBOX_UNTIL(s, s.jobs_where("result = 'hello'") == 1);
  h.tell(at, drain_service{});
  h.await(at);
}

CAF_TEST(a service leaves a heartbeat while it runs) {
  for (const auto where : lease_cells) {
    standard_stand s{where};
    s.db().run("INSERT INTO inbox_processes VALUES ('gone', 1, '{}')");
    const auto queue = s.standard();
    const auto living = [&] {
      return unbox(s.api.processes(queue))
        .value_or(std::vector<process_status>{});
    };
    auto& served = s.serve(queue, ack());
    INBOX_UNTIL(
      s, s.db().count("SELECT count(*) FROM inbox_processes WHERE id = 'gone'")
           == 0);
    CAF_REQUIRE_EQUAL(living().size(), 1U);
    CAF_CHECK_EQUAL(living().front().pid, getpid());
    CAF_CHECK_EQUAL(living().front().queues.at(0).name(), "q");
    unbox(served.stop());
  }
}
