#include "inbox/rabbitmq/confirm_channel.hpp"
#include "inbox/rabbitmq/queue_checks.hpp"
#include "inbox/rabbitmq/transport.hpp"
#include "inbox/transport/detail/idle_connections.hpp"
#include "inbox/transport/streaming_sink.hpp"

namespace inbox::rabbitmq {

namespace {

/// A connection serves one thread, so each call of `send` borrows one.
class exchange_sink final : public streaming_sink {
public:
  exchange_sink(address broker, duration timeout)
    : broker_(std::move(broker)), timeout_(timeout) {
    // No thread could send an idle connection's heartbeats, and the broker
    // would close it. Confirms and TCP keepalives detect a dead broker instead.
    broker_.heartbeat_seconds = 0;
  }

  std::vector<send_result> stream(std::span<const outgoing> batch,
                                  const std::stop_token& stop,
                                  const result_callback& on_result) override {
    const auto limit = time_limit::after(timeout_, stop);
    std::vector<send_result> results(batch.size());
    const auto on_confirm = [&](const send_result& result) {
      on_result(&result - results.data(), result);
    };
    for (std::span rest{results}; !rest.empty();) {
      const auto done = publish(batch.last(rest.size()), rest, limit,
                                on_confirm);
      rest = rest.subspan(done.handled);
      if (!done.outcome && !done.has_culprit) {
        std::ranges::fill(
          rest, send_result{.status = send_status::unavailable,
                            .reason = done.outcome.error().message(),
                            .is_login_refused = done.outcome.error().code()
                                                == errc::login_refused});
        break;
      }
    }
    return results;
  }

  expected<void> check(std::span<const std::string> topics) override {
    const auto limit = time_limit::after(timeout_);
    connection probe;
    auto outcome = probe.open(broker_, limit);
    // AMQP cannot list the bindings of a named exchange.
    if (outcome && !broker_.exchange.empty())
      return find_exchange(probe, broker_.exchange, limit);
    for (const auto& topic : topics)
      if (outcome)
        outcome = find_queue(probe, topic, limit);
    return outcome;
  }

  duration timeout() const override { return timeout_; }

  std::string description() const override { return broker_.description(); }

private:
  confirm_channel::progress
  publish(std::span<const outgoing> batch, std::span<send_result> results,
          const time_limit& limit,
          const pending_confirms::callback& on_confirm) {
    if (limit.is_over())
      return {.outcome = refuse(errc::connect,
                                "the batch was cancelled or timed out")};
    auto channel = idle_.borrow(broker_, limit);
    if (!channel)
      return {.outcome = std::unexpected{channel.error()}};
    auto done = (*channel)->publish(batch, results, limit, on_confirm);
    if (done.outcome || (*channel)->is_open())
      idle_.put_back(std::move(*channel));
    else if (!done.has_culprit)
      idle_.clear();
    return done;
  }

  address broker_;
  duration timeout_;
  detail::idle_connections<confirm_channel> idle_;
};

} // namespace

expected<shared_sink> make_sink(std::string_view url,
                                const sink_settings& settings) {
  return address::parse(url).transform([&](address broker) -> shared_sink {
    return std::make_shared<exchange_sink>(std::move(broker), settings.timeout);
  });
}

} // namespace inbox::rabbitmq
