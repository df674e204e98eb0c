// The front node of the fault run and its services:
// fault_front migrate|serve|ask VERSION.
// Version 2 adds a field to the request and to the reply.

#include <filesystem>
#include <iostream>
#include <optional>
#include <sstream>

#include <caf/event_based_actor.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/type_id.hpp>

#include "inbox/caf.hpp"

#include "history.hpp"

namespace workload {

template <int Version>
struct hold_seat;

template <>
struct hold_seat<1> {
  static constexpr std::string_view message_name = "hold";
  std::int64_t number = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(hold_seat, number)
};

template <>
struct hold_seat<2> {
  static constexpr std::string_view message_name = "hold";
  std::int64_t number = 0;
  std::string tier = "standard";
  NLOHMANN_DEFINE_TYPE_INTRUSIVE_WITH_DEFAULT(hold_seat, number, tier)
};

template <int Version>
struct held_seat;

template <>
struct held_seat<1> {
  std::int64_t place = 0; ///< among the hall's holds
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(held_seat, place)
};

template <>
struct held_seat<2> {
  std::int64_t place = 0;
  std::string entrance = "main";
  NLOHMANN_DEFINE_TYPE_INTRUSIVE_WITH_DEFAULT(held_seat, place, entrance)
};

template <int Version>
auto inspect(auto& f, hold_seat<Version>& request) {
  return inbox::inspect_fields(f, "hold_seat", request.number);
}

template <int Version>
auto inspect(auto& f, held_seat<Version>& reply) {
  return inbox::inspect_fields(f, "held_seat", reply.place);
}

} // namespace workload

CAF_BEGIN_TYPE_ID_BLOCK(fault_front, caf::first_custom_type_id)
CAF_ADD_TYPE_ID(fault_front, (workload::hold_seat<1>))
CAF_ADD_TYPE_ID(fault_front, (workload::hold_seat<2>))
CAF_ADD_TYPE_ID(fault_front, (workload::held_seat<1>))
CAF_ADD_TYPE_ID(fault_front, (workload::held_seat<2>))
#if CAF_MAJOR_VERSION > 0 // built into 0.17
CAF_ADD_TYPE_ID(fault_front, (std::vector<std::string>))
#endif
CAF_END_TYPE_ID_BLOCK(fault_front)

namespace workload {

namespace {

using inbox::or_exit;

constexpr auto front_table = "front_jobs";
constexpr auto front_secret = "the secret of the fault run";

template <int Version>
struct hall {
  /// Each request's number, and the version that has handled it.
  std::vector<std::pair<std::int64_t, int>> holds;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE_WITH_DEFAULT(hall, holds)

  held_seat<Version> on(const hold_seat<Version>& request) {
    holds.emplace_back(request.number, Version);
    return {.place = std::ssize(holds) - 1};
  }
};

template <int Version>
auto halls() {
  return inbox::durable<hall<Version>, hold_seat<Version>>{
    "halls", {.table = front_table}};
}

text_queue letters() {
  return text_queue{"letters", front_table};
}

void print_log(const inbox::log_entry& entry) {
  if (entry.level >= inbox::log_level::info)
    std::cerr << std::to_string(monotonic_seconds()) + " "
                   + inbox::to_line(entry) + "\n";
}

template <int Version>
void serve_halls() {
  // It opens late, since a front node waits only briefly for an open port's
  // offers.
  std::optional<inbox::node_port> port;
  inbox::service service{pool_of(run_configuration()),
                         {.log = print_log, .wait_for_database = true}};
  service.serve(halls<Version>());
  service.at(inbox::stage::started, [&] {
    record("ready");
    port.emplace(
      or_exit(inbox::node_port::open({.port = static_cast<std::uint16_t>(
                                        std::stoi(variable("FAULT_NODE_PORT"))),
                                      .access = {.secret = front_secret},
                                      .log = print_log})));
    return port->offer(service, halls<Version>(), letters());
  });
  or_exit(service.run());
}

/// Sends a burst to one key, and the next one when that is answered.
template <int Version>
struct customer {
  static constexpr int burst = 3;

