#include "inbox/actors/service/batch_writer.hpp"

#include <map>

#include "inbox/actors/service/shared_write.hpp"
#include "inbox/actors/service/write_backlog.hpp"
#include "inbox/statements/insertion.hpp"

namespace inbox::actors {

namespace {

failure writer_closed() {
  return {errc::closed, "nothing was written, because the writer has stopped"};
}

void fail_request(const write_request& request, failure why) {
  if (!request.signal)
    why = of_insert(std::move(why), request.queue->description);
  request.done(
    tl::make_unexpected(std::move(why).in_subscription(request.queue->name)));
}

} // namespace

/// Callers and connections reach the backlog under a mutex, so that the actor
/// gets a message for each transaction, and not for each request.
class batch_writer::core : public std::enable_shared_from_this<core> {
public:
  using writer_actor = interface<caf::result<void>(tick)>;
  class actor_state;

  core(std::shared_ptr<const job_writer> jobs, write_budget budget)
    : jobs_{std::move(jobs)},
      budget_{budget},
      backlog_{jobs_->statement_timeout()} {}

  void add(write_request request) {
    std::unique_lock lock{mutex_};
    auto accepted = is_closed_ ? tl::make_unexpected(writer_closed())
                               : budget_.acquire(request.bytes);
    if (!accepted) {
      lock.unlock();
      return fail_request(request, std::move(accepted.error()));
    }
    backlog_.add(std::move(request));
    if (backlog_.has_new_work())
      wake(std::move(lock));
  }

  void close() {
    std::unique_lock lock{mutex_};
    is_closed_ = true;
    const auto waiting = backlog_.take_all();
    lock.unlock();
    for (const auto& request : waiting)
      fail_request(request, writer_closed());
  }

  guarded_handle<writer_actor> actor;

private:
  /// Reports its end also if the pool drops it.
  struct transaction {
    ~transaction() {
      if (!batch.requests.empty())
        finish(write_failure{.cause = writer_closed()});
    }
    void finish(const std::optional<write_failure>& error) {
      writer->finish(std::exchange(batch, {}), error);
    }

    std::shared_ptr<core> writer;
    write_backlog::batch batch;
    std::optional<failure> lost;       ///< why the first try failed
    std::atomic<bool> is_taken{false}; ///< by a connection, or by its deadline
  };

  void wake(std::unique_lock<std::mutex> lock) {
    const bool was_woken = std::exchange(is_woken_, true);
    lock.unlock();
    if (!was_woken)
      actor.send(tick{});
  }

  /// @returns when to call it again.
  instant start_transactions() {
    std::unique_lock lock{mutex_};
    while (auto batch = backlog_.next(instant::clock::now())) {
      lock.unlock();
      submit(std::move(*batch));
      lock.lock();
    }
    is_woken_ = false;
    const auto due = backlog_.next_due().value_or(instant::max());
    lock.unlock();
    return std::min(due, fail_overdue());
  }

  /// Fails the transactions that got no connection in time.
  /// @returns the next deadline.
  instant fail_overdue() {
    std::unique_lock lock{mutex_};
    while (!submitted_.empty()) {
      const auto [deadline, weak] = *submitted_.begin();
      if (!weak.expired() && deadline > instant::clock::now())
        return deadline;
      submitted_.erase(submitted_.begin());
      lock.unlock();
      if (const auto late = weak.lock(); late && !late->is_taken.exchange(true))
        late->finish(write_failure{
          .cause = late->lost.value_or(
            no_connection_within(jobs_->statement_timeout()).value())});
      lock.lock();
    }
    return instant::max();
  }

  /// A write that lost its connection had no effect. It is repeated once, as a
  /// loan that waits briefly for the pool to reconnect.
  void submit(write_backlog::batch batch,
              const std::optional<failure>& lost = {}) {
    const auto& pool = jobs_->pool_of(*batch.requests.front().queue);
    auto running = std::make_shared<transaction>();
    running->writer = shared_from_this();
    running->batch = std::move(batch);
    running->lost = lost;
    const duration wait = lost ? 2s : jobs_->statement_timeout();
    std::unique_lock lock{mutex_};
    submitted_.emplace(instant::clock::now() + wait, running);
    wake(std::move(lock));
    pool.submit({.job = std::bind_front(&core::run, this, running),
                 .purpose = lost ? loan_purpose::settle : loan_purpose::other});
  }

  void run(const std::shared_ptr<transaction>& running, connection* database,
           const failure* why) {
    if (running->is_taken.exchange(true))
      return;
    const auto error = database ? write(*database, running->batch)
                                : write_failure{.cause = *why};
    if (error && error->cause.code() == errc::connection_lost && !running->lost)
      submit(std::exchange(running->batch, {}), error->cause);
    else
      running->finish(error);
  }

