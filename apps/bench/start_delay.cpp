// Measures how soon work starts with default settings. A child process plays
// the other side. The script `compare` runs the rounds.

#include <cstdio>
#include <print>
#include <random>
#include <system_error>
#include <thread>

#include <CLI/CLI.hpp>
#include <sys/wait.h>
#include <unistd.h>

#include "inbox/actors/outbox.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/any/by_url.hpp"
#include "inbox/durable.hpp"
#include "inbox/migrate.hpp"
#include "inbox/workflow.hpp"

#include "application.hpp"
#include "meter.hpp"

namespace {

using bench::meter;
using inbox::or_exit;
using namespace std::chrono_literals;

/// The steady clock is the same in both processes.
struct stamp {
  static constexpr std::string_view message_name = "stamp";
  std::int64_t sent = meter::clock::now().time_since_epoch().count();
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(stamp, sent)

  [[nodiscard]] meter::clock::time_point time() const {
    return meter::clock::time_point{meter::clock::duration{sent}};
  }
};

struct counter {
  int total = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(counter, total)

  int on(stamp) { return ++total; }
};

class metered_sink final : public inbox::sink {
public:
  explicit metered_sink(meter& arrivals) : arrivals_{arrivals} {}

  std::vector<inbox::send_result> send(std::span<const inbox::outgoing> batch,
                                       const std::stop_token&) override {
    for (const auto& message : batch)
      arrivals_.on_done(
        nlohmann::json::parse(message.payload).get<stamp>().time());
    return {batch.size(), {.status = inbox::send_status::confirmed}};
  }
  [[nodiscard]] std::string description() const override { return "a meter"; }

private:
  meter& arrivals_;
};

struct load_options {
  std::string url;
  double gap = 10; ///< in ms, on average
  int types = 0;
  int processes = 1; ///< that play the measured side
  bench::meter_settings measured;

  [[nodiscard]] inbox::pool open_pool() const {
    return inbox::any::pool(url, {.wal = url.starts_with("sqlite:")});
  }
};

/// One process of a measurement.
class side {
public:
  explicit side(load_options given) : given_{std::move(given)} {}

  bench::measurement finish() {
    auto result = meter_.finish();
    result.claims = claims_;
    (void)service_.stop(); // which may not have started
    return result;
  }

  void nothing() {}

  void serve_jobs() {
    service_.serve(jobs_, [this](const stamp& job) { arrive(job); });
    or_exit(service_.start());
  }
  void serve_and_count_claims() {
    serve_jobs();
    meter_.await_warm_up();
    const auto before = service_.snapshot().queues.at(0).claims;
    meter_.await_end();
    claims_ = service_.snapshot().queues.at(0).claims - before;
  }
  void serve_relay() {
    outbox_.track("events").relay_to(
      inbox::shared_sink{std::make_shared<metered_sink>(meter_)});
    or_exit(service_.use(outbox_).start());
  }
  void serve_children() {
    service_.serve(jobs_, [](const stamp&) { return inbox::ack_with("1"); });
    or_exit(service_.start());
  }
  void serve_actors() {
    for (int type = 0; type < std::max(given_.types, 1); ++type)
      service_.serve(counters(type));
    or_exit(service_.start());
  }

  void enqueue() {
    inbox::admin producer{pool_};
    repeat([&] { or_exit(jobs_.enqueue(producer, {})); });
  }
  void enqueue_at_once() {
    std::vector<std::jthread> producers(32);
    for (auto& producer : producers)
      producer = std::jthread{[this] { enqueue(); }};
  }
  void serve_own_transactions() {
    serve_jobs();
    bench::application client{given_.url};
    repeat([&] {
      client.commit(
        [this](auto& transaction) { or_exit(jobs_.enqueue(transaction, {})); });
    });
  }
  void insert_jobs() { insert("inbox_jobs (queue, payload) VALUES ('jobs'"); }
  void insert_records() {
    insert("inbox_outbox (name, payload) VALUES ('events'");
  }
  void ask() {
    inbox::admin caller{pool_};
    const auto actors = counters(0);
    repeat([&] {
      const stamp request;
      or_exit(actors.ask(caller, "one", request, 30s));
      arrive(request);
    });
  }
  void run_parents() {
    service_.serve(parents_, [this](stamp, inbox::steps& steps) {
      return await_child(steps);
    });
    or_exit(service_.start());
    repeat([this] { or_exit(parents_.enqueue(service_, {})); });
  }

private:
  static inbox::durable<counter, stamp> counters(int type) {
    return inbox::durable<counter, stamp>{"counters" + std::to_string(type)};
  }

  void arrive(const stamp& work) { meter_.on_done(work.time()); }

  inbox::workflow<> await_child(inbox::steps& steps) {
    const auto begun = co_await steps.step("begin", [] { return stamp{}; });
    or_exit(co_await steps.child<int>("child", jobs_, begun));
    arrive(begun);
  }

