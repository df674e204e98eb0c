#include "inbox/memory/broker.hpp"

#include "inbox/memory/session.hpp"

namespace inbox::memory {

namespace {

class bus final : public database {
public:
  explicit bus(broker_settings settings)
    : store_{std::make_shared<store>(std::move(settings))} {}

  const inbox::dialect& speaks() const noexcept override { return dialect_; }
  std::unique_ptr<connection> connect() const override {
    return std::make_unique<session>(store_, description_);
  }
  const std::string& description() const noexcept override {
    return description_;
  }
  const table* messages() const noexcept override {
    return &memory::messages();
  }
  expected<void> send(const outgoing& message) const override {
    return check_no_job_options(message).and_then(
      [&] { return store_->publish(message); });
  }
  expected<std::shared_ptr<void>>
  subscribe(std::span<const shared_statements> queues,
            const news& wake) const override {
    return memory::subscribe(store_, queues, wake);
  }

private:
  std::shared_ptr<store> store_;
  std::string description_{"memory"};
  dialect dialect_{"memory"};
};

} // namespace

broker::broker(broker_settings settings)
  : to_{std::make_shared<const bus>(std::move(settings))} {}

publisher broker::as_publisher() const {
  return publisher{
    [to = to_](const outgoing& message) { return to->send(message); }};
}

} // namespace inbox::memory
