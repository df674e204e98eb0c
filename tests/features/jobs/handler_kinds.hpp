#pragma once

// Serves one function through each kind of handler. Programs pass their jobs to
// an HTTP endpoint in this process, which calls the function.

#include <list>

#include <caf/actor_system_config.hpp>
#include <caf/event_based_actor.hpp>
#include <httplib.h>

#include "commands/served_queues.hpp"
#include "inbox/actors/actor_handler.hpp"
#include "inbox/actors/caf.hpp"
#include "inbox/actors/message.hpp"
#include "inbox/actors/node_port.hpp"
#include "inbox/actors/worker_node.hpp"
#include "inbox/mysql/transaction.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/sqlite/transaction.hpp"
#include "inbox/test/workflow_checks.hpp"

namespace inbox::test::handler_kinds {

using workflow_checks::shop;
using workflow_checks::text;

enum class kind : std::uint8_t {
  function,
  batch,
  transactional,
  asynchronous,
  actor,
  typed_actor,
  node,
  node_actor,
  program,
  long_running,
  http,
  workflow,
  step,
  transactional_step,
};

inline constexpr std::array kind_names{
  "function",      "batch",
  "transactional", "asynchronous",
  "actor",         "supervised typed actor",
  "node",          "actor on a node",
  "program",       "long-running program",
  "HTTP",          "workflow",
  "step",          "transactional step"};

/// What the function gets of a job.
struct job_call {
  text payload;
  /// Set where the handler has to pass a trace on by itself.
  header_map headers{};
  std::stop_token stopping{};
  lent_client* transaction = nullptr;
};

using call_body = std::function<handled(const job_call&)>;

/// Runs each call on a thread of its own.
class threaded_calls final : public async_handler {
public:
  explicit threaded_calls(call_body body) : body_{std::move(body)} {}

  void run(const text& id, job_call job, std::function<void(handled)> done) {
    const std::lock_guard lock{mutex_};
    stops_[id] = threads_
                   .emplace_back(
                     [this, job, done](std::stop_token stop) mutable {
                       job.stopping = std::move(stop);
                       done(body_(job));
                     })
                   .get_stop_source();
  }

  void request_stop(const text& id) {
    const std::lock_guard lock{mutex_};
    stops_[id].request_stop();
  }

  void start(std::vector<shared_delivery> jobs, async_reply reply) override {
    for (const auto& job : jobs)
      run(id_text(job->id()),
          {.payload = text{job->payload()}, .headers = *job->headers()},
          [reply, number = job->number()](handled answer) {
            (*reply)({{.job = number, .answer = std::move(answer)}});
          });
  }

  void stop(const shared_delivery& job, stop_reason) override {
    request_stop(id_text(job->id()));
  }

private:
  call_body body_;
  std::mutex mutex_;
  std::map<text, std::stop_source> stops_;
  std::list<std::jthread> threads_;
};

/// Gives the shop's service a handler of one kind, and owns what that needs.
class served_kind {
public:
  served_kind(shop& at, kind which, subscription_settings settings,
              call_body body)
    : at_{at}, which_{which}, body_{std::move(body)} {
    at.queue.settings
      = unbox(at.jobs.to_subscription(std::move(settings))).settings;
    const auto product = at.database()->speaks().name();
    if (product == "postgres")
      serve<postgres_db>();
    else if (product == "mysql")
      serve<mysql_db>();
    else
      serve<sqlite_db>();
    unbox(at.server->start());
  }

  ~served_kind() {
    at_.server.reset();
    ended_.request_stop();
    node_.reset();
    endpoint_.stop();
    if (actor_)
      caf::anon_send_exit(actor_, caf::exit_reason::user_shutdown);
  }

private:
  template <class Handler>
  void use(Handler with) {
    at_.server->serve(expected<subscription>{at_.queue}, std::move(with));
  }

