#include "inbox/kafka/group_offsets.hpp"

#include <algorithm>
#include <utility>

namespace inbox::kafka {

namespace {

std::span<rd_kafka_topic_partition_t>
entries_of(const rd_kafka_topic_partition_list_t& list) {
  return {list.elems, static_cast<std::size_t>(list.cnt)};
}

} // namespace

bool is_rebalance(rd_kafka_resp_err_t code) {
  return code == RD_KAFKA_RESP_ERR_REBALANCE_IN_PROGRESS
         || code == RD_KAFKA_RESP_ERR_ILLEGAL_GENERATION
         || code == RD_KAFKA_RESP_ERR_UNKNOWN_MEMBER_ID
         || code == RD_KAFKA_RESP_ERR__ASSIGNMENT_LOST
         || code == RD_KAFKA_RESP_ERR__MAX_POLL_EXCEEDED;
}

list_ptr group_offsets::all_partitions(std::int64_t offset) const {
  list_ptr all{rd_kafka_topic_partition_list_new(partition_count_)};
  rd_kafka_topic_partition_list_add_range(all.get(), topic_.c_str(), 0,
                                          partition_count_ - 1);
  for (auto& partition : entries_of(*all))
    partition.offset = offset;
  return all;
}

expected<void> group_offsets::read(std::string topic, bool starts_at_end,
                                   instant deadline,
                                   const std::stop_token& stop) {
  topic_ = std::move(topic);
  starts_at_end_ = starts_at_end;
  const owned<rd_kafka_topic_t, rd_kafka_topic_destroy> opened{
    rd_kafka_topic_new(handle(), topic_.c_str(), nullptr)};
  const rd_kafka_metadata_t* reply = nullptr;
  if (const auto code = rd_kafka_metadata(handle(), 0, opened.get(), &reply,
                                          milliseconds_until(deadline, 1min)))
    return outcome_of(code);
  partition_count_ = reply->topic_cnt > 0 ? reply->topics[0].partition_cnt : 0;
  rd_kafka_metadata_destroy(reply);
  const auto offsets = all_partitions(RD_KAFKA_OFFSET_INVALID);
  auto code = RD_KAFKA_RESP_ERR__TIMED_OUT;
  while (code == RD_KAFKA_RESP_ERR__TIMED_OUT && !stop.stop_requested()
         && instant::clock::now() < deadline)
    code = rd_kafka_committed(handle(), offsets.get(),
                              milliseconds_until(deadline, 2s));
  if (code)
    return std::unexpected{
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

expected<void> group_offsets::start(instant deadline) {
  if (!unread_.empty())
    history_.notices.push_back(
      {.level = log_level::info,
       .text = starts_at_end_
                 ? "the group has no offsets, and starts at the topic's end"
                 : "the group has no offsets, and starts at the oldest record; "
                   "if it had some that have expired, records older than "
                   "keep_ids become jobs again",
       .fields = {{"topic", topic_}}});
  return starts_at_end_ ? start_at_end(deadline) : expected<void>{};
}

/// Every partition gets an offset now, also one that stays quiet. Later ones
/// start at their oldest record.
expected<void> group_offsets::start_at_end(instant deadline) {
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
bool group_offsets::has_lost_offsets(
  const rd_kafka_topic_partition_list_t& stored) {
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

expected<void> group_offsets::check_topic(instant deadline) {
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
expected<void> group_offsets::check_topic_if_due() {
  const auto now = instant::clock::now();
  if (now < checked_at_ + (next_offsets_.empty() ? 2000ms : 100ms))
    return {};
  const auto checked = check_topic(now + 1s);
  return !checked && checked.error().code() == errc::no_route
           ? checked
           : expected<void>{};
}

expected<void> group_offsets::commit(instant deadline) {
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

expected<void> group_offsets::await_commit(rd_kafka_queue_t* replies,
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
      return history_.has_subscribed && is_rebalance(code) ? expected<void>{}
                                                           : outcome_of(code);
    }
  } while (instant::clock::now() < deadline);
  return refuse(errc::connect, "Kafka did not commit the offsets in time");
}

} // namespace inbox::kafka