  void insert(const std::string& head) {
    const auto client = or_exit(pool_.to)->connect();
    or_exit(client->open());
    repeat([&] {
      or_exit(client->execute(
        "INSERT INTO " + head + ", '" + nlohmann::json(stamp{}).dump() + "')",
        {}));
    });
  }

  /// Random gaps keep the work out of step with any poll.
  void repeat(const std::function<void()>& work) const {
    std::mt19937 random{std::random_device{}()};
    std::uniform_real_distribution share{0.5, 1.5};
    while (meter_.is_running()) {
      work();
      std::this_thread::sleep_for(given_.gap * share(random) * 1ms);
    }
  }

  load_options given_;
  inbox::pool pool_ = given_.open_pool();
  inbox::job_queue<stamp> jobs_{"jobs"};
  inbox::job_queue<stamp> parents_{"parents"};
  meter meter_{given_.measured};
  std::uint64_t claims_ = 0;
  inbox::outbox outbox_{pool_};
  inbox::service service_{pool_};
};

struct load {
  void (side::*here)();
  void (side::*there)();
  bool reports = true;
};

bench::measurement play(const load_options& given, void (side::*part)()) {
  side own{given};
  std::invoke(part, own);
  return own.finish();
}

/// Plays a part in another process, which returns its figures in a file.
class child_process {
public:
  child_process(load_options given, void (side::*part)())
    : id_{file_ ? fork() : -1} {
    if (id_ < 0)
      throw std::system_error{errno, std::generic_category(),
                              "no child process"};
    if (id_ != 0)
      return;
    given.measured.server_pid = 0;
    const auto result = play(given, part);
    const nlohmann::json figures{{"delays", result.delays},
                                 {"claims", result.claims}};
    std::print(file_.get(), "{}", figures.dump());
    std::_Exit(std::fflush(file_.get()) == 0 ? 0 : 1);
  }

  /// Waits for the process. @returns false if it has failed.
  [[nodiscard]] bool add_to(bench::measurement& sum) const {
    int status = 0;
    if (waitpid(id_, &status, 0) != id_ || status != 0
        || std::fseek(file_.get(), 0, SEEK_SET) != 0)
      return false;
    const auto figures = nlohmann::json::parse(file_.get());
    for (const auto& delay : figures.at("delays"))
      sum.delays.push_back(delay.get<double>());
    sum.claims += figures.at("claims").get<std::uint64_t>();
    return true;
  }

private:
  std::unique_ptr<std::FILE, int (*)(std::FILE*)> file_{std::tmpfile(),
                                                        &std::fclose};
  pid_t id_;
};

int run(const load_options& given, const load& chosen) {
  or_exit(inbox::migrate(given.open_pool()));
  or_exit(inbox::create_outbox(given.open_pool()));
  auto other = given;
  if (chosen.here == &side::ask)
    other.measured.seconds += 1; // for the last request
  std::vector<child_process> children;
  children.emplace_back(other, chosen.there);
  for (int count = 1; count < given.processes; ++count)
    children.emplace_back(given, chosen.here);
  auto result = play(given, chosen.here);
  for (const auto& child : children)
    if (!child.add_to(result))
      return 1;
  return chosen.reports ? result.report() : 0;
}

} // namespace

int main(int argc, char** argv) {
  const std::map<std::string, load> loads{
    {"ask", {.here = &side::ask, .there = &side::serve_actors}},
    {"child", {.here = &side::run_parents, .there = &side::serve_children}},
    {"enqueue",
     {.here = &side::serve_and_count_claims, .there = &side::enqueue}},
    {"idle_actors",
     {.here = &side::serve_actors, .there = &side::nothing, .reports = false}},
    {"idle_queue",
     {.here = &side::serve_jobs, .there = &side::nothing, .reports = false}},
    {"insert", {.here = &side::serve_jobs, .there = &side::insert_jobs}},
    {"producers", {.here = &side::serve_jobs, .there = &side::enqueue_at_once}},
    {"record", {.here = &side::serve_relay, .there = &side::insert_records}},
    {"transaction",
     {.here = &side::serve_own_transactions, .there = &side::nothing}}};
  load_options given;
  std::string name;
  CLI::App options{"Measures how soon work starts"};
  options.add_option("url", given.url, "a throw-away database")->required();
  options.add_option("load", name)->required()->check(CLI::IsMember(loads));
  options.add_option("--gap", given.gap, "between two jobs, in ms");
  options.add_option("--types", given.types, "of actors that are served");
  options.add_option("--processes", given.processes, "that serve the jobs");
  options.add_option("--server-pid", given.measured.server_pid);
  options.add_option("--warm-up", given.measured.warm_up);
  options.add_option("--seconds", given.measured.seconds);
  CLI11_PARSE(options, argc, argv);
  return run(given, loads.at(name));
}
