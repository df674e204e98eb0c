#pragma once

#include "inbox/actors/outbox/outbox_client.hpp"
#include "inbox/actors/workers/thread_team.hpp"

namespace inbox::actors {

/// Publishes a message, and records it first if its name is tracked.
/// @param find_client returns null while the outbox has no database.
template <class FindClient>
expected<void>
publish_recorded(const tracked_names& names, const FindClient& find_client,
                 const outgoing& message, const publisher& next) {
  const auto* tracked = names.find(message.name);
  if (!tracked || has_record(message))
    return next(message);
  const auto table = tracked->table.load();
  const auto client = table ? find_client() : nullptr;
  if (!client)
    return no_outbox_database(message.name);
  return client->publish(table, message, next);
}

/// Connects a service's messages and handlers to its outbox actor: a job whose
/// record is processed does not run, and one that ends marks its record.
/// Thread-safe; it may outlive the service.
class tracker : public std::enable_shared_from_this<tracker> {
public:
  tracker(std::shared_ptr<const tracked_names> names, log_sink log)
    : names_{std::move(names)}, log_{std::move(log)} {}

  /// Until then, tracked messages are refused and tracked jobs wait.
  void connect(std::shared_ptr<const outbox_client> client) {
    client_.store(std::move(client));
  }

  expected<void> publish(const outgoing& message, const publisher& next) const {
    return publish_recorded(
      *names_, [this] { return client_.load(); }, message, next);
  }

  /// The message's record if its name is tracked, or else what `next` makes of
  /// it.
  expected<staged_message>
  stage(const outgoing& message,
        const std::shared_ptr<const message_path>& next) const;

  /// @param name is one of the tracked names.
  handler_call wrap(const tracked_name& name, handler_call inner) const;

private:
  std::optional<handled> admit(const tracked_name& name, const delivery& job,
                               const stop_signal& signal) const;
  expected<records::state> claim_record(const tracked_name& name,
                                        const std::string& header,
                                        const delivery& job) const;
  std::vector<handled>
  run_batch(const tracked_name& name, const batch_handler& inner,
            std::span<const shared_delivery> jobs,
            const std::shared_ptr<const stop_signal>& signal) const;

  std::shared_ptr<const tracked_names> names_;
  log_sink log_;
  shared_slot<const outbox_client> client_;
  mutable std::atomic<std::uint64_t> last_ticket_{0};
  mutable std::atomic<bool> has_logged_outage_{false};
  mutable std::atomic<bool> has_logged_unknown_record_{false};
};

} // namespace inbox::actors
