#include "inbox/nats/consumer.hpp"

#include <algorithm>
#include <thread>
#include <utility>

#include "inbox/nats/message.hpp"
#include "inbox/transport/detail/batch_bytes.hpp"

namespace inbox::nats {

namespace {

using std::chrono::nanoseconds;

/// Short, because a restart waits this long. If storing a batch takes longer,
/// the batch may arrive twice, under the same ids.
constexpr nanoseconds ack_wait = 2s;
/// Also the server's default limit of unacknowledged messages.
constexpr std::size_t largest_fetch = 1000;
/// How much longer than a request lasts its end is awaited.
constexpr duration reply_margin = 100ms;

/// One group may read several subjects of a stream, each with its own consumer.
std::string consumer_name(const source_settings& settings) {
  auto name = settings.group + "_";
  for (const char c : settings.topic)
    name += c == '*'                            ? "ANY"
            : c == '>'                          ? "ALL"
            : c == '.' || c == '/' || c == '\\' ? "_"
                                                : std::string{c};
  return name;
}

struct stream_position {
  std::uint64_t sequence = 0;
  std::int64_t timestamp = 0;
};

stream_position position_of(natsMsg& message) {
  jsMsgMetaData* metadata = nullptr;
  if (natsMsg_GetMetaData(&metadata, &message) != NATS_OK)
    return {};
  const stream_position position{.sequence = metadata->Sequence.Stream,
                                 .timestamp = metadata->Timestamp};
  jsMsgMetaData_Destroy(metadata);
  return position;
}

std::string first_header(natsMsg& message, const char* name) {
  const char* value = nullptr;
  return natsMsgHeader_Get(&message, name, &value) == NATS_OK ? value : "";
}

} // namespace

pull_consumer::pull_consumer(const source_settings& settings)
  : settings_{settings}, name_{consumer_name(settings)} {}

expected<void> pull_consumer::open(const address& target) {
  return server_.open(target, settings_.timeout)
    .and_then([this] { return server_.find_stream(settings_.topic); })
    .and_then([this](std::string stream) {
      stream_ = std::move(stream);
      return bind();
    });
}

expected<handle<jsConsumerInfo>> pull_consumer::find_or_create() {
  handle<jsConsumerInfo> info;
  auto status = js_GetConsumerInfo(std::out_ptr(info), context_.get(),
                                   stream_.c_str(), name_.c_str(), nullptr,
                                   nullptr);
  if (status == NATS_NOT_FOUND) {
    jsConsumerConfig config;
    jsConsumerConfig_Init(&config);
    config.Durable = name_.c_str();
    config.FilterSubject = settings_.topic.c_str();
    config.DeliverPolicy = js_DeliverAll;
    config.AckPolicy = js_AckExplicit;
    config.AckWait = ack_wait.count();
    status = js_AddConsumer(std::out_ptr(info), context_.get(), stream_.c_str(),
                            &config, nullptr, nullptr);
  }
  if (status != NATS_OK)
    return server_.error(status);
  if (info->Config->AckPolicy != js_AckExplicit)
    return refuse(errc::invalid_setting,
                  "the NATS consumer " + name_
                    + " could lose messages; give it the ack policy explicit");
  if (const auto* filter = info->Config->FilterSubject;
      filter != nullptr && *filter != '\0' && settings_.topic != filter)
    return refuse(errc::invalid_setting, "the NATS consumer " + name_
                                           + " reads the subject " + filter
                                           + "; choose another group");
  return info;
}

expected<void> pull_consumer::bind() {
  jsOptions options;
  jsOptions_Init(&options);
  options.Wait = to_milliseconds(settings_.timeout);
  const auto status = natsConnection_JetStream(std::out_ptr(context_),
                                               server_.get(), &options);
  if (status != NATS_OK)
    return server_.error(status);
  const auto info = find_or_create();
  if (!info)
    return std::unexpected(info.error());
  const auto allowed = (*info)->Config->MaxRequestMaxBytes;
  max_bytes_ = std::min(detail::max_batch_bytes,
                        allowed > 0 ? static_cast<std::size_t>(allowed)
                                    : SIZE_MAX);
  if (const auto& state = **info; state.NumAckPending > 0) {
    const nanoseconds delay{state.Config->AckWait};
    const auto due = std::chrono::steady_clock::now() + delay;
    backlog_ = {.count = static_cast<std::size_t>(state.NumAckPending),
                .last_sequence = state.Delivered.Stream,
                .due = due,
                .deadline = due + delay + settings_.timeout};
  }
  return server_.subscribe();
}

/// With both `no_wait` and `expires`, the server waits for the first message
/// only, and not for a full batch. It ignores a request to a deleted consumer.
expected<void> pull_consumer::request(std::size_t limit, duration wait) {
  const auto now = std::chrono::steady_clock::now();
  silent_since_ = silent_since_.value_or(now);
  if (now - *silent_since_ > settings_.timeout)
    return refuse(errc::connect,
                  "the NATS consumer " + name_
                    + " does not answer; it may have been deleted");
  const auto subject = "$JS.API.CONSUMER.MSG.NEXT." + stream_ + "." + name_;
  // A backlog must arrive whole, so that it can be sorted.
  const auto max_bytes = limit == 1 || backlog_ ? 0 : max_bytes_;
  const auto body = R"({"no_wait":true,"batch":)" + std::to_string(limit)
                    + (max_bytes > 0
                         ? R"(,"max_bytes":)" + std::to_string(max_bytes)
                         : "")
                    + R"(,"expires":)"
                    + std::to_string(nanoseconds{wait}.count()) + "}";
  const auto status = natsConnection_PublishRequestString(
    server_.get(), subject.c_str(), server_.subject_for(++request_).c_str(),
    body.c_str());
  if (status != NATS_OK)
    return server_.error(status);
  return {};
}

expected<bool> pull_consumer::take(duration wait) {
  auto [status, message] = server_.next(wait);
  if (status == NATS_TIMEOUT)
    return false;
  if (!message)
    return server_.error(status);
  silent_since_.reset();
  if (const auto sequence = position_of(*message).sequence; sequence > 0) {
    has_read_ = true;
    fetched_[sequence] = std::move(message);
    return true;
  }
  if (server_.request_of(*message) != request_)
    return true;
  const auto code = first_header(*message, "Status");
  const auto reason = first_header(*message, "Description");
  const bool is_full = reason == "Message Size Exceeds MaxBytes";
  if (code != "404" && code != "408" && !is_full && reason != "Batch Completed")
    return refuse(errc::connect, "the NATS consumer " + name_ + " reports "
                                   + code + " " + reason);
  is_next_large_ = is_full && fetched_.empty();
  has_read_ = true;
  return false;
}

/// Messages that arrived too late for the previous call go first.
expected<void> pull_consumer::fetch(std::size_t limit, duration wait) {
  limit = std::exchange(is_next_large_, false) ? 1
                                               : std::min(limit, largest_fetch);
  wait = std::max<duration>(wait, 5ms);
  const auto before = fetched_.size();
  expected<bool> has_more = true;
  while (has_more && server_.has_messages())
    has_more = take({});
  if (has_more && fetched_.size() == before)
    has_more = request(limit, wait).transform([] { return true; });
  else
    limit = 0;
  for (; limit > 0 && has_more == true; --limit)
    has_more = take(wait + reply_margin);
  return has_more.transform([](bool) {});
}

expected<void> pull_consumer::recover(duration wait) {
  const auto now = std::chrono::steady_clock::now();
  if (now < backlog_->due)
    std::this_thread::sleep_for(wait);
  else if (auto fetched = fetch(backlog_->count, wait); !fetched)
    return fetched;
  const auto info = find_or_create();
  if (!info)
    return std::unexpected(info.error());
  const auto redelivered = static_cast<std::size_t>(std::distance(
    fetched_.begin(), fetched_.upper_bound(backlog_->last_sequence)));
  if (redelivered >= backlog_->count || now >= backlog_->deadline
      || (*info)->AckFloor.Stream >= backlog_->last_sequence
      || static_cast<std::size_t>((*info)->NumAckPending) <= fetched_.size())
    backlog_.reset();
  return {};
}

expected<std::vector<outgoing>> pull_consumer::next(std::size_t limit,
                                                    duration wait) {
  returned_ = 0;
  if (backlog_ || fetched_.empty())
    if (auto done = backlog_ ? recover(wait) : fetch(limit, wait); !done)
      return std::unexpected(done.error());
  std::vector<outgoing> batch;
  for (const auto& [sequence, message] : fetched_) {
    if (backlog_ || batch.size() == limit)
      break;
    auto& copy = batch.emplace_back(from_nats(*message));
    // With the time, because a recreated stream counts from 1 again.
    if (copy.message_id.empty())
      copy.message_id = stream_ + "/" + std::to_string(sequence) + "/"
                        + std::to_string(position_of(*message).timestamp);
  }
  returned_ = batch.size();
  return batch;
}

/// The server handles acknowledgements in order, so one reply covers them all.
expected<void> pull_consumer::acknowledge() {
  for (; returned_ > 0; --returned_) {
    const auto* subject = natsMsg_GetReply(fetched_.begin()->second.get());
    const auto status = returned_ > 1 ? natsConnection_PublishString(
                          server_.get(), subject, "+ACK")
                                      : server_.ask(subject, "+ACK").status;
    if (status != NATS_OK)
      return server_.error(status);
    fetched_.erase(fetched_.begin());
  }
  return {};
}

} // namespace inbox::nats
