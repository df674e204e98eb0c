// Measures a steady load on the standard tables, from the producer to the
// handler or broker. peers/load.mjs has the loads for other systems, and
// the script `compare` runs the rounds.

#include <CLI/CLI.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/type_id.hpp>

#include "inbox/actors/actor_handler.hpp"
#include "inbox/actors/outbox.hpp"
#include "inbox/actors/queue_actor.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/any/by_url.hpp"
#include "inbox/migrate.hpp"
#include "inbox/transports/by_url.hpp"
#include "inbox/workflow.hpp"

#include "application.hpp"
#include "meter.hpp"

namespace bench {

struct timed_job {
  std::int64_t sent = meter::clock::now().time_since_epoch().count();
  std::string padding = std::string(100, 'x');

  template <class Inspector>
  friend auto inspect(Inspector& f, timed_job& job) {
    return inbox::inspect_fields(f, "timed_job", job.sent, job.padding);
  }
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(timed_job, sent, padding)
};

} // namespace bench

CAF_BEGIN_TYPE_ID_BLOCK(steady_jobs, caf::first_custom_type_id)
CAF_ADD_TYPE_ID(steady_jobs, (bench::timed_job))
CAF_ADD_TYPE_ID(steady_jobs, (std::vector<bench::timed_job>))
CAF_END_TYPE_ID_BLOCK(steady_jobs)

namespace {

using bench::meter;
using bench::timed_job;
using inbox::or_exit;
using namespace std::chrono_literals;

constexpr std::size_t batch_size = 500;

struct load_options {
  std::string url;
  std::string broker;
  bool listens = false;
  std::size_t backlog = 5000;
  std::size_t keys = 1; ///< of an ordered queue
  inbox::subscription_settings queue;
  bench::meter_settings measured;

  [[nodiscard]] inbox::pool open_pool() const {
    return bench::open_pool(url, listens);
  }
};

/// One measurement. Each public function is a load.
class steady_run {
public:
  explicit steady_run(load_options given) : given_{std::move(given)} {}

  int batches() {
    serve([this](const timed_job& job) { return handle(job); });
    return keep_backlog([this] { add_batch(); });
  }

  /// The jobs' keys take turns.
  int ordered() {
    given_.queue.ordered_by_key = true;
    serve([this](const timed_job& job) { return handle(job); });
    const auto queue = or_exit(jobs_.to_subscription(given_.queue));
    auto rows = batch_of_rows();
    for (std::size_t index = 0; index < rows.size(); ++index)
      rows[index].partition_key = std::to_string(index % given_.keys);
    return keep_backlog([&] { add_rows(queue, rows); });
  }

  /// Each job is enqueued in a transaction of the application.
  int transactions() {
    serve([this](const timed_job& job) { return handle(job); });
    bench::run_applications(given_.url, [this](bench::application& client) {
      add_while_running(1, [&] { add_one(client); });
    });
    return finish();
  }

  /// The application's part of `transactions`: no worker runs.
  int enqueue_only() {
    bench::run_applications(given_.url, [this](bench::application& client) {
      while (meter_.is_running()) {
        const auto sent = meter::clock::now();
        add_one(client);
        meter_.on_done(sent);
      }
    });
    return meter_.finish().report();
  }

  /// The handler takes its job's transaction, and runs no statement.
  int transactional() {
    if (given_.url.starts_with("postgres"))
      serve_transactional<inbox::postgres_db>();
    else if (given_.url.starts_with("sqlite:"))
      serve_transactional<inbox::sqlite_db>();
    else
      serve_transactional<inbox::mysql_db>();
    return keep_backlog([this] { add_batch(); });
  }

  int workflows() {
    serve([this](timed_job job, inbox::steps& steps) {
      return three_steps(std::move(job), steps);
    });
    return keep_backlog([this] { add_batch(); });
  }

  /// One actor sends a request for each job, and another handles the jobs.
  int actors() {
    inbox::configure(config_);
    inbox::add_types<caf::id_block::steady_jobs>(config_);
    auto& system = system_.emplace(config_);
    using worker = inbox::job_handler<timed_job>;
    serve(worker{system.spawn([this]() -> worker::behavior_type {
      return {[this](const timed_job& job, const inbox::job_info&) {
        return handle(job);
      }};
    })});
    const auto queue = inbox::spawn_queue(system, pool_, jobs_);
    const caf::scoped_actor waiter{system};
    return keep_backlog([&] {
      waiter->wait_for(system.spawn([&queue](caf::event_based_actor* self) {
        for (std::size_t count = 0; count < batch_size; ++count)
          inbox::actors::ask(self, queue, caf::infinite, caf::put_atom_v,
                             timed_job{})
            .then([](std::int64_t) {});
      }));
    });
  }

