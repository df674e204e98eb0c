#pragma once

#include "inbox/migrate.hpp"
#include "inbox/statements/driver.hpp"

#include "scenario.hpp"

namespace bench {

/// An empty standard table in any database, for subjects that add the jobs.
class producer_stage final : public stage {
public:
  /// @param server reports settings and CPU time, and owns SQLite's file.
  producer_stage(std::shared_ptr<stage> server, inbox::pool pool,
                 std::string database)
    : server_{std::move(server)},
      pool_{std::move(pool)},
      database_{std::move(database)} {}

  const inbox::pool& pool() const noexcept { return pool_; }
  std::string table() const {
    return database_ == "sqlite" ? "jobs" : "inbox_bench_caf.jobs";
  }

  inbox::expected<void> fill(std::size_t) override {
    return clear()
      .and_then([this] {
        return database_ == "sqlite"
                 ? server_->fill(0)
                 : run("CREATE SCHEMA inbox_bench_caf").transform([](auto) {});
      })
      .and_then([this] { return inbox::migrate(pool_, table()); })
      .transform([](const auto&...) {});
  }

  inbox::expected<void> clear() override {
    if (database_ == "sqlite")
      return server_->clear();
    const std::string drop = "DROP SCHEMA IF EXISTS inbox_bench_caf";
    return run(database_ == "postgres" ? drop + " CASCADE" : drop)
      .transform([](auto) {});
  }

  inbox::expected<std::size_t> left() override {
    return run("SELECT id FROM " + table() + " WHERE status <> 'done'");
  }

  std::optional<inbox::duration> server_cpu() override {
    return server_->server_cpu();
  }
  inbox::expected<facts> about() override { return server_->about(); }

private:
  /// @returns the number of rows in the result.
  inbox::expected<std::size_t> run(const std::string& text) const {
    return pool_.to.and_then([&text](const inbox::shared_database& database) {
      const auto connection = database->connect();
      return connection->open()
        .and_then([&](const auto&) { return connection->execute(text, {}); })
        .transform(
          [](const inbox::execution& done) { return done.rows->size(); });
    });
  }

  std::shared_ptr<stage> server_;
  inbox::pool pool_;
  std::string database_;
};

} // namespace bench