  handled call_with(const context& job,
                    lent_client* transaction = nullptr) const {
    return body_({.payload = text{job.job().payload()},
                  .stopping = job.stopping(),
                  .transaction = transaction});
  }

  static outcome outcome_or_throw(const handled& answer) {
    if (!answer)
      throw std::runtime_error{answer.error().message()};
    return *answer;
  }

  /// As a step reports its end: by a value, or by an exception.
  text call_in_step(const context& job,
                    lent_client* transaction = nullptr) const {
    const auto answer = outcome_or_throw(call_with(job, transaction));
    return answer.what() == outcome::kind::drop ? "drop"
                                                : text{answer.result()};
  }

  handler function(handler_needs needs = {}) const {
    return {[this](const delivery&, context& job) {
              return call_with(job, job.client());
            },
            needs};
  }

  template <class Db>
  void serve() {
    switch (which_) {
      case kind::function: return use(function());
      case kind::transactional:
        return use(function({.writes_in = at_.database()->speaks().name()}));
      case kind::batch:
        return use(batch_handler{.call = [this](auto jobs, const auto& signal) {
          std::vector<handled> answers;
          for (const auto& job : jobs)
            answers.push_back(call_with({*job, signal}));
          return answers;
        }});
      case kind::asynchronous: return use(async_workers(threads_));
      case kind::actor: return use(stoppable(actor_ = spawn_actor(host())));
      case kind::typed_actor: return use(typed_actors());
      case kind::node: return use(start_node(function()));
      case kind::node_actor: return use(start_node(typed_actors()));
      case kind::program:
      case kind::long_running:
      case kind::http: return serve_as_inboxctl();
      default: break;
    }
    const auto flow = [this](text, steps& s) -> workflow<outcome> {
      const auto plain = [&] { return call_in_step(s.job()); };
      const auto lent = [&](transaction<Db>& in) {
        return call_in_step(s.job(), &in.lent());
      };
      if (which_ == kind::workflow)
        co_return outcome_or_throw(call_with(s.job()));
      text result;
      if (which_ == kind::step)
        result = co_await s.step("work", plain);
      else
        result = co_await s.step("work", lent);
      co_return result == "drop" ? drop("no use") : ack_with(result);
    };
    at_.server->serve(at_.jobs, flow, at_.queue.settings);
  }

  caf::actor_system& host() {
    configure(config_);
    return system_.emplace(config_);
  }

  actor_handler typed_actors() {
    return supervised([this, &system = host()] {
      return caf::actor_cast<stoppable_job_handler<text>>(spawn_actor(system));
    });
  }

  /// A thread sends the job's id when its answer is ready.
  caf::actor spawn_actor(caf::actor_system& system) {
    using promises = std::map<
      text, std::pair<caf::response_promise, std::shared_ptr<handled>>>;
    const auto behavior =
      [this](caf::event_based_actor* self) -> caf::behavior {
      const auto open = std::make_shared<promises>();
      const auto run = [this, self, open](const text& payload,
                                          const job_info& job) {
        const auto answer = std::make_shared<handled>();
        (*open)[job.id] = {self->make_response_promise(), answer};
        threads_->run(
          job.id, {.payload = payload, .headers = job.headers},
          [answer, id = job.id, to = caf::actor{self}](handled done) {
            *answer = std::move(done);
            actors::tell_anonymously(to, id);
          });
        return (*open)[job.id].first;
      };
      return {
        run,
        [self, run](const message& job) {
          return run(job.payload, job_info::of(job, self->current_sender()));
        },
        [this](const stop_request& order) { threads_->request_stop(order.id); },
        [open](const text& id) {
          auto& [promise, answer] = open->at(id);
          if (*answer)
            promise.deliver(**answer);
          else
            promise.deliver(caf::make_error(caf::sec::runtime_error));
        }};
    };
    return system.spawn(behavior);
  }

