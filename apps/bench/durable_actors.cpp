// Measures requests to durable actors, each from the caller to its reply. The
// script `compare` runs the rounds.

#include <format>
#include <random>

#include <CLI/CLI.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/io/middleman.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/type_id.hpp>

#include "inbox/actors/durable_handle.hpp"
#include "inbox/actors/front_node.hpp"
#include "inbox/actors/node_port.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/any/by_url.hpp"

#include "application.hpp"
#include "meter.hpp"

namespace bench {

struct add {
  static constexpr std::string_view message_name = "add";
  std::int64_t amount = 1;
  std::string pass_to{};   ///< another actor that gets the same, if any
  std::int64_t timers = 0; ///< how many the actor sets

  template <class Inspector>
  friend auto inspect(Inspector& f, add& message) {
    return inbox::inspect_fields(f, "add", message.amount, message.pass_to,
                                 message.timers);
  }
  friend void to_json(nlohmann::json& stored, const add& message) {
    stored = {{"amount", message.amount}};
    if (!message.pass_to.empty())
      stored["pass_to"] = message.pass_to;
    if (message.timers != 0)
      stored["timers"] = message.timers;
  }
  friend void from_json(const nlohmann::json& stored, add& message) {
    message = {.amount = stored.at("amount"),
               .pass_to = stored.value("pass_to", ""),
               .timers = stored.value("timers", 0)};
  }
};

} // namespace bench

CAF_BEGIN_TYPE_ID_BLOCK(bench_actors, caf::first_custom_type_id)
CAF_ADD_TYPE_ID(bench_actors, (bench::add))
CAF_END_TYPE_ID_BLOCK(bench_actors)

namespace {

using inbox::or_exit;
using std::chrono::steady_clock;
using namespace std::chrono_literals;

std::atomic<std::size_t> handled{0};

struct silence {
  static constexpr std::string_view message_name = "silence";
};

struct counter {
  using internal_messages = inbox::message_list<silence>;

  std::int64_t total = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(counter, total)

  std::int64_t on(const bench::add& message, inbox::effects& effects) {
    ++handled;
    if (!message.pass_to.empty())
      effects.send(message.pass_to, bench::add{});
    for (std::int64_t timer = 0; timer < message.timers; ++timer)
      effects.set_timer(std::format("timer {}", timer), 5min, silence{});
    return total += message.amount;
  }

  void on(silence) {}
};

const inbox::durable<counter, bench::add> counters{"counters"};

struct load {
  std::size_t actors = 1000;
  std::size_t in_flight = 200;
  std::int64_t timers = 0; ///< that each actor sets at its start
  bench::meter_settings measured;
  bool puts_off_timer = false;
  bool has_keys = false;
  bool passes_on = false;
  bool is_random = false;
  std::uint16_t port = 0; ///< of a published handle
};

/// Names the actors in turn, and a key for each request.
class addresses {
public:
  explicit addresses(const load& wanted)
    : actors_{wanted.actors}, is_random_{wanted.is_random} {}

