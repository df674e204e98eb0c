#pragma once

// Scripted actors in the queues "jobs" and "tills", whose texts name their
// effects. Included after CAF_SUITE.

#include <future>

#include "inbox/test/script_fixture.hpp"

namespace inbox::test::endings {

using namespace scripted;

struct clerk : machine {
  void on_failed(const failed_message& failed, effects& /*out*/) {
    log += "failed " + failed.as<poke>().value_or(poke{"promise"}).text
           + (failed.has_run ? " after its handler;" : ";");
  }
};

using clerks = durable<clerk, poke, defer, peek>;

/// A text is a verb, and often a space and the text of another message. One
/// that contains "flaky" throws during an outage, unless it is passed on.
class branch {
public:
  explicit branch(workflow_shop& used)
    : shop{used},
      front{"jobs", {.max_attempts = 1, .table = used.table}},
      tills{"tills", {.max_attempts = 1, .table = used.table}},
      till_queue{unbox(tills.to_subscription())} {}
  ~branch() {
    is_held = false;
    shop.restart();
  }
  branch(const branch&) = delete;
  branch& operator=(const branch&) = delete;

  /// Replaces the service. Only with tills does mail for them run.
  void serve(bool with_tills = true, std::uint32_t workers = 1) {
    shop.restart();
    const script run = std::bind_front(&branch::perform, this);
    auto settings = quick_settings();
    settings.workers = workers;
    shop.server->serve(front, run, settings);
    if (with_tills)
      shop.server->serve(tills, run, till_settings);
    unbox(shop.server->start());
  }

  template <class Message = poke>
  expected<std::string> ask(const clerks& actors, const std::string& key,
                            const std::string& text,
                            std::optional<std::string> request_key = {}) const {
    admin caller{shop.make_pool()};
    return actors.ask(caller, key, Message{{text}}, 30s,
                      std::move(request_key));
  }

  void await_till(const std::string& key, const std::string& log) const {
    CAF_REQUIRE(eventually([&] { return till_log(key) == log; }));
  }

  [[nodiscard]] std::string till_log(const std::string& key) const {
    return unbox(tills.ask(shop.operators, key, peek{}, 30s));
  }

  [[nodiscard]] value till_id(const std::string& key) const {
    return unbox(shop.operators.find_by_key(till_queue, "tills/" + key));
  }

  void await_unread(std::int64_t count) const {
    CAF_REQUIRE(eventually([&] {
      return shop.db->count(
               "SELECT count(*) FROM inbox_messages WHERE topic = 'call'")
             == count;
    }));
  }

  std::vector<mail_item> await_aside(const subscription& queue,
                                     std::size_t count) const {
    std::vector<mail_item> found;
    CAF_REQUIRE(eventually([&] {
      found = unbox(shop.operators.mail(queue, {})).messages;
      return found.size() == count;
    }));
    return found;
  }

  workflow_shop& shop;
  clerks front;
  clerks tills;
  subscription till_queue;
  subscription_settings till_settings = quick_settings();
  std::atomic<bool> has_outage{false};
  std::atomic<bool> is_held{false}; ///< A handler of "hold" waits meanwhile.
  std::atomic<int> holds{0};        ///< the calls of that handler

private:
  void perform(machine& state, const std::string& text, effects& out) {
    const auto verb = text.substr(0, text.find_first_of(" ="));
    const auto rest = text.substr(std::min(verb.size() + 1, text.size()));
    if (verb == "flaky" && has_outage)
      throw std::runtime_error{"outage"};
    holds += verb == "hold" ? 1 : 0;
    while (verb == "hold" && is_held)
      std::this_thread::sleep_for(2ms);
    if (verb == "send" || verb == "close")
      out.send(tills, "zoë", poke{rest});
    if (verb == "close_later" || verb == "send_promise")
      out.send(tills, "zoë", defer{{rest}});
    if (verb == "ask" || verb == "ask_flaky")
      out.ask(tills, "zoë", poke{rest}, 10min,
              answered{{verb == "ask" ? "got" : "flaky"}});
    if (verb == "ask_promise")
      out.ask(tills, "zoë", defer{{rest}}, 2h, answered{{"got"}});
    if (verb == "ask_job")
      out.ask(shop.helpers, rest, 10min, answered{{"got"}});
    if (verb == "keep" || (verb == "flaky" && !rest.empty()))
      out.reply(state.caller, rest == "badly" ? refuse(errc::constraint, "no")
                                              : expected<std::string>{"kept"});
    if (verb == "timer")
      out.set_timer("timer", 1min, ring{{rest}});
    if (verb == "later")
      out.send_later(1min, ring{{rest}});
    if (verb == "cancel")
      out.cancel_timer("timer");
    if (verb == "sql")
      out.execute(rest);
    if (verb == "erase" || verb.starts_with("close"))
      out.erase();
  }
};

inline std::string code_of(const expected<std::string>& reply) {
  return reply ? *reply : std::string{to_string(reply.error().code())};
}

/// The tables that have the text in any cell.
inline std::string tables_having(const workflow_shop& shop,
                                 std::string_view text) {
  std::string names;
  for (const std::string table :
       {"jobs", "steps", "messages", "replies", "processes"})
    for (const auto& stored : shop.db->ask("SELECT * FROM inbox_" + table))
      for (const auto& cell : stored)
        names += bank::has(cell.value_or(""), text) ? table + " " : "";
  return names;
}

inline std::string doctor_text(workflow_shop& shop) {
  std::string text;
  for (const auto& found : unbox(shop.operators.doctor(shop.queue)))
    text.append(found.text).append(" ").append(found.fix).append("\n");
  return text;
}

} // namespace inbox::test::endings
