#include "inbox/kafka/producer.hpp"
#include "inbox/kafka/transport.hpp"
#include "inbox/transport/detail/idle_connections.hpp"

namespace inbox::kafka {

namespace {

/// Each call of `send` borrows a producer, so that it gets only its own
/// delivery reports, and can purge its own messages.
class topic_sink final : public streaming_sink {
public:
  topic_sink(configuration cluster, duration timeout)
    : cluster_(std::move(cluster)), timeout_(std::min(timeout, max_delay)) {}

  std::vector<send_result> stream(std::span<const outgoing> batch,
                                  const std::stop_token& stop,
                                  const result_callback& on_result) override {
    if (batch.empty())
      return {};
    const auto deadline = instant::clock::now() + timeout_;
    auto borrowed = idle_.borrow(cluster_, timeout_);
    if (!borrowed)
      return std::vector(batch.size(),
                         send_result{.status = send_status::unavailable,
                                     .reason = borrowed.error().message()});
    auto results = (*borrowed)->send(batch, deadline, stop, on_result);
    if ((*borrowed)->is_open())
      idle_.put_back(std::move(*borrowed));
    return results;
  }

  expected<void> check(std::span<const std::string> topics) override {
    return client::check(cluster_, topics, timeout_);
  }

  duration timeout() const override { return timeout_; }

  std::string description() const override { return cluster_.description(); }

private:
  configuration cluster_;
  duration timeout_;
  detail::idle_connections<producer> idle_;
};

} // namespace

expected<shared_sink> make_sink(std::string_view url,
                                const sink_settings& settings) {
  return configuration::parse(url).transform(
    [&](configuration cluster) -> shared_sink {
      return std::make_shared<topic_sink>(std::move(cluster), settings.timeout);
    });
}

} // namespace inbox::kafka
