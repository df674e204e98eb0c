#pragma once

// A real database whose use is counted, and which a test can make unreachable.

#include <atomic>

#include "inbox/statements/driver.hpp"

namespace inbox::test {

struct counted_database final : database {
  struct counted_connection final : connection {
    explicit counted_connection(const counted_database& source)
      : counts(source), inner{source.inner->connect()} {}

    expected<server_facts> open() override {
      ++counts.opens;
      return counts.is_down ? refuse(errc::connect, "down") : inner->open();
    }
    expected<execution> execute(std::string_view text,
                                std::span<const value> values) override {
      if (counts.is_down)
        inner->interrupt();
      auto done = inner->execute(text, values);
      ++counts.statements;
      return done;
    }
    expected<table_facts> examine(const subscription& queue,
                                  const table_name& name) override {
      ++counts.catalog_reads;
      return inner->examine(queue, name);
    }
    expected<void> prepare(const shared_statements& statements) override {
      return inner->prepare(statements);
    }
    trip_result run(const trip& request, time_point now) override {
      return inner->run(request, now);
    }
    expected<void> begin() override { return inner->begin(); }
    expected<void> commit() override {
      auto done = inner->commit();
      return counts.loses_commits ? refuse(errc::outcome_unknown, "lost")
                                  : done;
    }
    void roll_back() noexcept override { inner->roll_back(); }
    expected<time_point> clock() override { return inner->clock(); }
    bool is_lost() const noexcept override { return inner->is_lost(); }
    void interrupt() noexcept override { inner->interrupt(); }
    void limit_lock_waits(std::optional<duration> limit) override {
      inner->limit_lock_waits(limit);
    }

    const counted_database& counts;
    std::unique_ptr<connection> inner;
  };

  explicit counted_database(shared_database real) : inner{std::move(real)} {}

  std::unique_ptr<connection> connect() const override {
    return std::make_unique<counted_connection>(*this);
  }
  const dialect& speaks() const noexcept override { return inner->speaks(); }
  const std::string& description() const noexcept override {
    return inner->description();
  }
  bool has_one_writer() const noexcept override {
    return inner->has_one_writer();
  }

  shared_database inner;
  mutable std::atomic<int> opens{0};
  mutable std::atomic<int> statements{0};
  mutable std::atomic<int> catalog_reads{0};
  std::atomic<bool> is_down{false};
  std::atomic<bool> loses_commits{false}; ///< They succeed, unconfirmed.
};

} // namespace inbox::test
