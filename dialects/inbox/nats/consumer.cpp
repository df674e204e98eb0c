#include "inbox/nats/consumer.hpp"

#include <algorithm>
#include <span>
#include <thread>
#include <utility>

#include "inbox/nats/message.hpp"

namespace inbox::nats {

namespace {

using std::chrono::nanoseconds;

/// Short, because a restart waits this long. If storing a batch takes longer,
/// the batch may arrive twice, under the same ids.
constexpr nanoseconds ack_wait = 2s;
/// Also the server's default limit of unacknowledged messages.
constexpr std::size_t largest_fetch = 1000;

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

} // namespace

pull_consumer::pull_consumer(connection server, const source_settings& settings)
  : server_{std::move(server)},
    settings_{settings},
    name_{consumer_name(settings)} {}

expected<std::unique_ptr<pull_consumer>>
pull_consumer::open(const address& target, const source_settings& settings) {
  auto server = connection::open(target, settings.timeout);
  if (!server)
    return tl::make_unexpected(server.error());
  auto self = std::make_unique<pull_consumer>(std::move(*server), settings);
  return self->server_.find_stream(settings.topic)
    .and_then([&](std::string stream) {
      self->stream_ = std::move(stream);
      return self->bind();
    })
    .map([&] { return std::move(self); });
}

/// `js_PullSubscribe` could create the consumer too, but would then delete it
/// with the subscription.
expected<handle<jsConsumerInfo>> pull_consumer::find_or_create() {
  jsConsumerInfo* info = nullptr;
  auto status = js_GetConsumerInfo(&info, context_.get(), stream_.c_str(),
                                   name_.c_str(), nullptr, nullptr);
  if (status == NATS_NOT_FOUND) {
    jsConsumerConfig config;
    jsConsumerConfig_Init(&config);
    config.Durable = name_.c_str();
    config.FilterSubject = settings_.topic.c_str();
    config.DeliverPolicy = js_DeliverAll;
    config.AckPolicy = js_AckExplicit;
    config.AckWait = ack_wait.count();
    status = js_AddConsumer(&info, context_.get(), stream_.c_str(), &config,
                            nullptr, nullptr);
  }
  handle<jsConsumerInfo> result{info};
  if (status != NATS_OK)
    return server_.error(status);
  if (info->Config->AckPolicy != js_AckExplicit)
    return refuse(errc::invalid_setting,
                  "the NATS consumer " + name_
                    + " could lose messages; give it the ack policy explicit");
  return result;
}

expected<void> pull_consumer::bind() {
  jsOptions options;
  jsOptions_Init(&options);
  options.Wait = to_milliseconds(settings_.timeout);
  jsCtx* context = nullptr;
  auto status = natsConnection_JetStream(&context, server_.get(), &options);
  context_.reset(context);
  if (status != NATS_OK)
    return server_.error(status);
  const auto info = find_or_create();
  if (!info)
    return tl::make_unexpected(info.error());
  if (const auto& state = **info; state.NumAckPending > 0) {
    const nanoseconds delay{state.Config->AckWait};
    const auto due = std::chrono::steady_clock::now() + delay;
    backlog_ = {.count = static_cast<std::size_t>(state.NumAckPending),
                .last_sequence = state.Delivered.Stream,
                .due = due,
                .deadline = due + delay + settings_.timeout};
  }
  jsSubOptions binding;
  jsSubOptions_Init(&binding);
  binding.Stream = stream_.c_str();
  binding.Consumer = name_.c_str();
  natsSubscription* subscription = nullptr;
  status = js_PullSubscribe(&subscription, context, settings_.topic.c_str(),
                            name_.c_str(), nullptr, &binding, nullptr);
  subscription_.reset(subscription);
  if (status != NATS_OK)
    return server_.error(status);
  // Beyond its default of 64 MB, libnats would drop part of a batch.
  natsSubscription_SetPendingLimits(subscription, -1, -1);
  return {};
}

/// With both `NoWait` and `Expires`, the server waits for the first message
/// only, and not for a full batch.
expected<void> pull_consumer::fetch(std::size_t limit, duration wait) {
  jsFetchRequest request;
  jsFetchRequest_Init(&request);
  request.Batch = static_cast<int>(std::min(limit, largest_fetch));
  request.Expires = nanoseconds{std::max<duration>(wait, 5ms)}.count();
  request.NoWait = true;
  natsMsgList list{};
  const auto status = natsSubscription_FetchRequest(&list, subscription_.get(),
                                                    &request);
  for (auto*& message :
       std::span(list.Msgs, static_cast<std::size_t>(list.Count))) {
    const auto sequence = position_of(*message).sequence;
    fetched_[sequence].reset(std::exchange(message, nullptr));
  }
  natsMsgList_Destroy(&list);
  if (status != NATS_OK && status != NATS_TIMEOUT && status != NATS_NOT_FOUND)
    return server_.error(status);
  return {};
}

expected<void> pull_consumer::recover(duration wait) {
  const auto now = std::chrono::steady_clock::now();
  if (now < backlog_->due)
    std::this_thread::sleep_for(wait);
  else if (auto fetched = fetch(backlog_->count, wait); !fetched)
    return fetched;
  const auto info = find_or_create();
  if (!info)
    return tl::make_unexpected(info.error());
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
      return tl::make_unexpected(done.error());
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
    auto* message = fetched_.begin()->second.get();
    const auto status = returned_ > 1
                          ? natsMsg_Ack(message, nullptr)
                          : natsMsg_AckSync(message, nullptr, nullptr);
    if (status != NATS_OK)
      return server_.error(status);
    fetched_.erase(fetched_.begin());
  }
  return {};
}

} // namespace inbox::nats
