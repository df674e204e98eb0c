#include <utility>

#include "inbox/kafka/consumer.hpp"
#include "inbox/kafka/transport.hpp"

namespace inbox::kafka {

namespace {

instant deadline_after(duration span) {
  return instant::clock::now() + std::min(span, max_delay);
}

/// Joins the group when it is first used, and again after an error.
class group_source final : public source {
public:
  group_source(configuration cluster, source_settings settings)
    : cluster_(std::move(cluster)), settings_(std::move(settings)) {}

  expected<std::vector<outgoing>>
  receive(std::size_t limit, duration wait,
          const std::stop_token& stop) override {
    auto batch = join(stop).and_then(
      [&] { return consumer_->receive(limit, deadline_after(wait), stop); });
    was_refused_ = !batch && batch.error().code() == errc::login_refused;
    if (!batch && !consumer_->is_overdue())
      consumer_.reset();
    if (!batch && stop.stop_requested())
      return {};
    return batch;
  }

  expected<void> acknowledge() override {
    if (!consumer_)
      return refuse(errc::connect, "not connected to " + description());
    auto outcome = consumer_->commit(deadline_after(settings_.timeout));
    if (!outcome)
      consumer_.reset();
    return outcome;
  }

  bool has_read() const override { return consumer_ && consumer_->has_read(); }

  expected<void> check() override { return probe({}); }

  std::vector<log_entry> take_notices() override {
    return std::exchange(history_.notices, {});
  }

  std::string description() const override { return cluster_.description(); }

private:
  expected<void> probe(const std::stop_token& stop) {
    consumer reader{history_};
    return reader.open(cluster_, settings_, stop).and_then([&] {
      return reader.try_fetch(deadline_after(settings_.timeout), stop);
    });
  }

  expected<void> join(const std::stop_token& stop) {
    if (consumer_)
      return {};
    consumer_ = std::make_unique<consumer>(history_);
    // A member that gets no partitions would never learn that it may not read.
    return (was_refused_ ? probe(stop) : expected<void>{})
      .and_then([&] { return consumer_->open(cluster_, settings_, stop); })
      .and_then([this] {
        return consumer_->subscribe(deadline_after(settings_.timeout));
      });
  }

  configuration cluster_;
  source_settings settings_;
  group_history history_;
  bool was_refused_ = false;
  std::unique_ptr<consumer> consumer_;
};

} // namespace

expected<shared_source> make_source(std::string_view url,
                                    const source_settings& settings) {
  if (!is_topic_name(settings.topic))
    return refuse(errc::invalid_setting, std::string{topic_name_rule});
  if (settings.group.empty())
    return refuse(errc::invalid_setting, "a Kafka source needs a group's name");
  return configuration::parse(url).transform(
    [&](configuration cluster) -> shared_source {
      return std::make_shared<group_source>(std::move(cluster), settings);
    });
}

} // namespace inbox::kafka
