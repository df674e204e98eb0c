#include "inbox/nats/publisher.hpp"
#include "inbox/nats/transport.hpp"
#include "inbox/transport/detail/idle_connections.hpp"

namespace inbox::nats {

namespace {

/// Each batch in flight has a connection to itself.
class jetstream_sink final : public streaming_sink {
public:
  jetstream_sink(address target, duration timeout)
    : target_{std::move(target)}, timeout_{timeout} {}

  std::vector<send_result> stream(std::span<const outgoing> batch,
                                  const std::stop_token& stop,
                                  const result_callback& on_result) override {
    if (batch.empty())
      return {};
    if (stop.stop_requested())
      return std::vector<send_result>(
        batch.size(), {.status = send_status::unavailable,
                       .reason = "stopped before the message was sent"});
    auto publisher = idle_.borrow(target_, timeout_);
    if (!publisher)
      return std::vector<send_result>(
        batch.size(),
        {.status = send_status::unavailable,
         .reason = publisher.error().message(),
         .is_login_refused = publisher.error().code() == errc::login_refused});
    auto results = (*publisher)->send(batch, stop, on_result);
    if ((*publisher)->is_open())
      idle_.put_back(std::move(*publisher));
    else
      idle_.clear();
    return results;
  }

  expected<void> check(std::span<const std::string> topics) override {
    connection server;
    if (auto opened = server.open(target_, timeout_); !opened)
      return opened;
    for (const auto& topic : topics) {
      if (const auto valid = check_subject(topic, false); !valid)
        return refuse(errc::no_route, valid.error().message());
      if (const auto stream = server.find_stream(topic); !stream)
        return std::unexpected(stream.error());
    }
    return {};
  }

  std::vector<std::string>
  find_risks(std::span<const std::string> topics) override {
    std::vector<std::string> risks;
    if (connection server; server.open(target_, timeout_))
      for (const auto& topic : topics)
        std::ranges::move(server.find_risks(topic), std::back_inserter(risks));
    return risks;
  }

  duration timeout() const override { return timeout_; }

  std::string description() const override { return target_.description; }

private:
  address target_;
  duration timeout_;
  detail::idle_connections<batch_publisher> idle_;
};

} // namespace

expected<shared_sink> make_sink(std::string_view url,
                                const sink_settings& settings) {
  return read_address(url).transform([&](address target) -> shared_sink {
    return std::make_shared<jetstream_sink>(std::move(target),
                                            settings.timeout);
  });
}

} // namespace inbox::nats
