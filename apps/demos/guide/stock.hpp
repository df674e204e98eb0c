// [file]
#pragma once

#include "inbox/durable.hpp"
#include "mails.hpp"

struct restock {
  static constexpr std::string_view message_name = "restock";
  int count = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(restock, count)
};

struct reserve { // a message without fields needs no JSON macro
  static constexpr std::string_view message_name = "reserve";
};

struct shelf {
  int count = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE_WITH_DEFAULT(shelf, count)

  int on(restock request) { return count += request.count; }

  inbox::expected<int> on(reserve, inbox::effects& effects) {
    if (count == 0)
      return inbox::refuse(inbox::errc::constraint, "sold out");
    if (--count == 0)
      effects.enqueue(mails, {.to = "purchasing", .text = "no " + effects.key() + " left"});
    return count;
  }
};

// The state's type, and then each message that it takes.
inline const inbox::durable<shelf, restock, reserve> stock{"stock"};
// [file]
