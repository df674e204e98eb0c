#include "inbox/redis/broker.hpp"

#include <utility>

#include "inbox/memory/receivers.hpp"
#include "inbox/memory/session.hpp"
#include "inbox/redis/kept_links.hpp"
#include "inbox/redis/subscriber.hpp"

namespace inbox::redis {

namespace {

/// Each service has a connection that hears of messages, and all of them share
/// those that send.
class bus final : public database {
public:
  bus(address where, broker_settings settings)
    : where_{std::move(where)},
      settings_{std::move(settings)},
      links_{std::make_shared<kept_links>(where_, settings_)},
      store_{std::make_shared<memory::store>(
        memory::broker_settings{.capacity = settings_.capacity,
                                .clock = settings_.clock},
        [to = links_, log = settings_.log](const outgoing& message) {
          return return_letter(message, *to, log);
        })} {}

  const inbox::dialect& speaks() const noexcept override { return dialect_; }
  std::unique_ptr<connection> connect() const override {
    return std::make_unique<memory::session>(
      store_, "redis", [to = links_] { return to->check(); });
  }
  const std::string& description() const noexcept override {
    return where_.description;
  }
  duration logins_refused_for() const override {
    return where_.refusals->refused_for(instant::clock::now());
  }
  const table* messages() const noexcept override {
    return &memory::messages();
  }
  expected<void> send(const outgoing& message) const override {
    return memory::check_no_job_options(message)
      .and_then([&] { return links_->publish(message); })
      .and_then([&](std::size_t receivers) {
        return memory::check_received(message, receivers);
      });
  }
  expected<std::shared_ptr<void>>
  subscribe(std::span<const shared_statements> queues,
            const memory::news& wake) const override {
    if (queues.empty())
      return std::shared_ptr<void>{};
    auto all = std::make_shared<subscriber>(where_, settings_, store_, queues,
                                            wake);
    return all->start().transform(
      [&all] { return std::shared_ptr<void>{all}; });
  }

private:
  /// Its delivery has ended already, so that nobody else can be told.
  static expected<void> return_letter(const outgoing& message, kept_links& to,
                                      const log_sink& log) {
    auto sent = to.publish(message).transform([](std::size_t) {});
    if (!sent)
      log(
        {log_level::error,
         "a dead letter could not be published, and was returned to its queue",
         {{"name", message.name}, {"why", sent.error().to_string()}}});
    return sent;
  }

  address where_;
  broker_settings settings_;
  std::shared_ptr<kept_links> links_;
  std::shared_ptr<memory::store> store_;
  memory::dialect dialect_{"redis"};
};

} // namespace

broker::broker(std::string_view url, broker_settings settings)
  : to_{
    read_address(url).transform([&settings](address where) -> shared_database {
      if (std::exchange(where.database, 0) != 0 && settings.log)
        settings.log(
          {.level = log_level::warning,
           .text = "the database number in the Redis URL has no effect on "
                   "Pub/Sub; use "
                   "different message names to keep applications apart",
           .fields = {{"database", where.description}}});
      return std::make_shared<const bus>(std::move(where), std::move(settings));
    })} {}

publisher broker::as_publisher() const {
  return publisher{[to = to_](const outgoing& message) -> expected<void> {
    return to ? (*to)->send(message) : std::unexpected(to.error());
  }};
}

} // namespace inbox::redis
