#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "inbox/kafka/client.hpp"
#include "inbox/values/log.hpp"

namespace inbox::kafka {

using list_ptr = owned<rd_kafka_topic_partition_list_t,
                       rd_kafka_topic_partition_list_destroy>;
using queue_ptr = owned<rd_kafka_queue_t, rd_kafka_queue_destroy>;

/// After these errors the group delivers the batch again, to its new owner.
/// Leaving the group because of them would only start another rebalance.
bool is_rebalance(rd_kafka_resp_err_t code);

/// What a source keeps from one consumer to the next.
struct group_history {
  std::vector<log_entry> notices;
  std::set<std::int32_t> committed; ///< partitions known to have an offset
  bool has_subscribed = false;
};

/// Reads and commits a consumer group's offsets in one topic.
class group_offsets {
public:
  /// Both arguments outlive this.
  group_offsets(const client& member, group_history& history)
    : member_{member}, history_{history} {}

  /// Reads the topic's partitions and their committed offsets. Call it first.
  expected<void> read(std::string topic, bool starts_at_end, instant deadline,
                      const std::stop_token& stop);

  /// Reports where a new group starts, and stores that if it is the end.
  expected<void> start(instant deadline);

  list_ptr all_partitions(std::int64_t offset) const;

  /// Includes the record in the next commit.
  void advance(const rd_kafka_message_t& record) {
    next_offsets_[record.partition] = record.offset + 1;
  }

  void discard_uncommitted() { next_offsets_.clear(); }

  /// @returns `errc::no_route` if the topic was created again.
  expected<void> check_topic_if_due();

  expected<void> commit(instant deadline);

private:
  rd_kafka_t* handle() const noexcept { return member_.handle(); }
  bool has_lost_offsets(const rd_kafka_topic_partition_list_t& stored);
  expected<void> check_topic(instant deadline);
  expected<void> start_at_end(instant deadline);
  expected<void> await_commit(rd_kafka_queue_t* replies, instant deadline);

  const client& member_;
  group_history& history_;
  std::string topic_;
  bool starts_at_end_ = false;
  int partition_count_ = 0;
  /// The topic's partitions if the group has no offset for any; else empty.
  std::vector<std::int32_t> unread_;
  instant checked_at_; ///< by `check_topic`
  /// For each partition of the batch, the offset after its last record.
  std::map<std::int32_t, std::int64_t> next_offsets_;
};

} // namespace inbox::kafka
