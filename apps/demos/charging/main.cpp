// Charging sessions as durable actors. `run` starts these nodes, kills them and upgrades them.
//
//   charging --serve=VERSION            a server on charging.db; prints its port
//   charging --port=PORT --do=COMMAND   a front node: plug_in, wait or unplug
//   charging --do=tow                   has a workflow end the first session
//   charging --do=audit                 compares the wallets with the table of ticks

#include <iostream>

#include <SQLiteCpp/SQLiteCpp.h>
#include <caf/all.hpp>

#include "charging.hpp"
#include "inbox/caf.hpp"
#include "inbox/sqlite/pool.hpp"

auto inspect(auto& f, plug_in& x) { return inbox::inspect_fields(f, "plug_in", x.driver); }
auto inspect(auto& f, unplug& /*x*/) { return inbox::inspect_fields(f, "unplug"); }
auto inspect(auto& f, ticks_so_far& /*x*/) { return inbox::inspect_fields(f, "ticks_so_far"); }

CAF_BEGIN_TYPE_ID_BLOCK(charging, caf::first_custom_type_id)
  CAF_ADD_TYPE_ID(charging, (plug_in))
  CAF_ADD_TYPE_ID(charging, (unplug))
  CAF_ADD_TYPE_ID(charging, (ticks_so_far))
CAF_END_TYPE_ID_BLOCK(charging)

struct config : caf::actor_system_config {
  config() {
    inbox::configure(*this);
    inbox::add_types<caf::id_block::charging>(*this);
    inbox::actors::share_one_thread(*this);
    opt_group{custom_options_, "global"}
      .add(version, "serve", "serve this version of the sessions")
      .add(port, "port", "the port of a server")
      .add(command, "do", "plug_in, wait, unplug, tow or audit");
  }

  std::uint32_t version = 0;
  std::uint16_t port = 0;
  std::string command;
};

namespace {

using inbox::or_exit;
using session_handle = inbox::durable_handle<session_actors>;

constexpr auto file = "charging.db";
constexpr int cars = 10;

void check(bool holds, const std::string& problem) {
  if (!holds)
    or_exit(inbox::expected<void>{inbox::refuse(inbox::errc::internal, problem)});
}

/// Version 2 has a higher price.
void run_server(std::uint32_t version) {
  const auto pool = inbox::sqlite::pool(file, {.wal = true});
  or_exit(inbox::migrate(pool));
  SQLite::Database{file, SQLite::OPEN_READWRITE, 60'000}.exec(
    "CREATE TABLE IF NOT EXISTS ticks (session TEXT, number INTEGER, cents INTEGER)");
  const session_actors sessions{"sessions", {.version = version}};
  const inbox::subscription_settings settings{.poll_interval = 50ms, .lease = 2s};
  // [serve]
  inbox::service service{pool};
  service.serve(sessions, tariff{.cents_a_tick = version, .period = 100ms}, settings);
  // [serve]
  service.serve(wallets, settings);
  service.serve(towings, tow_away, settings);
  service.serve(invoices, [](std::int64_t cents) { return inbox::ack_with(std::to_string(cents) + " cents"); },
                settings);
  const auto nodes = or_exit(inbox::node_port::open({}));
  or_exit(nodes.offer(service, sessions));
  std::cout << nodes.port() << '\n' << std::flush;
  or_exit(service.run());
}

void on_error(const caf::error& why) { check(false, inbox::to_failure(why).message()); }

/// Repeats a query until the session has had three further ticks.
void await_ticks(caf::event_based_actor* self, const session_handle& server, const std::string& car,
                 std::optional<std::int64_t> first = {}) {
  inbox::actors::ask(self, server, 120s, car, ticks_so_far{})
    .then([=](std::int64_t ticks) {
            if (ticks < first.value_or(ticks) + 3)
              await_ticks(self, server, car, first.value_or(ticks));
          },
          on_error);
}

void run_driver(caf::event_based_actor* self, const session_handle& server, const std::string& command) {
  for (int number = 0; number < cars; ++number) {
    const auto car = "car-" + std::to_string(number);
    if (command == "plug_in")
      inbox::actors::ask(self, server, 120s, car, plug_in{"driver-" + std::to_string(number % 3)})
        .then([] {}, on_error);
    else if (command == "wait")
      await_ticks(self, server, car);
    else if (number > 0) // the first car is towed away
      inbox::actors::ask(self, server, 120s, car, unplug{})
        .then([car](const std::string& invoice) { std::cout << car << ": " << invoice << '\n'; }, on_error);
  }
}

void run_front_node(caf::actor_system& system, const config& cfg) {
  const auto front = or_exit(
    inbox::front_node::open(system, {.services = {"127.0.0.1:" + std::to_string(cfg.port)}, .timeout = 120s}));
  const caf::scoped_actor self{system};
  self->wait_for(system.spawn(run_driver, front.handle(sessions), cfg.command));
}

void run_towing() {
  inbox::admin admin{inbox::sqlite::pool(file, {.wal = true})};
  const auto towing = or_exit(towings.enqueue(admin, "car-0"));
  std::cout << "car-0: " << or_exit(towings.wait(admin, towing, 2min)) << ", towed away\n";
}

void run_audit() {
  inbox::admin admin{inbox::sqlite::pool(file, {.wal = true})};
  check(or_exit(sessions.list(admin)).empty(), "a session has not ended");

  const SQLite::Database database{file, SQLite::OPEN_READONLY, 60'000};
  const auto number = [&database](const char* query) {
    SQLite::Statement row{database, query};
    row.executeStep();
    return row.getColumn(0).getInt64();
  };
  check(number("SELECT count(*) FROM (SELECT 1 FROM ticks GROUP BY session "
               "HAVING count(*) <> max(number) OR count(*) <> count(DISTINCT number))") == 0,
        "a tick is missing in the table, or is there twice");
  check(number("SELECT count(DISTINCT cents) FROM ticks") == 2, "only one version has run");
  const auto due = (cars * tariff{}.fee) + number("SELECT sum(cents) FROM ticks");

  // [list]
  std::int64_t spent = 0;
  for (const auto& [driver, state] : or_exit(wallets.list(admin, {.limit = 100})))
    spent += or_exit(state).spent;
  // [list]
  check(spent == due, "the wallets have paid " + std::to_string(spent) + " cents of " + std::to_string(due));
  std::cout << number("SELECT count(*) FROM ticks") << " ticks, and " << spent << " cents paid\n";
}

} // namespace

void caf_main(caf::actor_system& system, const config& cfg) {
  if (cfg.version > 0)
    run_server(cfg.version);
  else if (cfg.command == "tow")
    run_towing();
  else if (cfg.command == "audit")
    run_audit();
  else
    run_front_node(system, cfg);
}

CAF_MAIN()