  std::optional<write_failure> write(connection& database,
                                     write_backlog::batch& batch) const {
    try {
      return batch.mode == write_backlog::kind::waiting
               ? write_alone(database, *jobs_, batch.requests.front())
               : write_together(database, *jobs_, batch.requests);
    } catch (...) {
      database.interrupt();
      return write_failure{.cause = inbox::detail::exception_failure(
                             errc::outcome_unknown, "the write threw: ")};
    }
  }

  void finish(write_backlog::batch batch,
              const std::optional<write_failure>& error) {
    const std::lock_guard in_order{callback_mutex_};
    for (auto& request : conclude(std::move(batch), error))
      if (error)
        fail_request(request, error->cause);
      else
        request.done(std::move(request.ids));
    if (is_closed_) // a failure may have put requests back
      close();
  }

  write_requests conclude(write_backlog::batch batch,
                          const std::optional<write_failure>& error) {
    std::unique_lock lock{mutex_};
    auto ended = backlog_.finish(std::move(batch), error,
                                 instant::clock::now());
    for (const auto& request : ended)
      budget_.release(request.bytes);
    if (backlog_.has_new_work() || backlog_.next_due())
      wake(std::move(lock));
    return ended;
  }

  std::shared_ptr<const job_writer> jobs_;
  std::mutex callback_mutex_; ///< keeps results in the order of their commits
  std::mutex mutex_;          ///< guards the members below
  write_budget budget_;
  write_backlog backlog_;
  std::multimap<instant, std::weak_ptr<transaction>> submitted_;
  bool is_woken_ = false;
  std::atomic<bool> is_closed_{false};
};

class batch_writer::core::actor_state {
public:
  using interface_type = writer_actor;
  static inline const char* name = "inbox.writer";

  explicit actor_state(writer_actor::pointer self) : self_{self} {}
  ~actor_state() {
    if (writer_)
      writer_->close();
  }

  writer_actor::behavior_type start(std::shared_ptr<core> writer) {
    writer_ = std::move(writer);
    return {[this](tick woken) {
      if (woken.timer == last_timer_)
        timer_due_ = instant::max();
      const auto due = writer_->start_transactions();
      if (due >= timer_due_)
        return;
      timer_due_ = due;
      tell_after(self_, writer_actor{self_},
                 std::max<instant::duration>(due - instant::clock::now(), 1ms),
                 tick{++last_timer_});
    }};
  }

private:
  writer_actor::pointer self_;
  std::shared_ptr<core> writer_;
  std::uint64_t last_timer_ = 0;
  instant timer_due_ = instant::max();
};

batch_writer::batch_writer(caf::actor_system& system,
                           std::shared_ptr<const job_writer> jobs,
                           const failure_sink& on_death, write_budget budget)
  : jobs_{std::move(jobs)} {
  for (const auto& pool : jobs_->pools()) {
    const auto writer = std::make_shared<core>(jobs_, budget);
    writer->actor.reset(spawn_state<core::actor_state>(system, writer));
    monitor_actor(writer->actor.get(), "writer", on_death);
    cores_.emplace(pool.get(), writer);
  }
}

void batch_writer::submit(write_request request) const {
  const auto writer = cores_.size() == 1
                        ? cores_.begin()
                        : cores_.find(&jobs_->pool_of(*request.queue));
  writer->second->add(std::move(request));
}

void batch_writer::add(shared_queue queue, std::vector<new_row> rows,
                       ids_callback done) const {
  if (rows.empty())
    return done(std::vector<row_id>{});
  std::size_t bytes = 0;
  for (const auto& row : rows)
    bytes += content_bytes(row);
  submit({.queue = std::move(queue),
          .rows = std::move(rows),
          .done = std::move(done),
          .bytes = bytes});
}

void batch_writer::signal(shared_queue queue, job_signal signal,
                          signal_callback done) const {
  const auto write = std::make_shared<signal_write>(
    signal_write{.signal = std::move(signal)});
  auto report = [write, done = std::move(done)](const auto& written) {
    done(written.and_then([&write](const auto&) { return write->result; }));
  };
  submit({.queue = std::move(queue),
          .signal = write,
          .done = std::move(report),
          .bytes = content_bytes(write->signal)});
}

void batch_writer::close() const {
  for (const auto& [pool, writer] : cores_) {
    writer->close();
    stop_actor(writer->actor.get());
    writer->actor.reset();
  }
}

} // namespace inbox::actors
