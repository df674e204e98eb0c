#include <algorithm>
#include <cctype>
#include <utility>

#include "inbox/nats/consumer.hpp"
#include "inbox/nats/transport.hpp"

namespace inbox::nats {

namespace {

class jetstream_source final : public source {
public:
  jetstream_source(address target, source_settings settings)
    : target_{std::move(target)}, settings_{std::move(settings)} {}

  expected<std::vector<outgoing>>
  receive(std::size_t limit, duration wait,
          const std::stop_token& stop) override {
    using clock = std::chrono::steady_clock;
    if (limit == 0 || stop.stop_requested())
      return {};
    if (auto connected = connect(); !connected)
      return std::unexpected(connected.error());
    const auto start = clock::now();
    for (auto left = wait;;) {
      auto batch = consumer_->next(limit, std::min<duration>(left, wait_slice));
      if (!batch)
        consumer_.reset();
      left = wait - std::chrono::ceil<duration>(clock::now() - start);
      if (!batch || !batch->empty() || left <= 0s || stop.stop_requested())
        return batch;
    }
  }

  expected<void> acknowledge() override {
    auto done = consumer_ ? consumer_->acknowledge() : expected<void>{};
    if (!done)
      consumer_.reset();
    return done;
  }

  bool has_read() const override { return consumer_ && consumer_->has_read(); }

  expected<void> check() override {
    connection server;
    return server.open(target_, settings_.timeout)
      .and_then([&] {
        for (auto& risk : server.find_risks(settings_.topic))
          notices_.push_back({.level = log_level::warning,
                              .text = std::move(risk),
                              .fields = {}});
        return server.find_stream(settings_.topic);
      })
      .transform([](const std::string&) {});
  }

  std::vector<log_entry> take_notices() override {
    return std::exchange(notices_, {});
  }

  std::string description() const override { return target_.description; }

private:
  expected<void> connect() {
    if (consumer_)
      return {};
    auto fresh = std::make_unique<pull_consumer>(settings_);
    return fresh->open(target_).transform(
      [&] { consumer_ = std::move(fresh); });
  }

  address target_;
  source_settings settings_;
  std::unique_ptr<pull_consumer> consumer_;
  std::vector<log_entry> notices_;
};

bool is_group_name(std::string_view name) {
  return !name.empty() && std::ranges::all_of(name, [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '_';
  });
}

} // namespace

expected<shared_source> make_source(std::string_view url,
                                    const source_settings& settings) {
  if (!is_group_name(settings.group))
    return refuse(errc::invalid_setting,
                  "the group of a NATS source consists of letters, digits, "
                  "- and _");
  return check_subject(settings.topic, true)
    .and_then([&] { return read_address(url); })
    .transform([&](address target) -> shared_source {
      return std::make_shared<jetstream_source>(std::move(target), settings);
    });
}

} // namespace inbox::nats
