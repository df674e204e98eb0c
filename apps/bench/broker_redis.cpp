#include <hiredis/hiredis.h>

#include "inbox/values/text/url.hpp"

#include "broker_client.hpp"
#include "jobs.hpp"

namespace bench {

namespace {

class redis_client final : public broker_client {
public:
  redis_client(const std::string& host, int port)
    : link_{redisConnect(host.c_str(), port), redisFree} {}

  [[nodiscard]] bool is_open() const { return link_ && link_->err == 0; }

  inbox::expected<void> publish(std::span<const raw_message> batch) override {
    for (const auto& message : batch)
      redisAppendCommand(link_.get(), "XADD %s * payload %b x-message-id %s",
                         topic_.c_str(), message.payload.data(),
                         message.payload.size(), message.id.c_str());
    return read_replies(batch.size());
  }

  inbox::expected<void> purge() override {
    redisAppendCommand(link_.get(), "XTRIM %s MAXLEN 0", topic_.c_str());
    return read_replies(1);
  }

private:
  inbox::expected<void> read_replies(std::size_t count) {
    for (std::size_t i = 0; i < count; ++i) {
      void* read = nullptr;
      if (redisGetReply(link_.get(), &read) != REDIS_OK)
        return inbox::refuse(inbox::errc::connection_lost, link_->errstr);
      const std::unique_ptr<redisReply, void (*)(void*)> reply{
        static_cast<redisReply*>(read), freeReplyObject};
      if (reply->type == REDIS_REPLY_ERROR)
        return inbox::refuse(inbox::errc::statement, reply->str);
    }
    return {};
  }

  std::unique_ptr<redisContext, void (*)(redisContext*)> link_;
  std::string topic_{group_name};
};

} // namespace

opened_client open_redis(const std::string& url) {
  const auto parts = inbox::url_parts::parse(url, "Redis");
  if (!parts || parts->scheme != "redis" || !parts->hosts.front().port)
    return inbox::refuse(inbox::errc::invalid_setting,
                         "--redis-url must be redis://HOST:PORT");
  const auto& server = parts->hosts.front();
  auto client = std::make_unique<redis_client>(server.host, *server.port);
  if (!client->is_open())
    return inbox::refuse(inbox::errc::connect, "cannot connect to Redis");
  return client;
}

} // namespace bench
