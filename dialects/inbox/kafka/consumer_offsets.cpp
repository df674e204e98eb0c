// The parts of a consumer that read and commit its group's offsets.

#include <algorithm>
#include <utility>

#include "inbox/kafka/consumer.hpp"

namespace inbox::kafka {

consumer::list_ptr consumer::all_partitions() const {
  list_ptr all{rd_kafka_topic_partition_list_new(partition_count_)};
  rd_kafka_topic_partition_list_add_range(all.get(), topic_.c_str(), 0,
                                          partition_count_ - 1);
  return all;
}

expected<void> consumer::read_offsets(instant deadline,
                                      const std::stop_token& stop) {
  const owned<rd_kafka_topic_t, rd_kafka_topic_destroy> topic{
    rd_kafka_topic_new(handle(), topic_.c_str(), nullptr)};
  const rd_kafka_metadata_t* reply = nullptr;
  if (const auto code = rd_kafka_metadata(handle(), 0, topic.get(), &reply,
                                          milliseconds_until(deadline, 1min)))
    return outcome_of(code);
  partition_count_ = reply->topic_cnt > 0 ? reply->topics[0].partition_cnt : 0;
  rd_kafka_metadata_destroy(reply);
  const auto offsets = all_partitions();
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
  has_lost_offsets(*offsets);
  const auto all = entries_of(*offsets);
  if (std::ranges::none_of(
        all, [](const auto& one) { return one.offset >= 0 || one.err; }))
    for (const auto& one : all)
      unread_.push_back(one.partition);
  else if (starts_at_end_ && std::ranges::any_of(all, [](const auto& one) {
             return one.offset < 0;
           }))
    history_.notices.push_back(
      {.level = log_level::info,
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

/// Kafka deletes a group's offsets with their topic. Nothing else shows that a
/// topic is new: librdkafka goes on at the old position, if the topic has it.
bool consumer::has_lost_offsets(const rd_kafka_topic_partition_list_t& stored) {
  for (const auto& one : entries_of(stored)) {
    if (one.offset >= 0) {
      history_.committed.insert(one.partition);
    } else if (!one.err && history_.committed.contains(one.partition)) {
      history_.committed.clear();
      history_.notices.push_back(
        {.level = log_level::warning,
         .text = "the group's offsets are gone, as happens when a topic is "
                 "deleted and created again; reading it from its oldest record",
         .fields = {{"topic", topic_}}});
      return true;
    }
  }
  return false;
}

/// @returns `errc::no_route` if the topic was created again.
expected<void> consumer::check_topic(instant deadline) {
  if (history_.committed.empty())
    return {};
  const list_ptr stored{rd_kafka_topic_partition_list_new(1)};
  for (const auto partition : history_.committed)
    rd_kafka_topic_partition_list_add(stored.get(), topic_.c_str(), partition);
  const auto code = rd_kafka_committed(handle(), stored.get(),
                                       milliseconds_until(deadline, 1min));
  checked_at_ = instant::clock::now();
  if (!code && has_lost_offsets(*stored))
    return refuse(errc::no_route,
                  "the position in " + topic_ + " is no longer valid");
  return outcome_of(code);
}

/// Keeps a new topic's later records from being stored first. A check that gets
/// no answer is no error, since one more precedes the commit.
expected<void> consumer::check_topic_if_due(const std::stop_token& stop) {
  const auto now = instant::clock::now();
  if (!has_read_ || stop.stop_requested()
      || now < checked_at_ + (batch_.empty() ? 2000ms : 100ms))
    return {};
  const auto checked = check_topic(now + 1s);
  return !checked && checked.error().code() == errc::no_route
           ? checked
           : expected<void>{};
}

expected<void> consumer::commit(instant deadline) {
  if (next_offsets_.empty())
    return {};
  if (auto same = check_topic(deadline); !same)
    return same;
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
      if (const auto* stored = rd_kafka_event_topic_partition_list(reply.get());
          stored && !code)
        for (const auto& one : entries_of(*stored))
          if (!one.err)
            history_.committed.insert(one.partition);
      // After a rebalance a batch is delivered again, but a start is lost.
      return is_subscribed_ && is_rebalance(code) ? expected<void>{}
                                                  : outcome_of(code);
    }
  } while (instant::clock::now() < deadline);
  return refuse(errc::connect, "Kafka did not commit the offsets in time");
}

} // namespace inbox::kafka
