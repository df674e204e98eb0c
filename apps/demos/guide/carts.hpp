// [file]
#pragma once

#include "inbox/durable.hpp"
#include "inbox/postgres/signal.hpp" // sends messages in a pqxx::work
#include "mails.hpp"

struct add_item {
  static constexpr std::string_view message_name = "add_item";
  std::string item;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(add_item, item)
};

struct remove_item {
  static constexpr std::string_view message_name = "remove_item";
  std::string item;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(remove_item, item)
};

struct remind {
  static constexpr std::string_view message_name = "remind";
};

struct cart {
  using internal_messages = inbox::message_list<remind>; // what its timers send

  std::vector<std::string> items;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE_WITH_DEFAULT(cart, items)

  void on(add_item request, inbox::effects& effects) {
    items.push_back(request.item);
    effects.set_timer("reminder", 10s, remind{}); // a real shop would wait 24h
  }

  void on(remove_item request, inbox::effects& effects) {
    std::erase(items, request.item);
    if (items.empty())
      effects.cancel_timer("reminder");
  }

  void on(remind, inbox::effects& effects) {
    const auto text = "items in your cart: " + std::to_string(items.size());
    effects.enqueue(mails, {.to = effects.key(), .text = text});
  }
};

inline const inbox::durable<cart, add_item, remove_item> carts{"carts"};
// [file]
