// Measures requests to durable actors, each from the caller to its reply. The
// script beside this file runs the rounds.

#include <CLI/CLI.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/type_id.hpp>
#include <fmt/format.h>

#include "inbox/actors/durable_handle.hpp"
#include "inbox/any/by_url.hpp"
#include "inbox/store/replies.hpp"

#include "meter.hpp"

namespace bench {

struct add {
  static constexpr std::string_view message_name = "add";
  std::int64_t amount = 1;

  template <class Inspector>
  friend auto inspect(Inspector& f, add& message) {
    return inbox::inspect_fields(f, "add", message.amount);
  }
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(add, amount)
};

} // namespace bench

CAF_BEGIN_TYPE_ID_BLOCK(bench_actors, caf::first_custom_type_id)
CAF_ADD_TYPE_ID(bench_actors, (bench::add))
CAF_END_TYPE_ID_BLOCK(bench_actors)

namespace {

using inbox::or_exit;
using std::chrono::steady_clock;
using namespace std::chrono_literals;

struct counter {
  std::int64_t total = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(counter, total)

  std::int64_t on(bench::add message) { return total += message.amount; }
};

const inbox::durable<counter, bench::add> counters{"counters"};

struct load {
  std::size_t actors = 1000;
  std::size_t in_flight = 200;
  bench::period measured;
  bool has_keys = false;
};

/// Names the actors in turn, and a key for each request.
class addresses {
public:
  explicit addresses(std::size_t actors) : actors_{actors} {}

  std::string next_actor() { return std::to_string(sent_++ % actors_); }
  [[nodiscard]] std::string request_key() const {
    return fmt::format("{}-{}", begin_.time_since_epoch().count(), sent_);
  }

private:
  std::size_t actors_;
  steady_clock::time_point begin_ = steady_clock::now();
  std::size_t sent_ = 0;
};

int ask_by_handle(const inbox::pool& pool, const load& wanted) {
  caf::actor_system_config config;
  inbox::configure(config);
  inbox::add_types<caf::id_block::bench_actors>(config);
  caf::actor_system system{config};
  const auto handle = inbox::spawn_handle(system, pool, counters);
  addresses names{wanted.actors};
  bench::meter replies{wanted.measured};
  std::function<void(caf::event_based_actor*)> next = [&](auto* self) {
    const auto send = [&](auto... key) {
      inbox::actors::ask(self, handle, caf::infinite, names.next_actor(),
                         bench::add{}, key...)
        .then(
          [&replies, &next, self, sent = steady_clock::now()](std::int64_t) {
            replies.on_done(sent);
            if (replies.is_running())
              next(self);
          },
          [](const caf::error& why) {
            or_exit(
              inbox::expected<void>{tl::unexpect, inbox::to_failure(why)});
          });
    };
    wanted.has_keys ? send(names.request_key()) : send();
  };
  const caf::scoped_actor waiter{system};
  waiter->wait_for(system.spawn([&](caf::event_based_actor* self) {
    for (std::size_t count = 0; count < wanted.in_flight; ++count)
      next(self);
  }));
  return replies.report();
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
  addresses names{wanted.actors};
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
  load wanted;
  CLI::App options{"Measures requests to durable actors"};
  options.add_option("url", url, "a throw-away database")->required();
  options.add_option("--role", role, "handle and insert also serve the actors")
    ->check(CLI::IsMember({"handle", "insert", "caller", "server"}));
  options.add_option("--actors", wanted.actors)->check(CLI::PositiveNumber);
  options.add_option("--in-flight", wanted.in_flight);
  options.add_option("--warm-up", wanted.measured.warm_up);
  options.add_option("--seconds", wanted.measured.seconds);
  options.add_flag("--request-keys", wanted.has_keys);
  options.add_flag("--listen", listens, "turns listen_notify on");
  CLI11_PARSE(options, argc, argv);

  const auto pool = inbox::any::pool(
    url, {.listen_notify = listens, .wal = url.starts_with("sqlite:")});
  or_exit(inbox::migrate(pool));
  inbox::service service{pool};
  service.serve(counters);
  if (role == "server")
    return service.run() ? 0 : 1;
  if (role != "caller")
    or_exit(service.start());
  return role == "insert" ? ask_by_insert(pool, wanted)
                          : ask_by_handle(pool, wanted);
}
