#pragma once

#include <mutex>

#include "inbox/actors/counters.hpp"
#include "inbox/actors/workflow/recent_keys.hpp"
#include "inbox/durable/actor_type.hpp"
#include "inbox/durable/message_observer.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

/// Measures the messages of one queue's typed actors. Any thread.
class message_meter final : public message_observer {
public:
  message_meter(const inbox::detail::actor_type& type,
                const subscription& queue, clock_source clock);

  void on_call(const running_message& message) override;
  void on_return(const running_message& message) override;
  void on_commit(const std::string& key,
                 std::span<const ended_message> messages) override;

  [[nodiscard]] message_snapshot snapshot() const;

  /// Adds the actor's key to a log entry that has only the id of its job, if
  /// that has run recently.
  void name_actor(log_entry& entry) const;

private:
  using outcome_counts
    = std::array<std::uint64_t, message_outcome_names.size()>;

  struct known_actor {
    std::int64_t job = -1;
    std::string key;
  };

  [[nodiscard]] std::size_t slot_of(std::int64_t job) const;

  clock_source clock_;
  duration hang_after_;
  time_counter delays_;
  mutable std::mutex counts_mutex_;
  std::map<std::string, outcome_counts, std::less<>> counts_; ///< by name
  recent_keys keys_;
  /// Guards the rest, so that workers do not wait for a commit's counting.
  mutable std::mutex calls_mutex_;
  std::vector<std::pair<const running_message*, instant>> calls_;
  std::vector<known_actor> known_;
};

} // namespace inbox::actors
