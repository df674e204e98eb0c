#pragma once

#include <cstdint>
#include <map>
#include <stop_token>
#include <vector>

#include "inbox/kafka/client.hpp"
#include "inbox/transport/settings.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox::kafka {

/// A member of a consumer group. It must be destroyed after an error, so that
/// its successor starts from the committed offsets.
class consumer final : private client {
public:
  consumer() = default;

  /// Leaves the group, so that its partitions are reassigned at once.
  ~consumer() override;

  /// Returns once a broker has replied, so that an empty batch means that the
  /// topic is empty.
  expected<void> open(const configuration& cluster,
                      const source_settings& settings,
                      const std::stop_token& stop);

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

  expected<bool> poll_one(int timeout_ms);
  expected<void> await_commit(rd_kafka_queue_t* replies, instant deadline);

  std::string topic_;
  std::vector<outgoing> batch_;
  /// For each partition of the batch, the offset after its last record.
  std::map<std::int32_t, std::int64_t> next_offsets_;
};

} // namespace inbox::kafka