  std::string next_actor() {
    ++sent_;
    return is_random_ ? any_actor() : std::to_string((sent_ - 1) % actors_);
  }
  std::string any_actor() { return std::to_string(random_() % actors_); }
  [[nodiscard]] std::string request_key() const {
    return std::format("{}-{}", begin_.time_since_epoch().count(), sent_);
  }

private:
  std::size_t actors_;
  bool is_random_;
  std::mt19937 random_{std::random_device{}()};
  steady_clock::time_point begin_ = steady_clock::now();
  std::size_t sent_ = 0;
};

using counter_handle = inbox::durable_handle<decltype(counters)>;

struct host_config : caf::actor_system_config {
  host_config() {
    inbox::configure(*this);
    inbox::add_types<caf::id_block::bench_actors>(*this);
    load<caf::io::middleman>();
  }
};

void exit_with(const caf::error& why) {
  const auto failure = inbox::to_failure(why);
  or_exit(
    inbox::expected<void>{inbox::refuse(failure.code(), failure.to_string())});
}

/// An actor's first request adds its rows, which a steady load does not.
void start_actors(caf::actor_system& system, const counter_handle& handle,
                  const load& wanted) {
  const caf::scoped_actor waiter{system};
  waiter->wait_for(system.spawn([&](caf::event_based_actor* self) {
    for (std::size_t key = 0; key < wanted.actors; ++key)
      inbox::actors::ask(self, handle, caf::infinite, std::to_string(key),
                         bench::add{.timers = wanted.timers})
        .then([](std::int64_t) {},
              [](const caf::error& why) { exit_with(why); });
  }));
  handled = 0;
}

void keep_asking(caf::actor_system& system, const counter_handle& handle,
                 const load& wanted, bench::meter& replies) {
  addresses names{wanted};
  std::function<void(caf::event_based_actor*)> next = [&](auto* self) {
    const auto send = [&](auto... key) {
      inbox::actors::ask(
        self, handle, caf::infinite, names.next_actor(),
        bench::add{.pass_to = wanted.passes_on ? names.any_actor() : "",
                   .timers = wanted.puts_off_timer ? 1 : 0},
        key...)
        .then(
          [&replies, &next, self, sent = steady_clock::now()](std::int64_t) {
            replies.on_done(sent);
            if (replies.is_running())
              next(self);
          },
          exit_with);
    };
    wanted.has_keys ? send(names.request_key()) : send();
  };
  const caf::scoped_actor waiter{system};
  waiter->wait_for(system.spawn([&](caf::event_based_actor* self) {
    for (std::size_t count = 0; count < wanted.in_flight; ++count)
      next(self);
  }));
}

/// Messages can lag behind the replies. So the figures cover the whole run,
/// from its start until the last message has arrived.
int ask_and_await_deliveries(caf::actor_system& system,
                             const counter_handle& handle, load wanted) {
  wanted.measured.seconds += std::exchange(wanted.measured.warm_up, 0);
  const auto start = steady_clock::now();
  const auto cpu = bench::cpu_times::now(wanted.measured.server_pid);
  bench::meter replies{wanted.measured};
  keep_asking(system, handle, wanted, replies);
  while (handled < 2 * replies.done())
    std::this_thread::sleep_for(1ms);
  auto result = replies.finish();
  const std::chrono::duration<double> elapsed = steady_clock::now() - start;
  result.seconds = elapsed.count();
  result.cpu = bench::cpu_times::now(wanted.measured.server_pid).since(cpu);
  return result.report();
}

int ask_by_handle(caf::actor_system& system, const counter_handle& handle,
                  const load& wanted) {
  start_actors(system, handle, wanted);
  if (wanted.passes_on)
    return ask_and_await_deliveries(system, handle, wanted);
  bench::meter replies{wanted.measured};
  keep_asking(system, handle, wanted, replies);
  return replies.finish().report();
}

int ask_as_front_node(caf::actor_system& system,
                      const std::vector<std::uint16_t>& ports,
                      const load& wanted) {
  inbox::front_node_settings settings;
  for (const auto port : ports)
    settings.services.push_back(std::format("127.0.0.1:{}", port));
  const auto front = or_exit(inbox::front_node::open(system, settings));
  return ask_by_handle(system, front.handle(counters), wanted);
}

/// Each message is sent in a transaction of the application. If the actors are
/// served, the senders pause while `in_flight` messages wait.
int send_in_transactions(const std::string& url, const load& wanted,
                         bool is_served) {
  std::atomic<std::size_t> next{0};
  bench::meter commits{wanted.measured};
  bench::run_applications(url, [&](bench::application& client) {
    while (commits.is_running()) {
      if (is_served && next >= handled + wanted.in_flight) {
        std::this_thread::sleep_for(5ms);
        continue;
      }
      const auto sent = steady_clock::now();
      const auto actor = std::to_string(next++ % wanted.actors);
      client.commit([&actor](auto& transaction) {
        or_exit(counters.send(transaction, actor, bench::add{}));
      });
      commits.on_done(sent);
    }
  });
  return commits.finish().report();
}

/// As a program with only a Postgres client does: it inserts requests,
/// and polls for their replies.
int ask_by_insert(const std::string& url, const load& wanted) {
  pqxx::connection connection{url};
  pqxx::nontransaction client{connection};
  std::map<std::string, steady_clock::time_point> open; // by request key
  addresses names{wanted};
  bench::meter replies{wanted.measured};
  while (replies.is_running() || !open.empty()) {
    auto requests = nlohmann::json::array();
    while (replies.is_running() && open.size() < wanted.in_flight) {
      const auto actor = "counters/" + names.next_actor();
      const auto key = names.request_key();
      open[key] = steady_clock::now();
      requests.push_back({{"queue", "counters"},
                          {"key", actor},
                          {"topic", "call"},
                          {"start", "{}"},
                          {"message_key", key},
                          {"value", {{"add", bench::add{}}}}});
    }
    if (!requests.empty())
      client.exec(
        std::format("INSERT INTO inbox_jobs (queue, partition_key, payload) "
                    "SELECT 'inbox.signals', value->>'key', value "
                    "FROM json_array_elements({})",
                    client.quote(requests.dump())));
    std::this_thread::sleep_for(5ms);
    std::vector<std::string> keys;
    for (const auto& [key, sent] : open)
      keys.push_back(key);
    for (const auto& reply :
         client.exec(std::format("SELECT request_key, error FROM inbox_replies "
                                 "WHERE request_key = ANY('{{{:n:}}}')",
                                 keys))) {
      if (!reply[1].is_null())
        throw std::runtime_error{reply[1].c_str()};
      replies.on_done(open.extract(reply[0].c_str()).mapped());
    }
  }
  return replies.finish().report();
}

} // namespace

