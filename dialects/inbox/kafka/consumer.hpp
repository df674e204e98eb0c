#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <stop_token>
#include <vector>

#include "inbox/kafka/client.hpp"
#include "inbox/transport/settings.hpp"
#include "inbox/values/log.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox::kafka {

/// What a source keeps from one consumer to the next.
struct group_history {
  std::vector<log_entry> notices;
  std::set<std::int32_t> committed; ///< partitions known to have an offset
  bool has_subscribed = false;
};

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

  static expected<void> outcome_of(rd_kafka_resp_err_t code);
  static bool is_rebalance(rd_kafka_resp_err_t code);
  static std::span<rd_kafka_topic_partition_t>
  entries_of(const rd_kafka_topic_partition_list_t& list) {
    return {list.elems, static_cast<std::size_t>(list.cnt)};
  }

  list_ptr all_partitions() const;
  bool has_lost_offsets(const rd_kafka_topic_partition_list_t& stored);
  expected<void> check_topic(instant deadline);
  expected<void> check_topic_if_due(const std::stop_token& stop);
  expected<void> read_offsets(instant deadline, const std::stop_token& stop);
  expected<void> start_at_end(instant deadline);
  expected<bool> poll_one(int timeout_ms);
  expected<void> await_commit(rd_kafka_queue_t* replies, instant deadline);

  group_history& history_;
  std::string topic_;
  bool starts_at_end_ = false;
  bool prints_log_ = false;
  /// The topic's partitions if the group has no offset for any; else empty.
  std::vector<std::int32_t> unread_;
  duration join_limit_{};
  instant join_by_ = instant::max(); ///< while it has no assignment
  bool is_subscribed_ = false;
  bool has_failed_ = false;
  bool has_read_ = false;
  int partition_count_ = 0;
  instant checked_at_; ///< by `check_topic`
  std::vector<outgoing> batch_;
  std::size_t batch_bytes_ = 0;
  /// For each partition of the batch, the offset after its last record.
  std::map<std::int32_t, std::int64_t> next_offsets_;
};

} // namespace inbox::kafka
