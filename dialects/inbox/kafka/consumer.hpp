#pragma once

#include <stop_token>
#include <vector>

#include "inbox/kafka/group_offsets.hpp"
#include "inbox/transport/settings.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox::kafka {

/// A member of a consumer group. It must be destroyed after an error, so that
/// its successor starts from the committed offsets.
class consumer final : private client {
public:
  /// @param history outlives this.
  explicit consumer(group_history& history) : history_{history} {}

  /// Leaves the group, so that its partitions are reassigned at once.
  ~consumer() override;

  /// Returns once the group's coordinator has replied. Joins nothing.
  expected<void> open(configuration cluster, const source_settings& settings,
                      const std::stop_token& stop);

  /// Stores where a new group starts, and begins to join it.
  expected<void> subscribe(instant deadline);

  /// In place of `subscribe`: fetches at the topic's end, which needs the right
  /// to read it.
  expected<void> try_fetch(instant deadline, const std::stop_token& stop);

  /// Whether a fetch has succeeded since it got its partitions, or it has none.
  bool has_read() const noexcept { return has_read_; }

  /// Whether it still waits for its partitions. An error of `receive` then
  /// leaves it usable.
  bool is_overdue() const {
    return instant::clock::now() > join_by_ && !has_failed_;
  }

  expected<std::vector<outgoing>> receive(std::size_t limit, instant deadline,
                                          const std::stop_token& stop);

  /// Commits the offsets of the last batch.
  expected<void> commit(instant deadline) { return offsets_.commit(deadline); }

private:
  static void on_rebalance(rd_kafka_t* handle, rd_kafka_resp_err_t event,
                           rd_kafka_topic_partition_list_t* partitions,
                           void* self);

  static void on_log(const rd_kafka_t* handle, int level, const char* facility,
                     const char* text);

  expected<bool> poll_one(int timeout_ms);

  group_history& history_;
  std::string topic_;
  group_offsets offsets_{*this, history_};
  bool prints_log_ = false;
  duration join_limit_{};
  instant join_by_ = instant::max(); ///< while it has no assignment
  bool is_subscribed_ = false;
  bool has_failed_ = false;
  bool has_read_ = false;
  std::vector<outgoing> batch_;
  std::size_t batch_bytes_ = 0;
};

} // namespace inbox::kafka