  /// Counts the broker's confirmations, and measures no delay.
  int relay() {
    or_exit(inbox::create_outbox(pool_));
    outbox_.track("bench").relay_to(inbox::make_sink(given_.broker));
    or_exit(service_.use(outbox_).start());
    const std::jthread counter{[this] {
      for (; meter_.is_running(); std::this_thread::sleep_for(10ms))
        for (const auto& sent : service_.snapshot().relays)
          while (meter_.done() < sent.confirmed)
            meter_.on_done(meter::clock::now());
    }};
    const inbox::subscription records{
      .name = "bench",
      .description = or_exit(inbox::standard_outbox()),
      .settings = {}};
    const auto rows = batch_of_rows();
    return keep_backlog([&] { add_rows(records, rows); });
  }

private:
  void serve(auto handler) {
    or_exit(service_.serve(jobs_, std::move(handler), given_.queue).start());
  }

  template <class Db>
  void serve_transactional() {
    serve([this](const timed_job& job, inbox::transaction<Db>&) {
      return handle(job);
    });
  }

  inbox::outcome handle(const timed_job& job) {
    meter_.on_done(meter::clock::time_point{meter::clock::duration{job.sent}});
    return inbox::ack();
  }

  inbox::workflow<> three_steps(timed_job job, inbox::steps& steps) {
    co_await steps.step("one", [] { return 1; });
    co_await steps.step("two", [] { return 2; });
    co_await steps.step("three", [] { return 3; });
    handle(job);
  }

  void add_batch() {
    or_exit(jobs_.enqueue_many(service_, std::vector<timed_job>(batch_size)));
  }

  static std::vector<inbox::new_row> batch_of_rows() {
    return {batch_size, {.payload = nlohmann::json(timed_job{}).dump()}};
  }

  void add_rows(const inbox::subscription& queue,
                const std::vector<inbox::new_row>& rows) {
    or_exit(
      producer_.enqueue(queue, inbox::rows_of(queue, rows, inbox::host_now())));
  }

  void add_one(bench::application& client) const {
    client.commit(
      [this](auto& transaction) { or_exit(jobs_.enqueue(transaction, {})); });
  }

  /// Pauses while the backlog is full. Each call of `add` adds `count` jobs.
  void add_while_running(std::size_t count, const std::function<void()>& add) {
    while (meter_.is_running()) {
      if (added_ >= meter_.done() + given_.backlog) {
        std::this_thread::sleep_for(5ms);
        continue;
      }
      add();
      added_ += count;
    }
  }

  int keep_backlog(const std::function<void()>& add) {
    add_while_running(batch_size, add);
    return finish();
  }

  int finish() {
    or_exit(service_.stop());
    return meter_.finish().report();
  }

  load_options given_;
  inbox::pool pool_ = given_.open_pool();
  inbox::admin producer_{given_.open_pool()};
  inbox::job_queue<timed_job> jobs_{"jobs"};
  meter meter_{given_.measured};
  std::atomic<std::size_t> added_{0};
  caf::actor_system_config config_;
  std::optional<caf::actor_system> system_; ///< outlives the service
  inbox::outbox outbox_{pool_};
  inbox::service service_{pool_};
};

} // namespace

int main(int argc, char** argv) {
  const std::map<std::string, int (steady_run::*)()> loads{
    {"actors", &steady_run::actors},
    {"batches", &steady_run::batches},
    {"enqueue_only", &steady_run::enqueue_only},
    {"ordered", &steady_run::ordered},
    {"relay", &steady_run::relay},
    {"transactional", &steady_run::transactional},
    {"transactions", &steady_run::transactions},
    {"workflows", &steady_run::workflows}};
  load_options given;
  std::string load;
  CLI::App options{"Measures a steady load of jobs, workflows or messages"};
  options.add_option("url", given.url, "a throw-away database")->required();
  options.add_option("load", load)->required()->check(CLI::IsMember(loads));
  options.add_option("--broker", given.broker, "the relay's destination");
  options.add_option("--warm-up", given.measured.warm_up);
  options.add_option("--seconds", given.measured.seconds);
  options.add_option("--server-pid", given.measured.server_pid);
  options.add_option("--backlog", given.backlog, "at which producers pause");
  options.add_option("--keys", given.keys, "of the ordered load")
    ->check(CLI::PositiveNumber);
  options.add_option("--workers", given.queue.workers);
  options.add_option("--prefetch", given.queue.prefetch);
  options.add_option("--max-attempts", given.queue.max_attempts);
  options.add_flag("--delete-when-done", given.queue.delete_when_done);
  options.add_flag("--listen", given.listens, "turns listen_notify on");
  CLI11_PARSE(options, argc, argv);
  or_exit(inbox::migrate(given.open_pool()));
  return std::invoke(loads.at(load), steady_run{given});
}
