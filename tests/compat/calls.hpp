// The typed actors whose named timers, open calls, promises, state versions and
// stamped mail are in the dumps, from a76fbd40 on.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "inbox/durable.hpp"
#include "inbox/values/trace.hpp"
#include "typed.hpp"

namespace calls {

using namespace std::chrono_literals;
using std::chrono::days;
using answer = inbox::expected<std::string>;
using promise = inbox::reply_promise<std::string>;

struct note {
  static constexpr std::string_view message_name = "note";
  std::string text;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(note, text)
};

/// Calls the function of `effects` that `call` names.
struct order {
  static constexpr std::string_view message_name = "order";
  std::string call;
  std::string name; ///< a timer's name, a job's payload, or a reply
  std::int64_t milliseconds = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(order, call, name, milliseconds)
};

/// Its promise stays open until the order "reply".
struct hold {
  static constexpr std::string_view message_name = "hold";
  int longest_days = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(hold, longest_days)
};

/// Its promise fails with a call that times out after a day.
struct delegate {
  static constexpr std::string_view message_name = "delegate";
};

struct tick {
  static constexpr std::string_view message_name = "tick";
  std::string timer;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(tick, timer)
};

struct answered {
  static constexpr std::string_view message_name = "answered";
  using result_type = std::string;
  std::string call;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(answered, call)
};

struct delegated {
  static constexpr std::string_view message_name = "delegated";
  using result_type = std::string;
};

inline const inbox::job_queue<std::string> quotes{"quotes"};

/// Its log lists what it has received, in order.
struct desk {
  using internal_messages = inbox::message_list<tick, answered, delegated>;

  std::string log;
  std::vector<promise> promises;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(desk, log, promises)

  std::string on(const note& message) {
    log += "+" + message.text;
    for (const auto& [name, text] : inbox::trace_scope::copy())
      log += " " + text;
    return log;
  }

  void on(const order& message, inbox::effects& effects);

  promise on(hold message, inbox::effects& effects) {
    log += "+hold";
    return promises.emplace_back(
      effects.make_promise<std::string>(days{message.longest_days}));
  }

  promise on(delegate, inbox::effects& effects) const {
    auto caller = effects.make_promise<std::string>(days{30});
    effects.ask(quotes, "delegated", days{1}, delegated{});
    return caller;
  }

  /// The timer "fast" ends with its third tick after the recording.
  void on(const tick& message, inbox::effects& effects) {
    if (message.timer != "fast" || typed::is_recording())
      return;
    log += "+tick";
    if (log == "+tick+tick+tick")
      effects.cancel_timer("fast");
  }

  void on(const answered& then, const answer& result) {
    log += "+" + then.call + ": "
           + (result ? *result : std::string{to_string(result.error().code())});
  }

  inbox::expected<void> on(delegated, const answer&) const {
    return inbox::refuse(inbox::errc::constraint, "no quote");
  }
};

using desk_actors = inbox::durable<desk, note, order, hold, delegate>;
inline const desk_actors desks{"desks"};
/// Nothing serves these while a dump is recorded.
inline const desk_actors annexes{"annexes"};

inline desk_actors ledgers(std::uint32_t version) {
  return desk_actors{"ledgers", {.version = version}};
}

inline void desk::on(const order& message, inbox::effects& effects) {
  const auto& [call, name, milliseconds] = message;
  const auto delay = milliseconds * 1ms;
  if (call == "set_timer")
    effects.set_timer(name, delay, note{name + " " + inbox::to_string(delay)});
  else if (call == "repeat_timer")
    effects.repeat_timer(name, delay, tick{name});
  else if (call == "cancel_timer")
    effects.cancel_timer(name);
  else if (call == "ask_holder")
    effects.ask(desks, "holder", hold{name == "expiring" ? 1 : 30}, delay,
                answered{name});
  else if (call == "ask_annex")
    effects.ask(annexes, "ada", note{name}, delay, answered{name});
  else if (call == "ask_job")
    effects.ask(quotes, name, delay, answered{name});
  else if (call == "reply")
    for (const auto& caller : promises)
      effects.reply(caller, name);
}

inline inbox::workflow<std::string> visit(std::string key, inbox::steps& s) {
  const answer reply = co_await s.ask("hold", desks, key, hold{30}, days{30});
  co_return reply.value_or("failed");
}

} // namespace calls
