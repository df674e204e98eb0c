#include "inbox/kafka/consumer.hpp"

#include <utility>

#include "inbox/kafka/records.hpp"
#include "inbox/transport/detail/batch_bytes.hpp"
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
  const bool starts_at_end = cluster.take_start_at_end()
                             && !history_.has_subscribed;
  prints_log_ = cluster.has("debug");
  // A rebalance waits for the session of a member that was killed.
  join_limit_ = settings.timeout + 15s;
  return cluster.make_conf(consumer_properties(settings.group))
    .and_then([this](conf_ptr conf) {
      rd_kafka_conf_set_rebalance_cb(conf.get(), on_rebalance);
      rd_kafka_conf_set_log_cb(conf.get(), on_log);
      // The end of a partition is the only sign of a fetch without records.
      rd_kafka_conf_set(conf.get(), "enable.partition.eof", "true", nullptr, 0);
      return client::open(RD_KAFKA_CONSUMER, std::move(conf));
    })
    .and_then([&] {
      rd_kafka_set_log_queue(handle(), nullptr);
      return await_metadata(&topic_, deadline, stop);
    })
    .and_then(
      [&] { return offsets_.read(topic_, starts_at_end, deadline, stop); });
}

expected<void> consumer::subscribe(instant deadline) {
  return offsets_.start(deadline).and_then([this] {
    is_subscribed_ = history_.has_subscribed = true;
    join_by_ = instant::clock::now() + join_limit_;
    rd_kafka_poll_set_consumer(handle());
    const list_ptr topics{rd_kafka_topic_partition_list_new(1)};
    rd_kafka_topic_partition_list_add(topics.get(), topic_.c_str(), -1);
    return outcome_of(rd_kafka_subscribe(handle(), topics.get()));
  });
}

expected<void> consumer::try_fetch(instant deadline,
                                   const std::stop_token& stop) {
  const auto ends = offsets_.all_partitions(RD_KAFKA_OFFSET_TAIL(1));
  is_subscribed_ = true;
  auto polled = outcome_of(rd_kafka_assign(handle(), ends.get())).transform([] {
    return false;
  });
  while (polled == false && instant::clock::now() < deadline
         && !stop.stop_requested())
    polled = poll_one(poll_slice(deadline));
  if (polled == false)
    return refuse(errc::connect, "Kafka did not answer a read of " + topic_
                                   + " in time; check its partitions' leaders");
  return polled.transform([](bool) {});
}

expected<std::vector<outgoing>> consumer::receive(std::size_t limit,
                                                  instant deadline,
                                                  const std::stop_token& stop) {
  has_failed_ = true;
  for (batch_bytes_ = 0; batch_.size() < limit
                         && batch_bytes_ < detail::max_batch_bytes
                         && !stop.stop_requested();) {
    const auto arrived = poll_one(batch_.empty() ? poll_slice(deadline) : 0);
    if (!arrived)
      return std::unexpected{arrived.error()};
    if (*arrived)
      continue;
    if (auto health = check_health(instant::max()); !health)
      return std::unexpected{health.error()};
    if (!batch_.empty() || instant::clock::now() >= deadline)
      break;
  }
  if (has_read_ && !stop.stop_requested())
    if (auto same = offsets_.check_topic_if_due(); !same)
      return std::unexpected{same.error()};
  has_failed_ = false;
  if (is_overdue())
    return refuse(errc::connect,
                  "Kafka has not assigned partitions to this member of the "
                  "group; check the group's coordinator and its other members");
  return std::exchange(batch_, {});
}

/// @returns whether a record or the end of a partition has arrived.
expected<bool> consumer::poll_one(int timeout_ms) {
  const owned<rd_kafka_message_t, rd_kafka_message_destroy> record{
    rd_kafka_consumer_poll(handle(), timeout_ms)};
  if (!record || is_rebalance(record->err))
    return false;
  const bool is_end = record->err == RD_KAFKA_RESP_ERR__PARTITION_EOF;
  if (record->err != RD_KAFKA_RESP_ERR_NO_ERROR && !is_end)
    return std::unexpected{
      failure_of(record->err, rd_kafka_message_errstr(record.get()))};
  has_read_ = true;
  if (is_end)
    return true;
  batch_.push_back(message_of(*record));
  batch_bytes_ += detail::message_bytes(batch_.back());
  offsets_.advance(*record);
  return true;
}

/// Every rebalance revokes all partitions, and they are then read again from
/// the committed offsets. So the records collected before it are dropped.
void consumer::on_rebalance(rd_kafka_t* handle, rd_kafka_resp_err_t event,
                            rd_kafka_topic_partition_list_t* partitions,
                            void* self) {
  auto& owner = static_cast<consumer&>(*static_cast<client*>(self));
  owner.batch_.clear();
  owner.offsets_.discard_uncommitted();
  const bool assigned = event == RD_KAFKA_RESP_ERR__ASSIGN_PARTITIONS;
  owner.join_by_ = assigned ? instant::max()
                            : instant::clock::now() + owner.join_limit_;
  owner.has_read_ = assigned && partitions->cnt == 0; // It stands by.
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
    owner.history_.notices.push_back(
      {.level = log_level::warning,
       .text = "Kafka has deleted records before they were copied; raise the "
               "topic's retention",
       .fields = {{"error", to_printable(text, 400)}}});
}

} // namespace inbox::kafka
