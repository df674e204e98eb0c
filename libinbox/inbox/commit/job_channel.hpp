#pragma once

#include <functional>
#include <mutex>
#include <unordered_map>

#include "inbox/commit/job_writes.hpp"
#include "inbox/commit/message_routes.hpp"
#include "inbox/delivery/delivery.hpp"

namespace inbox {

/// Receives the outcome of a fenced write. It runs on a thread of the engine,
/// and must neither block nor throw.
using write_callback = std::function<void(expected<void>)>;

/// Writes of a running job that commit only while it holds its lease.
struct fenced_write {
  delivery_number delivery = 0; ///< the job's
  job_writes writes{};          ///< commit together
  write_callback done{};        ///< may be empty
};

/// The error of a write whose job no longer holds its lease.
failure lease_lost_error();

/// Carries writes from a queue's handlers to its leaseholder. Any thread.
class job_channel {
public:
  /// Gives the queue a channel, before its statements are built.
  static void install(subscription& queue);

  /// Commits the writes if the job still holds its lease. `done` is called
  /// once: when they are durable, with `errc::interrupted` if the lease is lost
  /// or the queue has stopped, and otherwise with the database's error. After
  /// `errc::outcome_unknown` they may or may not be written.
  void submit(const delivery& job, job_writes writes, write_callback done);

  /// Commits the write with the job's settlement, whichever that will be. Call
  /// it before the handler returns. It replaces a write of the same type, which
  /// an earlier call of the handler has attached.
  void attach(const delivery& job, shared_write write);

  /// Notes a call of the job's handler.
  /// @returns whether a layer has called it before for this delivery.
  bool note_call(const delivery& job);

  /// Keeps the job's latest progress until the leaseholder takes it.
  void report(const delivery& job, job_progress progress);

  /// Wakes the queues of this process that read these rows.
  void wake(const added_rows& rows) const;

  /// Sets what `wake` calls, before the queue starts.
  void wake_by(std::function<void(const added_rows&)> waker);

  /// Takes committed replies, on a thread of the engine. It must not block.
  using reply_callback = std::function<void(std::vector<store::stored_reply>)>;
  /// Sets what `pass_replies` calls, before the queue starts.
  void on_replies(reply_callback callback);
  void pass_replies(std::vector<store::stored_reply> replies) const;

  /// Sets where follow-ups go, before the queue starts.
  void route_by(std::shared_ptr<const message_routes> routes);

  /// Null over a broker, which has no transactions, and once the queue has
  /// stopped.
  static std::shared_ptr<const message_routes>
  routes_of(const subscription& queue);

  /// Starts to accept writes. Only the lease form has a leaseholder that calls
  /// this, and only for handlers that do not run in the job's transaction.
  /// @param notify called when there is something new to take.
  void open(std::function<void()> notify);

  /// Fails the writes that wait, and all later ones.
  void close();

  /// Takes the submitted writes.
  std::vector<fenced_write> take_writes();

  /// Whether `take_progress` would return anything.
  bool has_progress() const;

  /// Takes the reports that are not written yet.
  std::vector<fenced_write> take_progress();

  /// Adds the attached writes and the last report, and forgets the jobs.
  void complete(std::span<settlement> ends);

  /// Forgets a report that came after the job's settlement.
  void forget(delivery_number job);

private:
  struct job_entry {
    std::vector<shared_write> attached{};
    std::optional<job_progress> progress{};
    bool is_written = true;
    bool was_called = false;
  };

  mutable std::mutex mutex_;
  std::shared_ptr<const message_routes> routes_;
  std::function<void()> notify_; ///< empty while closed
  std::function<void(const added_rows&)> waker_;
  reply_callback on_replies_;
  std::vector<fenced_write> writes_;
  std::unordered_map<delivery_number, job_entry> jobs_;
  bool has_progress_ = false;
};

} // namespace inbox
