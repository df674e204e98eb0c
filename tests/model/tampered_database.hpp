#pragma once

// A real database whose clock is the test's, and some of whose statements fail
// or find nothing.

#include <mutex>

#include "inbox/statements/driver.hpp"

namespace inbox::model {

struct tampering {
  /// The next statement with this text in a value gets `errc::timed_out`, if it
  /// adds to a mailbox.
  std::string stalled_value{};
  /// Statements with this text find no rows, if their transaction has had one
  /// with `blinded_after`.
  std::string blinded{};
  std::string blinded_after{};
};

class tampered_database final : public database {
public:
  tampered_database(shared_database real, clock_source clock)
    : real_{std::move(real)}, clock_{std::move(clock)} {}

  void tamper(tampering changes) {
    const std::scoped_lock lock{mutex_};
    changes_ = std::move(changes);
  }

  [[nodiscard]] std::unique_ptr<connection> connect() const override {
    return std::make_unique<link>(*this);
  }
  [[nodiscard]] const dialect& speaks() const noexcept override {
    return real_->speaks();
  }
  [[nodiscard]] const std::string& description() const noexcept override {
    return real_->description();
  }
  [[nodiscard]] bool has_one_writer() const noexcept override {
    return real_->has_one_writer();
  }
  [[nodiscard]] bool shares_commits() const noexcept override {
    return real_->shares_commits();
  }

private:
  using values = std::span<const value>;

  class link final : public connection {
  public:
    explicit link(const tampered_database& source)
      : source_{source}, real_{source.real_->connect()} {}

    expected<execution> execute(std::string_view text, values bound) override {
      return change(text, bound).and_then([&](const std::string& changed) {
        return real_->execute(changed, bound);
      });
    }
    expected<void> execute_pipelined(std::string_view text,
                                     values bound) override {
      return change(text, bound).and_then([&](const std::string& changed) {
        return real_->execute_pipelined(changed, bound);
      });
    }
    expected<void> read_pipelined(
      std::string_view text, values bound,
      const std::function<void(const execution&)>& on_result) override {
      return change(text, bound).and_then([&](const std::string& changed) {
        return real_->read_pipelined(changed, bound, on_result);
      });
    }
    expected<void> begin() override {
      statements_.clear();
      return real_->begin();
    }
    expected<void> begin_pipelined() override {
      statements_.clear();
      return real_->begin_pipelined();
    }
    expected<void> commit() override {
      statements_.clear();
      return real_->commit();
    }
    expected<time_point> clock() override { return source_.clock_(); }

    expected<server_facts> open() override { return real_->open(); }
    expected<void> prepare(const shared_statements& statements) override {
      return real_->prepare(statements);
    }
    expected<table_facts> examine(const subscription& queue,
                                  const table_name& name) override {
      return real_->examine(queue, name);
    }
    [[nodiscard]] bool resumes_claims() const noexcept override {
      return real_->resumes_claims();
    }
    trip_result run(const trip& request, time_point now) override {
      return real_->run(request, now);
    }
    std::optional<std::vector<trip_result>>
    run_as_one(std::span<const trip* const> requests, time_point now) override {
      return real_->run_as_one(requests, now);
    }
    void roll_back() noexcept override { real_->roll_back(); }
    std::unique_ptr<lent_client> lend() override { return real_->lend(); }
    [[nodiscard]] bool is_lost() const noexcept override {
      return real_->is_lost();
    }
    void interrupt() noexcept override { real_->interrupt(); }
    void limit_lock_waits(std::optional<duration> limit) override {
      real_->limit_lock_waits(limit);
    }

  private:
    static bool has(std::string_view text, std::string_view part) {
      return text.find(part) != std::string_view::npos;
    }

    expected<std::string> change(std::string_view text, values bound) {
      const std::scoped_lock lock{source_.mutex_};
      auto& [stalled, blinded, after] = source_.changes_;
      const auto is_stalled = [&stalled = stalled](const value& one) {
        return has(one.view().as_octets().value_or(""), stalled);
      };
      if (!stalled.empty() && has(text, "INSERT") && has(text, "inbox_messages")
          && std::ranges::any_of(bound, is_stalled)) {
        stalled.clear();
        real_->interrupt();
        return refuse(errc::timed_out, "the statement took too long");
      }
      if (blinded.empty())
        return std::string{text};
      statements_ += text;
      if (text.starts_with("SELECT") && has(text, blinded)
          && has(statements_, after))
        return "SELECT * FROM (" + std::string{text} + ") AS found WHERE 1 = 0";
      return std::string{text};
    }

    const tampered_database& source_;
    std::unique_ptr<connection> real_;
    std::string statements_; ///< of the open transaction
  };

  shared_database real_;
  clock_source clock_;
  mutable std::mutex mutex_;
  mutable tampering changes_;
};

} // namespace inbox::model
