#include "inbox/nats/reply_inbox.hpp"

#include "inbox/values/text/numbers.hpp"

namespace inbox::nats {

/// libnats 3.4 can crash if a message arrives for a subscription that is being
/// destroyed. Closing ends the thread that receives messages.
reply_inbox::~reply_inbox() {
  natsConnection_Close(server_.get());
}

expected<void> reply_inbox::subscribe() {
  natsInbox* name = nullptr;
  if (const auto status = natsInbox_Create(&name); status != NATS_OK)
    return server_.error(status);
  prefix_ = std::string{name} + ".";
  natsInbox_Destroy(name);
  natsSubscription* created = nullptr;
  const auto status = natsConnection_SubscribeSync(&created, server_.get(),
                                                   (prefix_ + "*").c_str());
  subscription_.reset(created);
  if (status != NATS_OK)
    return server_.error(status);
  // Beyond its default of 64 MB, libnats would drop part of a batch.
  natsSubscription_SetPendingLimits(created, -1, -1);
  return {};
}

std::optional<std::uint64_t>
reply_inbox::request_of(const natsMsg& reply) const {
  const std::string_view subject{natsMsg_GetSubject(&reply)};
  if (!subject.starts_with(prefix_))
    return std::nullopt;
  return leading_number<std::uint64_t>(subject.substr(prefix_.size()));
}

bool reply_inbox::has_messages() const {
  std::uint64_t count = 0;
  natsSubscription_QueuedMsgs(subscription_.get(), &count);
  return count > 0;
}

reply_inbox::arrival reply_inbox::next(duration wait) {
  natsMsg* received = nullptr;
  const auto status = natsSubscription_NextMsg(&received, subscription_.get(),
                                               to_milliseconds(wait));
  return {.status = status, .message = handle<natsMsg>{received}};
}

} // namespace inbox::nats
