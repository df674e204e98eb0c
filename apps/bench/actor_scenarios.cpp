// What a CAF application gets, from an actor's request to the handled job.

#include <caf/event_based_actor.hpp>
#include <caf/io/middleman.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/type_id.hpp>

#include "inbox/actors/actor_handler.hpp"
#include "inbox/actors/queue_actor.hpp"
#include "inbox/actors/spawn_service.hpp"

#include "databases.hpp"
#include "library.hpp"
#include "producer_stage.hpp"

namespace bench {

struct numbered_job {
  std::int64_t number = 0;
  std::string padding = std::string(payload_size, 'x');

  template <class Inspector>
  friend auto inspect(Inspector& f, numbered_job& job) {
    return inbox::inspect_fields(f, "numbered_job", job.number, job.padding);
  }
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(numbered_job, number, padding)
};

} // namespace bench

CAF_BEGIN_TYPE_ID_BLOCK(bench_jobs, caf::first_custom_type_id)
CAF_ADD_TYPE_ID(bench_jobs, (bench::numbered_job))
CAF_ADD_TYPE_ID(bench_jobs, (std::vector<bench::numbered_job>))
CAF_END_TYPE_ID_BLOCK(bench_jobs)

namespace bench {

namespace {

using inbox::expected;
using inbox::actors::ask;
using namespace std::chrono_literals;

struct actor_node {
  static caf::actor_system_config& networked(caf::actor_system_config& config) {
    inbox::configure(config);
    inbox::add_types<caf::id_block::bench_jobs>(config);
    inbox::actors::load<caf::io::middleman>(config);
    return config;
  }

  caf::actor_system_config config;
  caf::actor_system system{networked(config)};
};

/// One measurement.
class actor_run {
public:
  actor_run(const producer_stage& table, stopwatch& watch, tally& rows)
    : pool_{table.pool()},
      jobs_{"jobs", table.table()},
      watch_(watch),
      rows_(rows) {}

  expected<void> enqueue_many() {
    return while_serving([this] { return add_in_hundreds(service_); });
  }

  expected<void> add_row() {
    return while_hosted([this](const inbox::service_actor& target) {
      return request_all<inbox::added_row>(
        host_, [target](auto* self, auto job) {
          return ask(self, target, caf::infinite, request_for(job));
        });
    });
  }

  expected<void> typed_handle() {
    return put_all(host_, inbox::spawn_queue(host_.system, pool_, jobs_));
  }

  expected<void> remote_handle() {
    const auto local = inbox::spawn_queue(host_.system, pool_, jobs_);
    const auto port = host_.system.middleman().publish(local, 0, "127.0.0.1");
    actor_node client;
    const auto remote = client.system.middleman().remote_actor<handle>(
      "127.0.0.1", port ? *port : 0);
    auto done = remote ? put_all(client, *remote)
                       : std::unexpected(inbox::to_failure(remote.error()));
    caf::anon_send_exit(local, caf::exit_reason::user_shutdown);
    return done;
  }

  expected<void> drain_by_function() {
    serve_by_function();
    return fill_and_drain();
  }

  expected<void> drain_by_actor() {
    using clerk = inbox::job_handler<numbered_job>;
    const clerk actor = host_.system.spawn([this]() -> clerk::behavior_type {
      return {[this](const numbered_job& job, const inbox::job_info&) {
        return mark(job);
      }};
    });
    service_.serve(jobs_, actor, {.workers = 4});
    return fill_and_drain();
  }

  expected<void> idle_add_row() {
    return while_hosted([this](const inbox::service_actor& target) {
      return one_by_one(target);
    });
  }

  /// The baseline is an actor that blocks in `service::enqueue`.
  expected<void> idle_blocking() {
    return while_serving([this] {
      return one_by_one(host_.system.spawn<caf::detached>([this] {
        return caf::behavior{[this](const inbox::add_row& request) {
          return inbox::added_row{service_.enqueue(request.queue, request.row)};
        }};
      }));
    });
  }

private:
  using handle = inbox::queue_actor<numbered_job>;

  static numbered_job job_for(std::size_t number) {
    return {.number = static_cast<std::int64_t>(number)};
  }

  static inbox::add_row request_for(const numbered_job& job) {
    return {.queue = "jobs", .row = {.payload = nlohmann::json(job).dump()}};
  }

  inbox::outcome mark(const numbered_job& job) {
    if (const auto sent = sent_at_.load(); sent != inbox::instant{})
      rows_.note(std::chrono::ceil<inbox::duration>(inbox::instant::clock::now()
                                                    - sent));
    rows_.mark(job.number);
    return inbox::ack();
  }

  void serve_by_function() {
    service_.serve(jobs_, [this](const numbered_job& job) { return mark(job); },
                   {.workers = 4});
  }

