#include <atomic>

#include <nats/nats.h>

#include "broker_client.hpp"
#include "jobs.hpp"

namespace bench {

namespace {

inbox::expected<void> nats_result(natsStatus status) {
  if (status == NATS_OK)
    return {};
  return inbox::refuse(inbox::errc::connection_lost,
                       std::string{"NATS: "} + natsStatus_GetText(status));
}

class nats_client final : public broker_client {
public:
  inbox::expected<void> open(const std::string& url) {
    natsOptions* created = nullptr;
    auto status = natsOptions_Create(&created);
    const std::unique_ptr<natsOptions, void (*)(natsOptions*)> options{
      created, natsOptions_Destroy};
    if (status == NATS_OK)
      status = natsOptions_SetURL(created, url.c_str());
    natsConnection* link = nullptr;
    if (status == NATS_OK)
      status = natsConnection_Connect(&link, created);
    link_.reset(link);
    return nats_result(status == NATS_OK ? open_stream() : status);
  }

  inbox::expected<void> publish(std::span<const raw_message> batch) override {
    auto status = NATS_OK;
    jsPubOptions options;
    for (const auto& message : batch) {
      jsPubOptions_Init(&options);
      options.MsgId = message.id.c_str();
      if (status == NATS_OK)
        status = js_PublishAsync(
          stream_.get(), topic_.c_str(), message.payload.data(),
          static_cast<int>(message.payload.size()), &options);
    }
    // Without a flush the client holds its buffer back for a millisecond.
    if (status == NATS_OK)
      status = natsConnection_Flush(link_.get());
    jsPubOptions_Init(&options);
    options.MaxWait = 10'000;
    if (status == NATS_OK)
      status = js_PublishAsyncComplete(stream_.get(), &options);
    return nats_result(has_failed_ ? NATS_ERR : status);
  }

  inbox::expected<void> purge() override {
    return nats_result(
      js_PurgeStream(stream_.get(), topic_.c_str(), nullptr, nullptr));
  }

private:
  natsStatus open_stream() {
    jsOptions options;
    jsOptions_Init(&options);
    options.PublishAsync.ErrHandlerClosure = this;
    options.PublishAsync.ErrHandler = [](jsCtx*, jsPubAckErr*, void* self) {
      static_cast<nats_client*>(self)->has_failed_ = true;
    };
    jsCtx* stream = nullptr;
    const auto status = natsConnection_JetStream(&stream, link_.get(),
                                                 &options);
    stream_.reset(stream);
    return status;
  }

  std::atomic<bool> has_failed_ = false;
  std::unique_ptr<natsConnection, void (*)(natsConnection*)> link_{
    nullptr, natsConnection_Destroy};
  std::unique_ptr<jsCtx, void (*)(jsCtx*)> stream_{nullptr, jsCtx_Destroy};
  std::string topic_{group_name};
};

} // namespace

opened_client open_nats(const std::string& url) {
  auto client = std::make_unique<nats_client>();
  if (auto opened = client->open(url); !opened)
    return std::unexpected(opened.error());
  return client;
}

} // namespace bench
