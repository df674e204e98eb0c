#include "relay_stage.hpp"

#include "inbox/migrate.hpp"
#include "inbox/postgres/pool.hpp"
#include "postgres_link.hpp"

#include <format>

namespace bench {

namespace {

class standard_outbox_stage final : public stage {
public:
  standard_outbox_stage(std::shared_ptr<stage> server, relay_route route,
                        backlog records)
    : server_{std::move(server)}, route_{std::move(route)}, records_{records} {}

  inbox::expected<void> fill(std::size_t rows) override {
    return clear()
      .and_then([this] {
        return inbox::create_outbox(inbox::postgres::pool(route_.database_url),
                                    outbox_name);
      })
      .and_then([&](const auto&...) { return insert(rows); });
  }

  inbox::expected<void> clear() override {
    return run(std::format("SET client_min_messages = warning; DROP TABLE IF "
                           "EXISTS {}",
                           outbox_name))
      .and_then([this](const auto&) { return route_.open(route_.broker_url); })
      .and_then([](const auto& client) { return client->purge(); });
  }

  inbox::expected<std::size_t> left() override {
    return run(std::format("SELECT count(*) FROM {}", outbox_name))
      .transform([](const pg_result& counted) {
        return std::stoul(PQgetvalue(counted.get(), 0, 0));
      });
  }

  std::optional<inbox::duration> server_cpu() override {
    return server_->server_cpu();
  }
  inbox::expected<facts> about() override { return server_->about(); }

private:
  [[nodiscard]] inbox::expected<void> insert(std::size_t rows) const {
    if (records_ == backlog::none)
      return {};
    return run(std::format(
                 "INSERT INTO {} (name, partition_key, payload) SELECT '{}', "
                 "{}, repeat('x', {}) FROM generate_series(1, {}) AS n",
                 outbox_name, group_name,
                 records_ == backlog::without_keys ? "NULL"
                                                   : "'key-' || n % 1000",
                 record_size, rows))
      .and_then([this](const auto&) {
        return run(std::format("VACUUM (ANALYZE) {}", outbox_name));
      })
      .transform([](const auto&) {});
  }

  [[nodiscard]] inbox::expected<pg_result> run(const std::string& text) const {
    return pg_link::open(route_.database_url).and_then([&text](pg_link link) {
      return link.run(text);
    });
  }

  std::shared_ptr<stage> server_;
  relay_route route_;
  backlog records_;
};

} // namespace

std::shared_ptr<stage> outbox_stage(std::shared_ptr<stage> server,
                                    relay_route route, backlog records) {
  return std::make_shared<standard_outbox_stage>(std::move(server),
                                                 std::move(route), records);
}

std::string unique_source() {
  return std::format("bench-{}", inbox::host_now().time_since_epoch().count());
}

} // namespace bench
