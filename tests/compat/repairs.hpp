// The typed actors whose retries, set-aside mail and removed states are in the
// dumps, from e29676c8 on.
#pragma once

#include <chrono>
#include <stdexcept>
#include <string>
#include <string_view>

#include "calls.hpp"
#include "inbox/durable.hpp"
#include "typed.hpp"

namespace repairs {

using calls::answer;
using calls::note;
using calls::order;
using calls::promise;

/// Its promise gets the reply of another actor.
struct forward {
  static constexpr std::string_view message_name = "forward";
};

/// Its promise expires at once while a dump is recorded.
struct linger {
  static constexpr std::string_view message_name = "linger";
};

struct forwarded {
  static constexpr std::string_view message_name = "forwarded";
  using result_type = std::string;
  promise caller;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(forwarded, caller)
};

/// Its log lists what it has handled, in order.
struct till {
  using internal_messages = inbox::message_list<forwarded>;

  std::string log;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(till, log)

  /// A "fragile" note fails while a dump is recorded, a "broken" one always.
  std::string on(const note& message) {
    if (message.text == "broken"
        || (message.text.starts_with("fragile") && typed::is_recording()))
      throw std::runtime_error{"cannot take " + message.text};
    return log += "+" + message.text;
  }

  void on(const order& message, inbox::effects& effects) const;

  promise on(forward, inbox::effects& effects) const;

  promise on(linger, inbox::effects& effects) {
    log += "+linger";
    auto caller = effects.make_promise<std::string>(
      std::chrono::milliseconds{1});
    if (!typed::is_recording())
      effects.reply(caller, log);
    return caller;
  }

  void on(const forwarded& then, const answer& result,
          inbox::effects& effects) {
    effects.reply(then.caller, on(note{"fragile reply " + result.value()}));
  }

  void on_failed(const inbox::failed_message& failed, inbox::effects&) {
    log += "+returned " + failed.as<note>().value().text;
  }
};

using till_actors = inbox::durable<till, note, order, forward, linger>;
inline const till_actors tills{"tills", {.max_attempts = 1}};
inline const till_actors booths{"booths", {.max_attempts = 2}};

inline void till::on(const order& message, inbox::effects& effects) const {
  const auto& [call, name, milliseconds] = message;
  const std::chrono::milliseconds delay{milliseconds};
  if (call == "set_timer")
    effects.set_timer(name, delay, note{name});
  else if (call == "cancel_timer")
    effects.cancel_timer(name);
  else if (call == "send_later")
    effects.send_later(delay, note{name});
  else if (call == "send")
    effects.send(tills, "told", note{name});
  else if (call == "erase")
    effects.erase();
}

inline promise till::on(forward, inbox::effects& effects) const {
  const std::chrono::days timeout{30};
  auto caller = effects.make_promise<std::string>(timeout);
  effects.ask(tills, "echo", note{"echo"}, timeout, forwarded{caller});
  return caller;
}

} // namespace repairs