  expected<void> add_in_hundreds(auto& target) {
    for (std::size_t added = 0; added < rows_.rows();) {
      std::vector<numbered_job> jobs;
      while (jobs.size() < 100 && added < rows_.rows())
        jobs.push_back(job_for(++added));
      if (const auto ids = jobs_.enqueue_many(target, jobs); !ids)
        return std::unexpected(ids.error());
    }
    return {};
  }

  expected<void> fill_and_drain() {
    inbox::admin producer{pool_};
    return add_in_hundreds(producer).and_then(
      [this] { return drain(service_, watch_, rows_); });
  }

  expected<void> timed(const std::function<expected<void>()>& produce) {
    watch_.start();
    auto done = produce();
    if (done && !rows_.wait_for_all(2min))
      done = inbox::refuse(inbox::errc::timed_out, "some jobs did not run");
    watch_.stop();
    return done;
  }

  expected<void> while_serving(const std::function<expected<void>()>& produce) {
    serve_by_function();
    return service_.start()
      .and_then([&] { return timed(produce); })
      .and_then([this] { return service_.stop(); });
  }

  expected<void> while_hosted(
    const std::function<expected<void>(inbox::service_actor)>& produce) {
    serve_by_function();
    return inbox::spawn_service(host_.system, std::move(service_))
      .and_then([&](const inbox::service_actor& target) {
        auto done = timed([&] { return produce(target); });
        inbox::actors::tell_anonymously(target, inbox::drain_service{});
        const caf::scoped_actor waiter{host_.system};
        waiter->wait_for(target);
        return done;
      });
  }

  /// Sends a request for each job, 1,000 at a time, and waits for all replies.
  template <class Reply, class Send>
  expected<void> request_all(actor_node& node, const Send& send) {
    std::size_t sent = 0;
    std::function<void(caf::event_based_actor*)> next = [&](auto* self) {
      if (sent < rows_.rows())
        send(self, job_for(++sent)).then([&next, self](const Reply&) {
          next(self);
        });
    };
    const caf::scoped_actor waiter{node.system};
    waiter->wait_for(node.system.spawn([&next](caf::event_based_actor* self) {
      for (int i = 0; i < 1000; ++i)
        next(self);
    }));
    return {};
  }

  expected<void> put_all(actor_node& node, const handle& target) {
    return while_serving([&] {
      return request_all<std::int64_t>(node, [target](auto* self, auto job) {
        return ask(self, target, caf::infinite, caf::put_atom_v,
                   std::move(job));
      });
    });
  }

  expected<void> one_by_one(const auto& target) {
    const caf::scoped_actor self{host_.system};
    expected<inbox::row_id> id;
    for (std::size_t number = 1; id && number <= rows_.rows(); ++number) {
      sent_at_ = inbox::instant::clock::now();
      ask(self.ptr(), target, caf::infinite, request_for(job_for(number)))
        .receive([&](const inbox::added_row& added) { id = added.id; },
                 [&](const caf::error& why) {
                   id = std::unexpected(inbox::to_failure(why));
                 });
      do // until the service is idle again
        std::this_thread::sleep_for(10ms);
      while (id && rows_.handled() < number);
    }
    return id.transform([](const auto&) {});
  }

  inbox::pool pool_;
  inbox::job_queue<numbered_job> jobs_;
  stopwatch& watch_;
  tally& rows_;
  std::atomic<inbox::instant> sent_at_{}; ///< of the only job in progress
  actor_node host_;
  inbox::service service_{pool_};
};

} // namespace

void add_actor_scenarios(std::vector<scenario>& all,
                         const std::string& database,
                         std::shared_ptr<stage> server,
                         const inbox::pool& pool) {
  const auto table = std::make_shared<producer_stage>(std::move(server), pool,
                                                      database);
  using method = expected<void> (actor_run::*)();
  const auto by = [&](const char* name, method run) {
    return subject{.name = name,
                   .connections = pool.size,
                   .drain = [table, run](stopwatch& watch, tally& rows) {
                     return (actor_run{*table, watch, rows}.*run)();
                   }};
  };
  const auto add = [&](const char* name, method run, const subject& baseline) {
    all.push_back({.name = database + ".caf." + name,
                   .on = table,
                   .subjects = {by("inbox", run), baseline}});
  };
  const auto batches = by("enqueue_many", &actor_run::enqueue_many);
  add("add_row", &actor_run::add_row, batches);
  add("handle", &actor_run::typed_handle, batches);
  if (database != "postgres")
    return;
  add("remote", &actor_run::remote_handle,
      by("local", &actor_run::typed_handle));
  add("drain", &actor_run::drain_by_actor,
      by("function", &actor_run::drain_by_function));
  add("idle", &actor_run::idle_add_row,
      by("blocking", &actor_run::idle_blocking));
  all.back().most_rows = 200;
}

} // namespace bench