  void send_burst() {
    if (std::filesystem::exists("enough"))
      return self->quit();
    key = changes_key ? name + std::to_string(last) : name;
    for (int sent = 0; sent < burst; ++sent) {
      const auto number = ++last;
      record("front_request",
             {{"key", key}, {"number", number}, {"version", Version}});
      inbox::actors::ask(self, seats, caf::infinite, key,
                         hold_seat<Version>{.number = number})
        .then(
          [this, number](const held_seat<Version>& seat) {
            end("halls", number, {{"place", seat.place}});
          },
          [this, number](const caf::error& why) {
            fail("halls", number, why);
          });
      inbox::actors::ask(self, mails, caf::infinite, caf::put_atom_v,
                         std::to_string(number),
                         inbox::job_options{.partition_key = key})
        .then(
          [this, number](inbox::enqueued_job job) {
            end("letters", number, {{"job", job.id}});
          },
          [this, number](const caf::error& why) {
            fail("letters", number, why);
          });
    }
    open = 2 * burst;
  }

  void fail(const char* queue, std::int64_t number, const caf::error& why) {
    const auto error = inbox::to_failure(why);
    end(queue, number,
        {{"error", error.to_string()}, {"fate", to_string(error.fate())}});
  }

  void end(const char* queue, std::int64_t number, json reply) {
    reply.update({{"queue", queue}, {"key", key}, {"number", number}});
    record("front_reply", std::move(reply));
    if (--open == 0)
      inbox::actors::tell_after(self, caf::actor{self}, 300ms, caf::ok_atom_v);
  }

  inbox::durable_handle<decltype(halls<Version>())> seats;
  inbox::queue_actor<std::string> mails;
  std::string name;
  /// A few fixed keys may all be routed to the same service.
  bool changes_key = false;
  std::string key{}; ///< of the current burst
  caf::event_based_actor* self = nullptr;
  std::int64_t last = 0;
  int open = 0;
};

template <int Version>
void ask_for_seats() {
  caf::actor_system_config config;
  inbox::configure(config);
  inbox::add_types<caf::id_block::fault_front>(config);
  inbox::actors::share_one_thread(config);
  caf::actor_system system{config};
  inbox::front_node_settings settings{.access = {.secret = front_secret},
                                      .timeout = 2min,
                                      .lost_after = 2s,
                                      .log = print_log};
  std::istringstream addresses{variable("FAULT_SERVICES")};
  for (std::string address; addresses >> address;)
    settings.services.push_back(address);
  const auto front = or_exit(inbox::front_node::open(system, settings));
  std::vector<caf::actor> customers;
  for (const std::string name : {"-a", "-b", "-c", "-d"}) {
    const auto state = std::make_shared<customer<Version>>(
      customer<Version>{.seats = front.handle(halls<Version>()),
                        .mails = front.handle(letters()),
                        .name = variable("FAULT_SEED") + name,
                        .changes_key = name == "-d"});
    customers.push_back(system.spawn(
      [](caf::event_based_actor* self,
         const std::shared_ptr<customer<Version>>& own) {
        own->self = self;
        own->send_burst();
        return caf::behavior{[own](caf::ok_atom) { own->send_burst(); }};
      },
      state));
  }
  record("ready");
  caf::scoped_actor {
    system
    } -> wait_for(customers);
}

} // namespace

} // namespace workload

int main(int argc, char** argv) {
  using namespace workload;
  const std::string_view role = argc == 3 ? argv[1] : "";
  const bool is_new = argc == 3 && std::string_view{argv[2]} == "2";
  if (role == "migrate")
    inbox::or_exit(inbox::migrate(pool_of(run_configuration()), front_table));
  else if (role == "serve")
    (is_new ? serve_halls<2> : serve_halls<1>)();
  else if (role == "ask")
    (is_new ? ask_for_seats<2> : ask_for_seats<1>)();
  else
    return 2;
}
