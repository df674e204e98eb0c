#pragma once

// The actor of the model's scenarios. Each message is a script, which names its
// effects and how its handler ends; see `scenarios.py`. Each committed message
// adds a row to the table `journal`.

#include <atomic>
#include <mutex>
#include <thread>

#include <caf/type_id.hpp>

#include "inbox/actors/inspected.hpp"
#include "inbox/durable.hpp"

namespace inbox::model {

using json = nlohmann::json;

/// Is answered by its handler.
struct run {
  static constexpr std::string_view message_name = "run";
  std::string script;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(run, script)

  template <class Inspector>
  friend auto inspect(Inspector& f, run& x) {
    return inspect_fields(f, "run", x.script);
  }
};

/// Is answered by a promise.
struct defer : run {
  static constexpr std::string_view message_name = "defer";
};

/// Only the second version of the code takes it.
struct novel : run {
  static constexpr std::string_view message_name = "novel";
};

/// The continuation of an ask.
struct answer : run {
  static constexpr std::string_view message_name = "answer";
  using result_type = std::string;
};

/// What the handlers of all services share with the driver.
struct environment {
  [[nodiscard]] time_point now() const { return host_now() + ahead.load(); }

  /// Notes a call of a handler. @returns whether it is its first.
  bool note_call(const json& entry) {
    const std::scoped_lock lock{mutex};
    calls.push_back(entry);
    return called.insert(entry.at("what").dump() + entry.at("id").dump())
      .second;
  }

  std::string table;   ///< of the jobs
  std::string journal; ///< the table's name
  std::atomic<duration> ahead{duration{}};
  std::atomic<bool> has_outage{false};
  std::atomic<std::int64_t> busy_ticks{0};
  std::mutex mutex;
  json calls = json::array(); ///< that the driver has not reported yet
  std::set<std::string> called;
};

inline std::int64_t to_number(time_point time) {
  return time.time_since_epoch().count();
}

struct machine {
  using internal_messages = message_list<answer>;
  using dependencies_type = environment*;
  using result = expected<std::string>;

  std::int64_t life = 0;  ///< when its first message was handled
  std::int64_t count = 0; ///< of its messages
  std::map<std::string, reply_promise<std::string>> promises;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(machine, life, count, promises)

  result on(const run& message, effects& out, environment* shared) {
    return perform("run", json::parse(message.script), {}, out, *shared);
  }

  expected<reply_promise<std::string>> on(const defer& message, effects& out,
                                          environment* shared) {
    const auto script = json::parse(message.script);
    auto& promise = promises[script.at("id").dump()];
    promise = out.make_promise<std::string>(delay_of(script));
    return perform("run", script, {}, out, *shared).transform([&](const auto&) {
      return promise;
    });
  }

  expected<void> on(const answer& then, const result& reply, effects& out,
                    environment* shared) {
    return perform("answer", json::parse(then.script), reply, out, *shared)
      .transform([](const auto&) {});
  }

  void on_failed(const failed_message& failed, effects& out,
                 environment* shared) {
    const auto sent = json::parse(
      failed.value.front().at("script").get<std::string>());
    (void)perform("failed", {{"id", sent.at("id")}}, {}, out, *shared);
  }

  static duration delay_of(const json& script) {
    return std::chrono::milliseconds{script.at("delay").get<std::int64_t>()};
  }

  result perform(const char* what, const json& script, const result& reply,
                 effects& out, environment& shared);
  void act(const json& step, const result& reply, effects& out,
           environment& shared);
};

struct second_machine : machine {
  using machine::on;

