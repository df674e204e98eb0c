#pragma once

// An actor type for the classes that take one. Included after CAF_SUITE.

#include "inbox/durable.hpp"
#include "inbox/durable/actor_type.hpp"
#include "inbox/durable/stored_actor.hpp"

namespace inbox::test::counting {

inline constexpr time_point start{1000h};

/// Its text is logged, and some texts do more.
struct note {
  static constexpr std::string_view message_name = "note";
  std::string text;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(note, text)
};

struct wait {
  static constexpr std::string_view message_name = "wait";
};

struct counter {
  std::string log;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(counter, log)

  expected<std::string> on(const note& message, effects& out) {
    log += message.text + ";";
    if (message.text == "refuse")
      return refuse(errc::constraint, "not today");
    if (message.text == "throw")
      throw std::runtime_error{"no luck"};
    if (message.text == "cancel")
      out.cancel_timer("timer");
    if (message.text == "overflow")
      for (const auto* name : {"a", "b"})
        out.set_timer(name, 1h, note{std::string(600'000, 'x')});
    if (message.text == "bad key")
      out.send("", message);
    if (message.text == "erase")
      out.erase();
    return log;
  }

  static reply_promise<> on(wait /*message*/, effects& out) {
    return out.make_promise();
  }
};

inline const workflow_handler& counter_handler() {
  static const auto handler
    = durable<counter, note, wait>{"emails"}.to_handler();
  return handler;
}

inline const detail::actor_type& counter_type() {
  return *counter_handler().actor_type();
}

/// An actor that has run before. Times are minutes after `start`.
struct stored_counter : stored_actor {
  stored_counter()
    : stored_actor{.run_id = "run", .round = 1, .state = R"({"log":""})"} {}

  stored_counter& with_mail(const std::string& text, std::optional<int> sent,
                            std::string request_key = {}) {
    messages.push_back(
      {.ordinal = ++last_ordinal,
       .json = detail::named_message(note{text}).dump(),
       .key = std::move(request_key),
       .stamp = {.sent_at = sent ? std::optional{at(*sent)} : std::nullopt}});
    return *this;
  }

  stored_counter& with_timer(const std::string& name, int due) {
    agenda.add({.due = at(due),
                .message = detail::named_message(note{name}),
                .name = name});
    return *this;
  }

  stored_counter& delivered_until(int minute) {
    mail.complete_until = at(minute);
    return *this;
  }

  static time_point at(int minute) {
    return start + std::chrono::minutes{minute};
  }
};

} // namespace inbox::test::counting
