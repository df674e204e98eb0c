#include "inbox/actors/writer/batch_writer.hpp"

#include "inbox/actors/writer/shared_write.hpp"
#include "inbox/store/lock_waits.hpp"

namespace inbox::actors {

namespace {

instant write_deadline(std::optional<duration> timeout) {
  return timeout ? instant::clock::now()
                     + std::clamp<duration>(*timeout, 2s, max_delay)
                 : instant::max();
}

} // namespace

batch_writer::batch_writer(std::shared_ptr<const job_writer> jobs)
  : jobs_{std::move(jobs)} {}

batch_writer::batch_writer(caf::actor_system& system,
                           std::shared_ptr<const job_writer> jobs,
                           const failure_sink& on_death, write_budget budget)
  : batch_writer{std::move(jobs)} {
  open(system, on_death, budget);
}

batch_writer::~batch_writer() {
  close();
}

void batch_writer::open(caf::actor_system& system, const failure_sink& on_death,
                        write_budget budget) {
  for (const auto& pool : jobs_->pools()) {
    const auto handle = std::make_shared<writer_handle>();
    spawn_writer(system, handle, jobs_, budget);
    monitor_actor(handle->get(), "writer", on_death);
    handles_.emplace(pool.get(), handle);
  }
  is_open_ = true;
}

void batch_writer::submit(write_request request) const {
  const auto order = submit_write::of(std::move(request));
  if (!is_open_)
    return;
  const auto writer = handles_.size() == 1
                        ? handles_.begin()
                        : handles_.find(&jobs_->pool_of(*order.request->queue));
  writer->second->send(order);
}

void batch_writer::add(shared_queue queue, std::vector<new_row> rows,
                       ids_callback done,
                       std::optional<duration> timeout) const {
  if (rows.empty())
    return done(std::vector<row_id>{});
  std::size_t bytes = 0;
  for (const auto& row : rows)
    bytes += content_bytes(row);
  submit({.queue = std::move(queue),
          .rows = std::move(rows),
          .done = std::move(done),
          .bytes = bytes,
          .deadline = write_deadline(timeout)});
}

void batch_writer::signal(shared_queue queue, job_signal signal,
                          signal_callback done,
                          std::optional<duration> timeout) const {
  const auto write = std::make_shared<signal_write>(
    signal_write{.signal = std::move(signal)});
  auto report = [write, done = std::move(done)](const auto& written) {
    done(written.and_then([&write](const auto&) { return write->result; }));
  };
  submit({.queue = std::move(queue),
          .signal = write,
          .done = std::move(report),
          .bytes = content_bytes(write->signal),
          .deadline = write_deadline(timeout)});
}

expected<std::vector<row_id>>
batch_writer::add_and_wait(const subscription& queue, const table& target,
                           const new_rows& rows) const {
  if (rows.count == 0)
    return std::vector<row_id>{};
  const auto naming = [&](failure why) {
    return failure{std::move(why)
                     .in_subscription(queue.name)
                     .on_table(target.name().qualified())};
  };
  return jobs_->may_write()
    .transform_error(naming)
    .and_then([&] { return jobs_->prepare(target, rows, jobs_->now()); })
    .and_then([&](prepared_rows prepared) {
      return write_and_wait(queue, {.queue = nullptr,
                                    .prepared = std::make_shared<prepared_rows>(
                                      std::move(prepared))})
        .transform_error(
          [&](failure why) { return naming(std::move(why).at("insert")); });
    });
}

expected<signal_result>
batch_writer::signal_and_wait(const subscription& queue,
                              const job_signal& signal,
                              std::optional<duration> timeout) const {
  const auto write = std::make_shared<signal_write>(
    signal_write{.signal = signal});
  return jobs_->may_write()
    .and_then([&] {
      return write_and_wait(queue, {.queue = nullptr,
                                    .signal = write,
                                    .deadline = write_deadline(timeout)});
    })
    .and_then([&write](const auto&) { return write->result; });
}

/// The first try bypasses the actor, so that threads write side by side. Only a
/// request that meets a lock waits there, where it holds no connection.
expected<std::vector<row_id>>
batch_writer::write_and_wait(const subscription& queue,
                             write_request request) const {
  request.queue = {shared_queue{}, &queue};
  const auto first_try = [&](connection& database) -> expected<void> {
    const auto error = write_alone(database, *jobs_, request,
                                   store::brief_lock_wait);
    return error ? std::unexpected(error->cause) : expected<void>{};
  };
  const auto time_left = std::chrono::ceil<duration>(
    std::min<instant::duration>(request.deadline - instant::clock::now(), 30s));
  auto done = jobs_->pool_of(queue).run(first_try, time_left);
  // SQLite has waited for its one lock as long as it may.
  if (done || done.error().code() != errc::busy || jobs_->has_one_writer())
    return done.transform([&request] { return std::move(request.ids); });
  const auto result
    = std::make_shared<std::promise<expected<std::vector<row_id>>>>();
  // A copy, because a write on an abandoned connection outlives the call.
  request.queue = std::make_shared<const subscription>(queue);
  request.is_blocking = true;
  request.done = [result](auto ids) { result->set_value(std::move(ids)); };
  auto answered = result->get_future();
  submit(std::move(request));
  return answered.get();
}

void batch_writer::close() const {
  if (!is_open_)
    return;
  for (const auto& [pool, handle] : handles_) {
    const auto writer = handle->get();
    if (!writer)
      continue;
    handle->reset();
    pending_reply<void> closed;
    tell_anonymously(writer, close_writer{closed.make_reply()});
    (void)closed.wait(5s); // A writer that has died has no requests left.
  }
}

} // namespace inbox::actors
