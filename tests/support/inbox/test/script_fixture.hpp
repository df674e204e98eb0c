#pragma once

// Actors whose handlers a test writes as one function, which they get as their
// dependency. Included after CAF_SUITE.

#include "inbox/test/actor_fixture.hpp"

namespace inbox::test::scripted {

struct poke {
  static constexpr std::string_view message_name = "poke";
  std::string text;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(poke, text)
};

/// Is answered by a promise.
struct defer : poke {
  static constexpr std::string_view message_name = "defer";
};

/// The message of timers.
struct ring : poke {
  static constexpr std::string_view message_name = "ring";
};

/// A continuation. The script gets its text, "=" and its result.
struct answered : poke {
  static constexpr std::string_view message_name = "answered";
  using result_type = std::string;
};

struct peek {
  static constexpr std::string_view message_name = "peek";
  static constexpr bool is_query = true;
};

struct machine;
using script = std::function<void(machine&, const std::string&, effects&)>;

struct machine {
  using internal_messages = message_list<ring, answered>;
  using dependencies_type = script;

  std::string log; ///< the texts that it has handled, each followed by ";"
  reply_promise<std::string> caller;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(machine, log, caller)

  expected<std::string> on(const poke& message, effects& out,
                           const script& run) {
    if (message.text == "refuse")
      return refuse(errc::constraint, "not today");
    log += message.text + ";";
    run(*this, message.text, out);
    return log;
  }

  reply_promise<std::string> on(const defer& message, effects& out,
                                const script& run) {
    caller = out.make_promise<std::string>(1h);
    unbox(on(poke{message.text}, out, run));
    return caller;
  }

  void on(const answered& then, const expected<std::string>& result,
          effects& out, const script& run) {
    const auto text = result ? *result
                             : std::string{to_string(result.error().code())};
    unbox(on(poke{then.text + "=" + text}, out, run));
  }

  [[nodiscard]] std::string on(peek /*query*/) const { return log; }
};

using machines = durable<machine, poke, defer, peek>;

inline machines machines_of(const workflow_shop& shop,
                            durable_options options = {}) {
  return bank::code_of<machines>(shop, options);
}

inline subscription_settings quick_settings() {
  return {.poll_interval = 50ms, .on_failure = retry_by(fixed{.wait = 1ms})};
}

/// Serves the script until it ends, which is before what the script refers to.
class running {
public:
  running(workflow_shop& shop, script run, durable_options options = {})
    : shop_{shop} {
    unbox(
      shop.server
        ->serve(machines_of(shop, options), std::move(run), quick_settings())
        .start());
  }
  ~running() { shop_.restart(); }
  running(const running&) = delete;
  running& operator=(const running&) = delete;

private:
  workflow_shop& shop_;
};

inline std::string ask(workflow_shop& shop, const std::string& key,
                       const std::string& text) {
  return unbox(machines_of(shop).ask(shop.operators, key, poke{text}, 2min));
}

inline void send(workflow_shop& shop, const std::string& key,
                 const std::string& text) {
  unbox(machines_of(shop).send(shop.operators, key, poke{text}));
}

inline std::string log_of(workflow_shop& shop, const std::string& key) {
  return unbox(machines_of(shop).ask(shop.operators, key, peek{}, 2min));
}

inline void await_log(workflow_shop& shop, const std::string& key,
                      const std::string& wanted) {
  if (!eventually([&] { return log_of(shop, key) == wanted; }))
    CAF_FAIL(key << " has " << log_of(shop, key) << " instead of " << wanted);
}

/// Waits until no job runs, so that no lease seems to have ended.
inline void pass(workflow_shop& shop, duration time) {
  bank::await_jobs(shop, 0, "status = 'running'");
  shop.ahead = shop.ahead.load() + time;
}

inline void await_routed(const workflow_shop& shop) {
  bank::await_jobs(shop, 0, "queue = 'inbox.signals' AND status <> 'done'");
  CAF_REQUIRE(eventually([&] {
    return shop.db->count(
             "SELECT count(*) FROM inbox_messages WHERE topic = 'call'")
           == 0;
  }));
}

} // namespace inbox::test::scripted
