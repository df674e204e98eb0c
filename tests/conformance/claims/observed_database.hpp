// A real database that shows a test the orders of its claims.
#pragma once

#include <functional>

#include "inbox/statements/pool.hpp"
#include "inbox/test/conformance.hpp"

namespace inbox::test {

using order_observer = std::function<void(const claim_order&)>;

class observed_connection final : public connection {
public:
  observed_connection(std::unique_ptr<connection> inner, order_observer note)
    : inner_{std::move(inner)}, note_{std::move(note)} {}

  trip_result run(const trip& request, time_point now) override {
    if (request.claim)
      note_(*request.claim);
    return inner_->run(request, now);
  }

  expected<server_facts> open() override { return inner_->open(); }
  expected<void> prepare(const shared_statements& queue) override {
    return inner_->prepare(queue);
  }
  expected<execution> execute(std::string_view text,
                              std::span<const value> values) override {
    return inner_->execute(text, values);
  }
  expected<table_facts> examine(const subscription& queue,
                                const table_name& which) override {
    return inner_->examine(queue, which);
  }
  expected<void> begin() override { return inner_->begin(); }
  expected<void> commit() override { return inner_->commit(); }
  void roll_back() noexcept override { inner_->roll_back(); }
  expected<time_point> clock() override { return inner_->clock(); }
  [[nodiscard]] bool is_lost() const noexcept override {
    return inner_->is_lost();
  }
  void interrupt() noexcept override { inner_->interrupt(); }
  void limit_lock_waits(std::optional<duration> limit) override {
    inner_->limit_lock_waits(limit);
  }

private:
  std::unique_ptr<connection> inner_;
  order_observer note_;
};

class observed_database final : public database {
public:
  observed_database(shared_database inner, order_observer note)
    : inner_{std::move(inner)}, note_{std::move(note)} {}

  [[nodiscard]] std::unique_ptr<connection> connect() const override {
    return std::make_unique<observed_connection>(inner_->connect(), note_);
  }
  [[nodiscard]] const dialect& speaks() const noexcept override {
    return inner_->speaks();
  }
  [[nodiscard]] expected<std::unique_ptr<number_locks>> locks() const override {
    return inner_->locks();
  }
  [[nodiscard]] const std::string& description() const noexcept override {
    return inner_->description();
  }
  [[nodiscard]] bool has_one_writer() const noexcept override {
    return inner_->has_one_writer();
  }

private:
  shared_database inner_;
  order_observer note_;
};

/// @param note is called on the connections' threads.
inline pool observed(pool source, order_observer note) {
  source.to = std::make_shared<observed_database>(unbox(source.to),
                                                  std::move(note));
  return source;
}

} // namespace inbox::test