  template <class Handler>
  node_port start_node(Handler target) {
    auto port = unbox(node_port::open({.log = silent}));
    node_.emplace(worker_node_settings{
      .services = {"127.0.0.1:" + std::to_string(port.port())},
      .slots = at_.queue.settings.workers,
      .log = silent});
    unbox(node_->serve("jobs", std::move(target)).start());
    return port_.emplace(port);
  }

  text start_endpoint() {
    endpoint_.Post(
      "/", [this](const httplib::Request& job, httplib::Response& to) {
        header_map headers;
        if (job.has_header("traceparent"))
          headers["traceparent"] = job.get_header_value("traceparent");
        const auto answer = body_({.payload = job.body,
                                   .headers = headers,
                                   .stopping = ended_.get_token()});
        to.status = !answer                                 ? 500
                    : answer->what() == outcome::kind::drop ? 422
                                                            : 200;
        to.body = answer ? answer->reason() : answer.error().message();
      });
    endpoint_.set_keep_alive_max_count(1);
    const auto port = endpoint_.bind_to_any_port("127.0.0.1");
    listener_ = std::jthread{[this] { endpoint_.listen_after_bind(); }};
    CAF_REQUIRE(eventually([this] { return endpoint_.is_running(); }));
    return std::to_string(port);
  }

  void serve_as_inboxctl() {
    const auto port = start_endpoint();
    inboxctl::served_queue served{
      .queue = at_.queue,
      .handles = {.file = INBOX_CALL_PATH_WORKER, .words = {"worker", port}},
      .long_running = which_ == kind::long_running};
    if (served.long_running)
      served.handles.words.emplace_back("--long-running");
    if (which_ == kind::http)
      served.endpoint.url = "http://127.0.0.1:" + port + "/";
    auto made = unbox(inboxctl::make_handler(
      served,
      {.spawns = std::make_shared<inboxctl::spawner>(
         INBOXCTL_FOLDER "/inboxctl-launch",
         unbox(inboxctl::guard::start(INBOXCTL_FOLDER "/inboxctl-guard"))),
       .log = silent,
       .stopping = {}}));
    if (served.long_running)
      use(async_workers(std::get<inboxctl::shared_async_handler>(made)));
    else
      use(std::get<handler>(made));
  }

  static void silent(const log_entry&) {}

  shop& at_;
  kind which_;
  call_body body_;
  std::stop_source ended_;
  caf::actor_system_config config_;
  std::optional<caf::actor_system> system_;
  caf::actor actor_;
  std::shared_ptr<threaded_calls> threads_ = std::make_shared<threaded_calls>(
    body_);
  std::optional<node_port> port_;
  std::optional<worker_node> node_;
  httplib::Server endpoint_;
  std::jthread listener_;
};

/// A kind to which a guarantee cannot apply, and why.
using exemptions = std::map<kind, const char*>;

/// Runs one row of the table.
inline void for_each_kind(std::initializer_list<cell> databases,
                          const std::function<void(shop&, kind, cell)>& test,
                          const exemptions& exempt = {}) {
  for (const auto where : databases)
    for (std::size_t at = 0; at < kind_names.size() && has_server(where);
         ++at) {
      const auto why = exempt.find(static_cast<kind>(at));
      CAF_MESSAGE(to_string(where) << ", " << kind_names[at]
                                   << (why == exempt.end() ? "" : why->second));
      if (why != exempt.end())
        continue;
      shop place{where};
      test(place, static_cast<kind>(at), where);
    }
}

/// Replaces the shop's service with one that notices cancellations quickly.
inline service& renew(shop& at, tracer trace = {},
                      std::uint32_t connections = 8) {
  auto source = at.make_pool();
  source.size = connections;
  return at.server.emplace(std::move(source),
                           service_settings{.log = [](const log_entry&) {},
                                            .control_interval = 20ms,
                                            .trace = std::move(trace)});
}

} // namespace inbox::test::handler_kinds
