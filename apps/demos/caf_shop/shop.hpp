#pragma once

// The shop's types, queues and actors.

// [types]
#include <iostream>

#include <caf/all.hpp>

#include "inbox/actors/actor_handler.hpp"
#include "inbox/actors/inspected.hpp"
#include "inbox/actors/queue_actor.hpp"

struct order {
  std::string item;
  std::int32_t count = 0;
};

struct receipt {
  std::int64_t cents = 0;
};

template <class Inspector>
auto inspect(Inspector& f, order& x) {
  return inbox::inspect_fields(f, "order", x.item, x.count);
}

template <class Inspector>
auto inspect(Inspector& f, receipt& x) {
  return inbox::inspect_fields(f, "receipt", x.cents);
}

INBOX_JSON_FROM_INSPECT(order)
INBOX_JSON_FROM_INSPECT(receipt)

CAF_BEGIN_TYPE_ID_BLOCK(shop, caf::first_custom_type_id)
  CAF_ADD_TYPE_ID(shop, (order))
  CAF_ADD_TYPE_ID(shop, (std::vector<order>))
  CAF_ADD_TYPE_ID(shop, (receipt))
CAF_END_TYPE_ID_BLOCK(shop)

inline const inbox::job_queue<order> orders{"orders"};
inline const inbox::job_queue<order> labels{"labels"};

// A receipt is published under this name.
consteval std::string_view inbox_message(std::type_identity<receipt>) { return "sold"; }
// [types]

// [clerk]
inline inbox::job_handler<order>::behavior_type clerk() {
  return {[](const order& job, const inbox::job_info& info) {
    if (job.count <= 0)
      throw std::invalid_argument{"an empty order"}; // ends this actor
    info.report({.done = 1, .total = 2});
    const receipt paid{.cents = std::int64_t{250} * job.count};
    // The result, the label's job and the outbox record commit together.
    return inbox::ack_with_json(paid).then(labels, job).then(paid);
  }};
}

inline inbox::job_handler<order>::behavior_type printer() {
  return {[](const order& job, const inbox::job_info&) {
    std::cout << "label: " << job.count << " x " << job.item << '\n' << std::flush;
    return inbox::ack();
  }};
}
// [clerk]

// [customer]
using order_desk = inbox::queue_actor<order, receipt>;

inline void customer(caf::event_based_actor* self, const order_desk& desk, const order& wish) {
  using namespace std::chrono_literals;
  inbox::actors::ask(self, desk, 35s, caf::put_atom_v, caf::get_atom_v, wish, caf::timespan{30s})
    .then([](const receipt& paid) { std::cout << "paid " << paid.cents << " cents\n"; },
          [](const caf::error& why) { std::cerr << inbox::to_failure(why) << '\n'; });
}
// [customer]
