// Serves the queue "flows" of inboxctl.toml. A payload names what its workflow
// does.

#include <caf/event_based_actor.hpp>

#include "inbox/actors/result_reader.hpp"
#include "inbox/any/by_url.hpp"
#include "inbox/durable.hpp"
#include "inbox/inbox.hpp"
#include "inbox/settings.hpp"
#include "inbox/workflow.hpp"

using namespace std::chrono_literals;

namespace {

inbox::workflow<> run_saga(inbox::steps& s) {
  co_await s.handle_cancel();
  const inbox::step_policy policy{.max_attempts = 2, .wait = {.first = 1ms}};
  const auto paid = co_await s.attempt("pay", policy, [] {
    return inbox::expected<int>{
      inbox::refuse(inbox::errc::handler_failed, "declined")};
  });
  co_await s.sleep("rest", 1ms);
  bool is_cancelled = false;
  try {
    co_await s.any("decision", "go", "stop");
  } catch (const inbox::workflow_cancelled&) {
    is_cancelled = true;
  }
  co_await s.step("settle", [&] { return paid && !is_cancelled; });
}

inbox::workflow<> run_flow(std::string kind, inbox::steps& s) {
  if (kind == "actor") {
    const auto message = co_await s.receive<int>("next", "events");
    if (message != 0)
      co_await s.restart(kind);
  } else if (kind.starts_with("parent of ")) {
    const inbox::job_queue<std::string> flows{"flows"};
    const std::vector<std::string> jobs(3, kind.substr(10));
    const auto children = co_await s.all<void>("children", flows, jobs);
    if (!children.front())
      throw std::runtime_error{"a child failed"};
  } else if (kind == "saga") {
    co_await run_saga(s);
  } else if (kind == "failure") {
    throw std::runtime_error{"as planned"};
  }
}

struct pass_on {
  static constexpr std::string_view message_name = "pass";
  int rounds = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(pass_on, rounds)
};

/// Its messages to many other actors share their statements.
struct player {
  int received = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(player, received)

  int on(pass_on message, inbox::effects& effects) {
    for (int other = 0; message.rounds > 0 && other < 8; ++other)
      effects.send(std::to_string(other), pass_on{message.rounds - 1});
    return ++received;
  }
};

struct set_alarm {
  static constexpr std::string_view message_name = "set";
};
struct alarm_due {
  static constexpr std::string_view message_name = "due";
};
struct alarm_state {
  static constexpr std::string_view message_name = "state";
  static constexpr bool is_query = true;
};
struct alarm_result {
  static constexpr std::string_view message_name = "result";
  using result_type = void;
};

/// Has each effect that reads or writes the tables in a way of its own.
struct alarm_clock {
  using internal_messages = inbox::message_list<alarm_due, alarm_result>;

  inbox::reply_promise<> caller;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(alarm_clock, caller)

  inbox::reply_promise<> on(set_alarm /*request*/, inbox::effects& effects) {
    effects.repeat_timer("ring", 10ms, alarm_due{});
    return caller = effects.make_promise();
  }
  static void on(alarm_due /*tick*/, inbox::effects& effects) {
    effects.cancel_timer("ring");
    effects.ask(inbox::job_queue<std::string>{"flows"}, "plain", 1h,
                alarm_result{}, {.priority = -2});
  }
  void on(alarm_result /*then*/, const inbox::expected<void>& result,
          inbox::effects& effects) const {
    effects.execute("SELECT ?", {1});
    effects.reply(caller, result);
    effects.erase();
  }
  void on(alarm_state /*query*/) const {}
};

/// Waits that share their statements.
void read_results(const inbox::pool& pool, const inbox::subscription& queue) {
  caf::actor_system_config config;
  caf::actor_system system{config};
  system.spawn([&](caf::event_based_actor* self) {
    const auto reader = inbox::spawn_result_reader(system, pool);
    for (std::int64_t id = 1; id < 100'000; id += 1000)
      inbox::actors::ask(self, reader, caf::infinite,
                         inbox::await_result{.queue = queue, .id = id})
        .then([](const inbox::result_reply&) {});
  });
  system.await_all_actors_done();
}

} // namespace

int main() {
  const auto config = inbox::or_exit(
    inbox::read_configuration("inboxctl.toml"));
  const auto pool = inbox::any::pool_for(config.database);
  read_results(pool, config.find("mails")->queue);
  const inbox::durable<alarm_clock, set_alarm, alarm_state> alarms{"alarms"};
  inbox::admin reader{pool};
  inbox::or_exit(alarms.ask(reader, "unknown", alarm_state{}, 1min));
  inbox::or_exit(alarms.list(reader));
  inbox::service service{pool};
  service.serve(alarms);
  service.serve(config.find("flows")->queue, inbox::workflow_handler{run_flow});
  service.serve(inbox::durable<player, pass_on>{"players"});
  inbox::or_exit(service.run());
}
