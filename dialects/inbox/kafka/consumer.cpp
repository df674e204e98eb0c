#include "inbox/kafka/consumer.hpp"

#include <utility>

#include "inbox/kafka/records.hpp"

namespace inbox::kafka {

namespace {

property_map consumer_properties(const std::string& group) {
  return {{"group.id", group},
          {"enable.auto.commit", "false"},
          {"auto.offset.reset", "earliest"},
          // A killed member keeps its partitions this long. It is the shortest
          // session that brokers allow by default.
          {"session.timeout.ms", "6000"},
          {"heartbeat.interval.ms", "1000"},
          {"queued.max.messages.kbytes", "16384"}};
}

expected<void> outcome_of(rd_kafka_resp_err_t code) {
  if (code == RD_KAFKA_RESP_ERR_NO_ERROR)
    return {};
  return tl::unexpected{failure_of(code, rd_kafka_err2str(code))};
}

/// After these errors the group delivers the batch again, to its new owner.
/// Leaving the group because of them would only start another rebalance.
bool is_rebalance(rd_kafka_resp_err_t code) {
  return code == RD_KAFKA_RESP_ERR_REBALANCE_IN_PROGRESS
         || code == RD_KAFKA_RESP_ERR_ILLEGAL_GENERATION
         || code == RD_KAFKA_RESP_ERR_UNKNOWN_MEMBER_ID
         || code == RD_KAFKA_RESP_ERR__ASSIGNMENT_LOST
         || code == RD_KAFKA_RESP_ERR__MAX_POLL_EXCEEDED;
}

} // namespace

consumer::~consumer() {
  if (!handle())
    return;
  const queue_ptr events{rd_kafka_queue_new(handle())};
  if (auto* error = rd_kafka_consumer_close_queue(handle(), events.get())) {
    rd_kafka_error_destroy(error);
    return;
  }
  const auto deadline = instant::clock::now() + 2s;
  // Records and errors arrive here too. rd_kafka_queue_poll_callback would
  // abort the process on them.
  while (rd_kafka_consumer_closed(handle()) == 0
         && instant::clock::now() < deadline)
    if (auto* ignored = rd_kafka_consume_queue(events.get(), 10))
      rd_kafka_message_destroy(ignored);
}

expected<void> consumer::open(const configuration& cluster,
                              const source_settings& settings,
                              const std::stop_token& stop) {
  topic_ = settings.topic;
  return cluster.make_conf(consumer_properties(settings.group))
    .and_then([this](conf_ptr conf) {
      rd_kafka_conf_set_rebalance_cb(conf.get(), on_rebalance);
      return client::open(RD_KAFKA_CONSUMER, std::move(conf));
    })
    .and_then([&] {
      return await_metadata(nullptr, instant::clock::now() + settings.timeout,
                            stop);
    })
    .and_then([this] {
      rd_kafka_poll_set_consumer(handle());
      const list_ptr topics{rd_kafka_topic_partition_list_new(1)};
      rd_kafka_topic_partition_list_add(topics.get(), topic_.c_str(), -1);
      return outcome_of(rd_kafka_subscribe(handle(), topics.get()));
    });
}

expected<std::vector<outgoing>> consumer::receive(std::size_t limit,
                                                  instant deadline,
                                                  const std::stop_token& stop) {
  while (batch_.size() < limit && !stop.stop_requested()) {
    const auto arrived = poll_one(batch_.empty() ? poll_slice(deadline) : 0);
    if (!arrived)
      return tl::unexpected{arrived.error()};
    if (*arrived)
      continue;
    if (auto health = check_health(instant::max()); !health)
      return tl::unexpected{health.error()};
    if (!batch_.empty() || instant::clock::now() >= deadline)
      break;
  }
  return std::exchange(batch_, {});
}

/// @returns whether a record was added to the batch.
expected<bool> consumer::poll_one(int timeout_ms) {
  const owned<rd_kafka_message_t, rd_kafka_message_destroy> record{
    rd_kafka_consumer_poll(handle(), timeout_ms)};
  if (!record || is_rebalance(record->err))
    return false;
  if (record->err != RD_KAFKA_RESP_ERR_NO_ERROR)
    return tl::unexpected{
      failure_of(record->err, rd_kafka_message_errstr(record.get()))};
  batch_.push_back(message_of(*record));
  next_offsets_[record->partition] = record->offset + 1;
  return true;
}

expected<void> consumer::commit(instant deadline) {
  if (next_offsets_.empty())
    return {};
  const list_ptr offsets{rd_kafka_topic_partition_list_new(1)};
  for (const auto& [partition, offset] : std::exchange(next_offsets_, {}))
    rd_kafka_topic_partition_list_add(offsets.get(), topic_.c_str(), partition)
      ->offset
      = offset;
  // A synchronous commit has no time-out, so the reply goes to a queue.
  const queue_ptr replies{rd_kafka_queue_new(handle())};
  return outcome_of(rd_kafka_commit_queue(handle(), offsets.get(),
                                          replies.get(), nullptr, nullptr))
    .and_then([&] { return await_commit(replies.get(), deadline); });
}

expected<void> consumer::await_commit(rd_kafka_queue_t* replies,
                                      instant deadline) {
  do {
    const owned<rd_kafka_event_t, rd_kafka_event_destroy> reply{
      rd_kafka_queue_poll(replies, poll_slice(deadline))};
    if (reply) {
      const auto code = rd_kafka_event_error(reply.get());
      return is_rebalance(code) ? expected<void>{} : outcome_of(code);
    }
  } while (instant::clock::now() < deadline);
  return refuse(errc::connect, "Kafka did not commit the offsets in time");
}

/// Every rebalance revokes all partitions, and they are then read again from
/// the committed offsets. So the records collected before it are dropped.
void consumer::on_rebalance(rd_kafka_t* handle, rd_kafka_resp_err_t event,
                            rd_kafka_topic_partition_list_t* partitions,
                            void* self) {
  auto& owner = static_cast<consumer&>(*static_cast<client*>(self));
  owner.batch_.clear();
  owner.next_offsets_.clear();
  const bool assigned = event == RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS;
  rd_kafka_assign(handle, assigned ? partitions : nullptr);
}

} // namespace inbox::kafka
