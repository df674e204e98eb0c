#pragma once

#include "inbox/actors/outbox/outbox_actor.hpp"
#include "inbox/actors/outbox/tracked_names.hpp"
#include "inbox/actors/service/router.hpp"
#include "inbox/actors/sessions/connection_pool.hpp"
#include "inbox/actors/workers/task_thread.hpp"
#include "inbox/actors/writer/batch_writer.hpp"

namespace inbox::actors {

/// Runs an outbox actor with its pool and its sender thread, and lets other
/// threads use it. Thread-safe. It may outlive the actor system once it is
/// closed, and then refuses with `errc::closed`.
class outbox_client : public std::enable_shared_from_this<outbox_client> {
public:
  using link = guarded_handle<outbox_actor>;

  struct settings {
    outbox_settings outbox; ///< its log sink must not block
    shared_database database;
    std::shared_ptr<const tracked_names> names;
    failure_sink on_rejection; ///< of a resent record, under `unsent::fail`
    failure_sink on_death;
    /// Wakes the relay for staged records. Null outside a service.
    std::shared_ptr<const added_signal> added{};
  };

  outbox_client(caf::actor_system& system, settings options);
  ~outbox_client() { close(); }
  outbox_client(const outbox_client&) = delete;
  outbox_client& operator=(const outbox_client&) = delete;

  /// Records a message and sends it on this thread. After a transient error it
  /// succeeds, and the actor sends the message later. A rejected message is
  /// returned to the caller, and its record discarded.
  expected<void> publish(const shared_records& table, const outgoing& message,
                         const publisher& destination) const;

  /// The steps of `publish`, for a caller that does not block.
  /// @pre the client belongs to a service.
  staged_message stage(const shared_records& table, const outgoing& message,
                       const std::shared_ptr<const message_path>& next) const;

  /// Whether the message of a job has been processed. Unless it has, the
  /// delivery holds the record until `release_record` or a mark.
  expected<records::state> check(const shared_records& table, const value& id,
                                 const delivery& job,
                                 std::uint64_t ticket) const;

  /// Sends the unprocessed records on this thread, by name and then by id.
  /// @param keeps_trying leaves to the actor what a transient error kept back,
  ///        and has it send once more those that are too young now.
  ///        `destination` must then stay valid.
  /// @returns how many were sent.
  expected<std::uint64_t> republish(const publisher& destination,
                                    bool keeps_trying) const;

  expected<std::uint64_t> prune(time_point before) const;

  /// For messages that need no reply.
  std::shared_ptr<const link> actor() const { return actor_; }

  const connection_pool& connections() const noexcept { return *pool_; }

  bool is_open() const noexcept { return !stopping_.stop_requested(); }

  /// Waits a few seconds at most for pending marks. Idempotent.
  void close();

private:
  expected<value> record(const records& table, const outgoing& message) const;
  std::string derived_id(const records& table, const outgoing& message,
                         const value& id) const;
  void link_to_record(const records& table, outgoing& message,
                      const value& id) const;
  expected<void> conclude(const shared_records& table, value id,
                          const publisher& destination,
                          expected<void> result) const;
  expected<std::uint64_t> run_task(resend_task task, bool keeps_trying) const;
  void continue_in_background(resend_task task,
                              const resend_report& report) const;
  void resend_in_background(resend_task task, std::optional<failure> cause,
                            duration delay = {}) const;

  settings settings_;
  std::shared_ptr<connection_pool> pool_ = std::make_shared<connection_pool>();
  std::shared_ptr<const batch_writer> writer_; ///< null outside a service
  std::shared_ptr<link> actor_ = std::make_shared<link>();
  std::shared_ptr<task_thread> sender_ = std::make_shared<task_thread>();
  std::stop_source stopping_;
};

/// The failure of an outbox that has not been given its database yet.
std::unexpected<failure> no_outbox_database(std::string_view name);

} // namespace inbox::actors
