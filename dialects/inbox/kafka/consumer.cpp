#include "inbox/kafka/consumer.hpp"

#include <algorithm>
#include <utility>

#include "inbox/kafka/records.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::kafka {

namespace {

property_map consumer_properties(const std::string& group) {
  return {{"group.id", group},
          {"enable.auto.commit", "false"},
          {"auto.offset.reset", "earliest"},
          {"log.queue", "true"}, // so that `on_log` runs in a poll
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
  if (!handle() || !is_subscribed_)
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

expected<void> consumer::open(configuration cluster,
                              const source_settings& settings,
                              const std::stop_token& stop) {
  const auto deadline = instant::clock::now() + settings.timeout;
  topic_ = settings.topic;
  starts_at_end_ = cluster.take_start_at_end();
  prints_log_ = cluster.has("debug");
  // A rebalance waits for the session of a member that was killed.
  join_limit_ = settings.timeout + 15s;
  return cluster.make_conf(consumer_properties(settings.group))
    .and_then([this](conf_ptr conf) {
      rd_kafka_conf_set_rebalance_cb(conf.get(), on_rebalance);
      rd_kafka_conf_set_log_cb(conf.get(), on_log);
      return client::open(RD_KAFKA_CONSUMER, std::move(conf));
    })
    .and_then([&] {
      rd_kafka_set_log_queue(handle(), nullptr);
      return await_metadata(&topic_, deadline, stop);
    })
    .and_then([&] { return read_offsets(deadline, stop); });
}

expected<void> consumer::read_offsets(instant deadline,
                                      const std::stop_token& stop) {
  const owned<rd_kafka_topic_t, rd_kafka_topic_destroy> topic{
    rd_kafka_topic_new(handle(), topic_.c_str(), nullptr)};
  const rd_kafka_metadata_t* reply = nullptr;
  if (const auto code = rd_kafka_metadata(handle(), 0, topic.get(), &reply,
                                          milliseconds_until(deadline, 1min)))
    return outcome_of(code);
  const int count = reply->topic_cnt > 0 ? reply->topics[0].partition_cnt : 0;
  rd_kafka_metadata_destroy(reply);
  const list_ptr offsets{rd_kafka_topic_partition_list_new(count)};
  rd_kafka_topic_partition_list_add_range(offsets.get(), topic_.c_str(), 0,
                                          count - 1);
  auto code = RD_KAFKA_RESP_ERR__TIMED_OUT;
  while (code == RD_KAFKA_RESP_ERR__TIMED_OUT && !stop.stop_requested()
         && instant::clock::now() < deadline)
    code = rd_kafka_committed(handle(), offsets.get(),
                              milliseconds_until(deadline, 2s));
  if (code)
    return tl::unexpected{
      failure_of(code, std::string{"cannot read the group's offsets: "}
                         + rd_kafka_err2str(code)
                         + "; check the user's rights on the group, and that "
                           "offsets.topic.replication.factor is no more than "
                           "the number of brokers")};
  const std::span all{offsets->elems, static_cast<std::size_t>(offsets->cnt)};
  if (std::ranges::none_of(
        all, [](const auto& one) { return one.offset >= 0 || one.err; }))
    for (const auto& one : all)
      unread_.push_back(one.partition);
  else if (starts_at_end_ && std::ranges::any_of(all, [](const auto& one) {
             return one.offset < 0;
           }))
    notices_.push_back({.level = log_level::info,
                        .text = "the group has offsets, so its partitions "
                                "without one start at their oldest record",
                        .fields = {{"topic", topic_}}});
  return {};
}

/// Every partition gets an offset now, also one that stays quiet. Later ones
/// start at their oldest record.
expected<void> consumer::start_at_end(instant deadline) {
  for (const auto partition : unread_) {
    std::int64_t oldest = 0;
    if (const auto code = rd_kafka_query_watermark_offsets(
          handle(), topic_.c_str(), partition, &oldest,
          &next_offsets_[partition], milliseconds_until(deadline, 1min)))
      return outcome_of(code);
  }
  return commit(deadline);
}

expected<void> consumer::subscribe(instant deadline) {
  if (!unread_.empty())
    notices_.push_back(
      {.level = log_level::info,
       .text = starts_at_end_
                 ? "the group has no offsets, and starts at the topic's end"
                 : "the group has no offsets, and starts at the oldest record; "
                   "if it had some that have expired, records older than "
                   "keep_ids become jobs again",
       .fields = {{"topic", topic_}}});
  return (starts_at_end_ ? start_at_end(deadline) : expected<void>{})
    .and_then([this] {
      is_subscribed_ = true;
      join_by_ = instant::clock::now() + join_limit_;
      rd_kafka_poll_set_consumer(handle());
      const list_ptr topics{rd_kafka_topic_partition_list_new(1)};
      rd_kafka_topic_partition_list_add(topics.get(), topic_.c_str(), -1);
      return outcome_of(rd_kafka_subscribe(handle(), topics.get()));
    });
}

expected<std::vector<outgoing>> consumer::receive(std::size_t limit,
                                                  instant deadline,
                                                  const std::stop_token& stop) {
  has_failed_ = true;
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
  has_failed_ = false;
  if (is_overdue())
    return refuse(errc::connect,
                  "Kafka has not assigned partitions to this member of the "
                  "group; check the group's coordinator and its other members");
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
      // After a rebalance a batch is delivered again, but a start is lost.
      return is_subscribed_ && is_rebalance(code) ? expected<void>{}
                                                  : outcome_of(code);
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
  owner.join_by_ = assigned ? instant::max()
                            : instant::clock::now() + owner.join_limit_;
  rd_kafka_assign(handle, assigned ? partitions : nullptr);
}

/// This log line is the only sign that an offset was out of range.
void consumer::on_log(const rd_kafka_t* handle, int level, const char* facility,
                      const char* text) {
  constexpr int warning = 4;
  auto& owner = static_cast<consumer&>(
    *static_cast<client*>(rd_kafka_opaque(handle)));
  if (owner.prints_log_)
    rd_kafka_log_print(handle, level, facility, text);
  if (level <= warning && std::string_view{facility} == "OFFSET")
    owner.notices_.push_back(
      {.level = log_level::warning,
       .text = "Kafka has deleted records before they were copied; raise the "
               "topic's retention",
       .fields = {{"error", to_printable(text, 400)}}});
}

} // namespace inbox::kafka