int main(int argc, char** argv) {
  std::string url;
  std::string role = "handle";
  bool listens = false;
  load wanted;
  CLI::App options{"Measures requests to durable actors"};
  options.add_option("url", url, "a throw-away database")->required();
  std::vector<std::string> roles{"handle",    "insert", "transactions",
                                 "send_only", "caller", "server",
                                 "node"};
  roles.emplace_back("front");
  std::vector<std::uint16_t> node_ports;
  options.add_option("--node-port", node_ports,
                     "of a server, or those that a front node joins");
  options.add_option("--role", role, "the first three also serve the actors")
    ->check(CLI::IsMember(roles));
  options.add_option("--actors", wanted.actors)->check(CLI::PositiveNumber);
  options.add_option("--in-flight", wanted.in_flight);
  options.add_option("--warm-up", wanted.measured.warm_up);
  options.add_option("--seconds", wanted.measured.seconds);
  options.add_option("--server-pid", wanted.measured.server_pid);
  options.add_option("--timers", wanted.timers, "that each actor has");
  options.add_flag("--put-off", wanted.puts_off_timer,
                   "each request puts off a timer");
  options.add_flag("--request-keys", wanted.has_keys);
  options.add_flag("--pass-on", wanted.passes_on,
                   "each request also sends to another actor");
  options.add_flag("--random", wanted.is_random, "picks the actors at random");
  options.add_option("--port", wanted.port,
                     "on which a server publishes a handle, for a node");
  options.add_flag("--listen", listens, "turns listen_notify on");
  CLI11_PARSE(options, argc, argv);

  host_config config;
  caf::actor_system system{config};
  if (role == "node")
    return ask_by_handle(
      system,
      or_exit(system.middleman().remote_actor<counter_handle>("127.0.0.1",
                                                              wanted.port)),
      wanted);
  if (role == "front")
    return ask_as_front_node(system, node_ports, wanted);
  const auto pool = bench::open_pool(url, listens);
  or_exit(inbox::migrate(pool));
  inbox::service service{pool};
  service.serve(counters);
  const auto handle = inbox::spawn_handle(system, pool, counters);
  if (wanted.port != 0)
    or_exit(system.middleman().publish(handle, wanted.port, "127.0.0.1", true));
  std::optional<inbox::node_port> nodes;
  if (!node_ports.empty()) {
    nodes = or_exit(inbox::node_port::open({.port = node_ports.front()}));
    or_exit(nodes->offer(service, counters));
  }
  if (role == "server")
    return service.run() ? 0 : 1;
  if (role != "caller")
    or_exit(service.start());
  if (role == "insert")
    return ask_by_insert(url, wanted);
  if (role == "handle" || role == "caller")
    return ask_by_handle(system, handle, wanted);
  start_actors(system, handle, wanted);
  if (role == "send_only")
    or_exit(service.stop());
  return send_in_transactions(url, wanted, role == "transactions");
}