  result on(const novel& message, effects& out, environment* shared) {
    return on(static_cast<const run&>(message), out, shared);
  }
};

using first_code = durable<machine, run, defer>;
using second_code = durable<second_machine, run, defer, novel>;

/// Calls `use` with the message that has the script.
template <class Use>
auto with_message(const json& script, Use use) {
  const run message{script.dump()};
  const auto name = script.value("name", "run");
  if (name == "defer")
    return use(defer{message});
  return name == "novel" ? use(novel{message}) : use(message);
}

inline second_code actors_in(const environment& shared) {
  return second_code{"machines", {.table = shared.table, .version = 1}};
}

inline machine::result machine::perform(const char* what, const json& script,
                                        const result& reply, effects& out,
                                        environment& shared) {
  const auto end = script.value("end", "ok");
  if (end == "busy") { // for an actor of a crowd, which is not judged
    ++shared.busy_ticks;
    for (const auto& step : script.value("steps", json::array()))
      act(step, reply, out, shared);
    std::this_thread::sleep_for(
      std::chrono::milliseconds{script.value("takes", 0)});
    return "busy";
  }
  const auto began = to_number(shared.now());
  life = count++ == 0 ? began : life;
  const json entry{
    {"what", what},
    {"id", script.at("id")},
    {"actor", out.key()},
    {"life", life},
    {"count", count},
    {"began", began},
    {"now", to_number(out.now())},
    {"result", reply ? *reply : std::string{to_string(reply.error().code())}}};
  const bool is_first_call = shared.note_call(entry);
  out.execute("INSERT INTO " + shared.journal + " (entry) VALUES (?)",
              {entry.dump(-1, ' ', true)});
  for (const auto& step : script.value("steps", json::array()))
    act(step, reply, out, shared);
  if (end == "refuse")
    return refuse("sold_out", "refused");
  if (end == "throw" || (end == "flaky" && is_first_call)
      || (end == "outage" && shared.has_outage))
    throw std::runtime_error{"planned"};
  if (end == "reject")
    out.execute("INSERT INTO " + shared.journal + " (entry) VALUES (NULL)");
  if (end == "overflow")
    for (const auto* name : {"large", "larger"})
      out.set_timer(name, std::chrono::hours{1},
                    run{std::string(600'000, 'x')});
  return "ok " + script.at("id").dump();
}

inline void machine::act(const json& step, const result& reply, effects& out,
                         environment& shared) {
  const auto what = step.at("do").get<std::string>();
  const auto script = step.value("message", json::object());
  const auto to = script.value("to", "");
  const auto name = step.value("name", "");
  const run message{script.dump()};
  const answer then{{step.value("then", json::object()).dump()}};
  const job_queue<std::string> tasks{"tasks", shared.table};
  if (what == "send") {
    with_message(script, [&](const auto& sent) { out.send(to, sent); });
  } else if (what == "ask") {
    with_message(script, [&](const auto& request) {
      out.ask(actors_in(shared), to, request, delay_of(step), then);
    });
  } else if (what == "ask_job") {
    out.ask(tasks, script.dump(), delay_of(step), then);
  } else if (what == "enqueue") {
    out.enqueue(tasks, script.dump());
  } else if (what == "publish") {
    out.publish(outgoing{.name = "tasks", .payload = script.dump()});
  } else if (what == "later") {
    out.send_later(delay_of(step), message);
  } else if (what == "timer") {
    out.set_timer(name, delay_of(step), message);
  } else if (what == "repeat") {
    out.repeat_timer(name, delay_of(step), message);
  } else if (what == "cancel") {
    out.cancel_timer(name);
  } else if (what == "erase") {
    out.erase();
  } else if (what == "keep") {
    const auto id = step.at("promise").dump();
    out.reply(promises[id],
              step.value("fails", false)
                ? refuse(errc::constraint, "refused")
                : reply.transform([&](auto&) { return "ok " + id; }));
  } else {
    throw std::logic_error{"unknown step " + what};
  }
}

} // namespace inbox::model

CAF_BEGIN_TYPE_ID_BLOCK(model, caf::first_custom_type_id)
CAF_ADD_TYPE_ID(model, (inbox::model::run))
CAF_END_TYPE_ID_BLOCK(model)
