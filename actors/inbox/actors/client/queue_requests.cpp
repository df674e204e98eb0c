#include "inbox/actors/client/client_actor.hpp"
#include "inbox/actors/queue_actor.hpp"
#include "inbox/actors/spawn_service.hpp"

namespace inbox::detail {

namespace {

using actors::client_actor;

enqueued_job to_enqueued(const row_id& job) {
  return {.id = job.view().as_integer().value_or(0), .became = job.became};
}

/// An error such as `errc::connect` would suggest that the job was not added.
failure wait_error(std::int64_t id, const failure& why) {
  if (!why.is_retryable() || why.code() == errc::timed_out)
    return why;
  return {errc::timed_out, "the result of job " + std::to_string(id)
                             + " could not be read in time: " + why.message()};
}

class queue_core final : public queue_requests {
public:
  using request = client_actor::request;
  using decoder = decltype(queue_types::decode);

  queue_core(client_actor& actor, client_actor::shared_queue queue,
             const queue_actor_settings& settings, decoder decode)
    : actor_{actor},
      queue_{std::move(queue)},
      settings_{settings},
      decode_{decode} {}

  caf::response_promise put(job_rows rows, reply_kind kind) override {
    return actor_.accept([&](request pending) {
      write(std::move(rows), [this, pending, kind](const auto& ids) {
        actor_.reply(pending,
                     ids.transform(std::bind_front(enqueue_reply, kind)));
      });
    });
  }

  caf::response_promise get(std::int64_t id, caf::timespan timeout) override {
    return accept_wait(
      [&](request pending) { wait(pending, id, limited(timeout)); });
  }

  caf::response_promise put_and_get(job_rows rows,
                                    caf::timespan timeout) override {
    return accept_wait([&](request pending) {
      const auto on_written = [this, pending, limit = limited(timeout),
                               since = instant::clock::now()](const auto& ids) {
        if (!ids)
          return end_wait(pending, std::unexpected(ids.error()));
        // What a write usually takes is left out, so that the error names the
        // caller's timeout.
        const auto passed = std::chrono::floor<std::chrono::seconds>(
          instant::clock::now() - since);
        wait(pending, to_enqueued(ids->front()).id, limit - passed);
      };
      write(std::move(rows), on_written, limited(timeout));
    });
  }

  caf::response_promise signal(job_signal sent) override {
    return actor_.accept([&](request pending) {
      const auto done = [this, pending](expected<signal_result> result) {
        actor_.reply(pending,
                     caf::make_message(signal_reply{std::move(result)}));
      };
      actor_.send(pending, queue_, std::move(sent), done,
                  settings_.max_timeout);
    });
  }

private:
  [[nodiscard]] duration limited(caf::timespan timeout) const {
    return std::min(std::chrono::duration_cast<duration>(timeout),
                    settings_.max_timeout);
  }

  void write(job_rows rows, actors::batch_writer::ids_callback done,
             std::optional<duration> timeout = {}) {
    if (!rows)
      return done(std::unexpected(std::move(rows).error()));
    actor_.write(queue_, std::move(*rows), std::move(done), timeout);
  }

  caf::response_promise accept_wait(const std::function<void(request)>& start) {
    return actor_.accept([&](request pending) {
      if (++waits_ <= settings_.max_waits)
        return start(pending);
      end_wait(pending, refuse(errc::overloaded,
                               std::to_string(settings_.max_waits)
                                 + " requests wait for results already; try "
                                   "again later, or raise max_waits"));
    });
  }

  void wait(request pending, std::int64_t id, duration limit) {
    const auto done = [this, pending, id](const expected<job_result>& job) {
      end_wait(pending, job ? decode_(*job)
                            : std::unexpected(wait_error(id, job.error())));
    };
    // With a timeout of zero, the watcher would return an unfinished job.
    actor_.wait(
      pending, queue_,
      {.id = id, .timeout = std::max<duration>(limit, 1us), .done = done});
  }

  void end_wait(request pending, expected<caf::message> response) {
    --waits_;
    actor_.reply(pending, std::move(response));
  }

  client_actor& actor_;
  client_actor::shared_queue queue_;
  queue_actor_settings settings_;
  decoder decode_;
  std::size_t waits_ = 0; ///< includes those whose job is still being written
};

} // namespace

caf::message enqueue_reply(queue_requests::reply_kind kind,
                           const std::vector<row_id>& ids) {
  if (kind == queue_requests::reply_kind::id)
    return caf::make_message(to_enqueued(ids.front()).id);
  if (kind == queue_requests::reply_kind::job)
    return caf::make_message(to_enqueued(ids.front()));
  std::vector<enqueued_job> jobs;
  std::ranges::transform(ids, std::back_inserter(jobs), to_enqueued);
  return caf::make_message(std::move(jobs));
}

caf::actor spawn_queue_actor(caf::actor_system& host, const pool& database,
                             expected<subscription> queue,
                             const queue_actor_settings& settings,
                             const queue_types& types) {
  auto [actor, shared] = client_actor::for_queue(database, std::move(queue));
  return actor->spawn(
    host, types.handlers(std::make_shared<queue_core>(*actor, std::move(shared),
                                                      settings, types.decode)));
}

} // namespace inbox::detail
