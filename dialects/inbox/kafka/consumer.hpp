#pragma once

#include <cstdint>
#include <map>
#include <stop_token>
#include <vector>

#include "inbox/kafka/client.hpp"
#include "inbox/transport/settings.hpp"
#include "inbox/values/log.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox::kafka {

/// A member of a consumer group. It must be destroyed after an error, so that
/// its successor starts from the committed offsets.
class consumer final : private client {
public:
  /// @param notices outlives this.
  explicit consumer(std::vector<log_entry>& notices) : notices_{notices} {}

  /// Leaves the group, so that its partitions are reassigned at once.
  ~consumer() override;

  /// Returns once the group's coordinator has replied. Joins nothing.
  expected<void> open(configuration cluster, const source_settings& settings,
                      const std::stop_token& stop);

  /// Stores where a new group starts, and begins to join it.
  expected<void> subscribe(instant deadline);

  /// Whether it still waits for its partitions. An error of `receive` then
  /// leaves it usable.
  bool is_overdue() const {
    return instant::clock::now() > join_by_ && !has_failed_;
  }

  expected<std::vector<outgoing>> receive(std::size_t limit, instant deadline,
                                          const std::stop_token& stop);

  /// Commits the offsets of the last batch.
  expected<void> commit(instant deadline);

private:
  using list_ptr = owned<rd_kafka_topic_partition_list_t,
                         rd_kafka_topic_partition_list_destroy>;
  using queue_ptr = owned<rd_kafka_queue_t, rd_kafka_queue_destroy>;

  static void on_rebalance(rd_kafka_t* handle, rd_kafka_resp_err_t event,
                           rd_kafka_topic_partition_list_t* partitions,
                           void* self);

  static void on_log(const rd_kafka_t* handle, int level, const char* facility,
                     const char* text);

  expected<void> read_offsets(instant deadline, const std::stop_token& stop);
  expected<void> start_at_end(instant deadline);
  expected<bool> poll_one(int timeout_ms);
  expected<void> await_commit(rd_kafka_queue_t* replies, instant deadline);

  std::vector<log_entry>& notices_;
  std::string topic_;
  bool starts_at_end_ = false;
  bool prints_log_ = false;
  /// The topic's partitions if the group has no offset for any; else empty.
  std::vector<std::int32_t> unread_;
  duration join_limit_{};
  instant join_by_ = instant::max(); ///< while it has no assignment
  bool is_subscribed_ = false;
  bool has_failed_ = false;
  std::vector<outgoing> batch_;
  /// For each partition of the batch, the offset after its last record.
  std::map<std::int32_t, std::int64_t> next_offsets_;
};

} // namespace inbox::kafka
