// Measures requests to durable actors, each from the caller to its reply. The
// script beside this file runs the rounds.

#include <random>

#include <CLI/CLI.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/io/middleman.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/type_id.hpp>
#include <fmt/format.h>

#include "inbox/actors/front_node.hpp"
#include "inbox/actors/node_port.hpp"
#include "inbox/any/by_url.hpp"
#include "inbox/store/durable/replies.hpp"

#include "meter.hpp"

namespace bench {

struct add {
  static constexpr std::string_view message_name = "add";
  std::int64_t amount = 1;
  std::string pass_to{}; ///< another actor that gets the same, if any

  template <class Inspector>
  friend auto inspect(Inspector& f, add& message) {
    return inbox::inspect_fields(f, "add", message.amount, message.pass_to);
  }
  friend void to_json(nlohmann::json& stored, const add& message) {
    stored = {{"amount", message.amount}};
    if (!message.pass_to.empty())
      stored["pass_to"] = message.pass_to;
  }
  friend void from_json(const nlohmann::json& stored, add& message) {
    message = {.amount = stored.at("amount"),
               .pass_to = stored.value("pass_to", "")};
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

struct counter {
  std::int64_t total = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(counter, total)

  std::int64_t on(const bench::add& message, inbox::effects& effects) {
    ++handled;
    if (!message.pass_to.empty())
      effects.send(message.pass_to, bench::add{});
    return total += message.amount;
  }
};

const inbox::durable<counter, bench::add> counters{"counters"};

struct load {
  std::size_t actors = 1000;
  std::size_t in_flight = 200;
  bench::period measured;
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
    return fmt::format("{}-{}", begin_.time_since_epoch().count(), sent_);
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
  or_exit(inbox::expected<void>{tl::unexpect, inbox::to_failure(why)});
}

/// The rate includes the time until the last message has arrived.
int report_with_deliveries(const bench::meter& replies,
                           steady_clock::time_point begun) {
  while (handled < 2 * replies.done())
    std::this_thread::sleep_for(1ms);
  const std::chrono::duration<double> time = steady_clock::now() - begun;
  fmt::print("{:.0f}\n", static_cast<double>(replies.done()) / time.count());
  return 0;
}

/// An actor's first request adds its rows, which a steady load does not.
void start_actors(caf::actor_system& system, const counter_handle& handle,
                  const load& wanted) {
  const caf::scoped_actor waiter{system};
  waiter->wait_for(system.spawn([&](caf::event_based_actor* self) {
    for (std::size_t key = 0; key < wanted.actors; ++key)
      inbox::actors::ask(self, handle, caf::infinite, std::to_string(key),
                         bench::add{})
        .then([](std::int64_t) {},
              [](const caf::error& why) { exit_with(why); });
  }));
  handled = 0;
}

int ask_by_handle(caf::actor_system& system, const counter_handle& handle,
                  const load& wanted) {
  start_actors(system, handle, wanted);
  const auto begun = steady_clock::now();
  addresses names{wanted};
  bench::meter replies{wanted.measured};
  std::function<void(caf::event_based_actor*)> next = [&](auto* self) {
    const auto send = [&](auto... key) {
      inbox::actors::ask(
        self, handle, caf::infinite, names.next_actor(),
        bench::add{.pass_to = wanted.passes_on ? names.any_actor() : ""},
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
  return wanted.passes_on ? report_with_deliveries(replies, begun)
                          : replies.report();
}

int ask_as_front_node(caf::actor_system& system,
                      const std::vector<std::uint16_t>& ports,
                      const load& wanted) {
  inbox::front_node_settings settings;
  for (const auto port : ports)
    settings.services.push_back(fmt::format("127.0.0.1:{}", port));
  const auto front = or_exit(inbox::front_node::open(system, settings));
  return ask_by_handle(system, front.handle(counters), wanted);
}

/// As a program with only a Postgres client does: it inserts requests,
/// and polls for their replies.
int ask_by_insert(const inbox::pool& pool, const load& wanted) {
  const auto database = or_exit(pool.to);
  const auto connection = database->connect();
  or_exit(connection->open());
  const auto queue = or_exit(counters.to_subscription());
  const inbox::store::executor tables{*connection, database->speaks(), queue};
  std::map<inbox::store::request_address, steady_clock::time_point> open;
  addresses names{wanted};
  bench::meter replies{wanted.measured};
  while (replies.is_running() || !open.empty()) {
    auto requests = nlohmann::json::array();
    while (replies.is_running() && open.size() < wanted.in_flight) {
      const auto actor = "counters/" + names.next_actor();
      const auto key = names.request_key();
      open[{.actor_key = actor, .request_key = key}] = steady_clock::now();
      requests.push_back({{"queue", "counters"},
                          {"key", actor},
                          {"topic", "call"},
                          {"start", "{}"},
                          {"message_key", key},
                          {"value", {{"add", bench::add{}}}}});
    }
    if (!requests.empty())
      or_exit(
        tables.execute("INSERT INTO inbox_jobs (queue, partition_key, payload) "
                       "SELECT 'inbox.signals', value->>'key', value FROM "
                       "json_array_elements(?::text::json)",
                       {requests.dump()}));
    std::this_thread::sleep_for(5ms);
    std::vector<inbox::store::request_address> waiting;
    waiting.reserve(open.size());
    for (const auto& [request, sent] : open)
      waiting.push_back(request);
    for (const auto& reply :
         or_exit(inbox::store::read_replies(tables, waiting))) {
      or_exit(reply.json);
      replies.on_done(open.extract(reply.to).mapped());
    }
  }
  return replies.report();
}

} // namespace

int main(int argc, char** argv) {
  std::string url;
  std::string role = "handle";
  bool listens = false;
  std::vector<std::uint16_t> node_ports;
  load wanted;
  CLI::App options{"Measures requests to durable actors"};
  options.add_option("url", url, "a throw-away database")->required();
  options.add_option("--role", role, "handle and insert also serve the actors")
    ->check(
      CLI::IsMember({"handle", "insert", "caller", "server", "node", "front"}));
  options.add_option("--actors", wanted.actors)->check(CLI::PositiveNumber);
  options.add_option("--in-flight", wanted.in_flight);
  options.add_option("--warm-up", wanted.measured.warm_up);
  options.add_option("--seconds", wanted.measured.seconds);
  options.add_flag("--request-keys", wanted.has_keys);
  options.add_flag("--pass-on", wanted.passes_on,
                   "each request also sends to another actor");
  options.add_flag("--random", wanted.is_random, "picks the actors at random");
  options.add_option("--port", wanted.port,
                     "on which a server publishes a handle, for a node");
  options.add_option("--node-port", node_ports,
                     "of a server, or those that a front node joins");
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
  const auto pool = inbox::any::pool(
    url, {.listen_notify = listens, .wal = url.starts_with("sqlite:")});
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
  return role == "insert" ? ask_by_insert(pool, wanted)
                          : ask_by_handle(system, handle, wanted);
}
