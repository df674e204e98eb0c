#include <fmt/format.h>

#include "inbox/admin.hpp"
#include "inbox/job_queue.hpp"
#include "inbox/postgres/pool.hpp"

#include "databases.hpp"
#include "library.hpp"
#include "postgres_link.hpp"

namespace bench {

namespace {

/// A schema of its own also holds the workflow tables that `migrate` creates.
constexpr auto standard_bench_table = "inbox_bench_standard.jobs";

/// The standard table, exactly as `inboxctl init` creates it.
class standard_stage final : public stage {
public:
  /// @param server reports the server's settings and CPU time.
  standard_stage(std::shared_ptr<stage> server, std::string url)
    : server_{std::move(server)}, url_{std::move(url)} {}

  inbox::expected<void> fill(std::size_t rows) override {
    const auto insert = fmt::format(
      "INSERT INTO {} (queue, payload) SELECT '{}', repeat('x', {}) FROM "
      "generate_series(1, {})",
      standard_bench_table, group_name, payload_size, rows);
    return clear()
      .and_then([this] { return run("CREATE SCHEMA inbox_bench_standard"); })
      .and_then([this](const auto&) {
        return inbox::admin{inbox::postgres::pool(url_)}.migrate(
          standard_bench_table);
      })
      .and_then([&](const auto&) { return run(insert); })
      .and_then([this](const auto&) {
        return run(fmt::format("VACUUM (ANALYZE) {}", standard_bench_table));
      })
      .map([](const auto&) {});
  }

  inbox::expected<void> clear() override {
    return run("SET client_min_messages = warning; DROP SCHEMA IF EXISTS "
               "inbox_bench_standard CASCADE")
      .map([](const auto&) {});
  }

  /// Finished jobs stay in the table, and do not count.
  inbox::expected<std::size_t> left() override {
    return run(fmt::format("SELECT count(*) FROM {} WHERE status <> 'done'",
                           standard_bench_table))
      .map([](const pg_result& counted) {
        return std::stoul(PQgetvalue(counted.get(), 0, 0));
      });
  }

  std::optional<inbox::duration> server_cpu() override {
    return server_->server_cpu();
  }
  inbox::expected<facts> about() override { return server_->about(); }

private:
  /// Connects for each statement, so that a scenario that is not run holds no
  /// connection.
  inbox::expected<pg_result> run(const std::string& text) const {
    auto link = pg_link::open(url_);
    if (!link)
      return tl::make_unexpected(link.error());
    return link->run(text);
  }

  std::shared_ptr<stage> server_;
  std::string url_;
};

subject standard_service(std::string name, const std::string& url,
                         std::uint32_t workers) {
  return {.name = std::move(name),
          .connections = inbox::postgres::pool_settings{}.size,
          .drain = [url, workers](stopwatch& watch, tally& rows) {
            inbox::service service{inbox::postgres::pool(url)};
            serve_rows(service,
                       inbox::standard_queue(std::string{group_name},
                                             {.workers = workers},
                                             standard_bench_table),
                       rows);
            return drain(service, watch, rows);
          }};
}

constexpr auto parents_table = "inbox_bench_standard.parents";

inbox::expected<void> run_sql(const std::string& url, const std::string& text) {
  auto link = pg_link::open(url);
  if (!link)
    return tl::make_unexpected(link.error());
  return link->run(text).map([](const auto&) {});
}

/// Replaces the stage's jobs with as many children. Their parent has a table of
/// its own, so that they have the same ids.
inbox::expected<void> add_children(const std::string& url, inbox::admin& admin,
                                   std::size_t count) {
  const inbox::job_queue<std::string> parents{"parents", parents_table};
  const inbox::job_queue<std::string> children{std::string{group_name},
                                               standard_bench_table};
  const std::vector payloads(count, std::string(payload_size, 'x'));
  return run_sql(url, fmt::format("TRUNCATE {} RESTART IDENTITY",
                                  standard_bench_table))
    .and_then([&] { return admin.migrate(parents_table); })
    .and_then([&](const auto&) {
      return parents.enqueue_after(admin, "", {children.as_children(payloads)});
    })
    .and_then([&](const auto&) {
      return run_sql(url,
                     fmt::format("VACUUM (ANALYZE) {}", standard_bench_table));
    });
}

inbox::expected<void> check_parent_is_due(inbox::admin& admin) {
  const auto is_due = inbox::standard_queue("parents", {}, parents_table)
                        .and_then([&](const inbox::subscription& queue) {
                          return admin.has_work(queue);
                        });
  if (!is_due || *is_due)
    return is_due.map([](bool) {});
  return inbox::refuse(inbox::errc::statement, "the parent was not woken");
}

subject fan_in_service(const std::string& url) {
  auto children = standard_service("inbox, children of one parent", url, 4);
  children.drain = [url, plain = children.drain](stopwatch& watch,
                                                 tally& rows) {
    inbox::admin admin{inbox::postgres::pool(url)};
    return add_children(url, admin, rows.rows())
      .and_then([&] { return plain(watch, rows); })
      .and_then([&] { return check_parent_is_due(admin); });
  };
  return children;
}

} // namespace

scenario postgres_fan_in_scenario(std::shared_ptr<stage> server,
                                  const std::string& url) {
  return {.name = "postgres.fan_in",
          .on = std::make_shared<standard_stage>(std::move(server), url),
          .subjects = {fan_in_service(url),
                       standard_service("inbox, plain jobs", url, 4)},
          .most_rows = inbox::max_children};
}

scenario postgres_standard_scenario(std::shared_ptr<stage> server,
                                    const std::string& url) {
  return {.name = "postgres.standard",
          .on = std::make_shared<standard_stage>(std::move(server), url),
          .subjects = {standard_service("inbox", url, 4),
                       standard_service("inbox, 1 worker", url, 1)}};
}

} // namespace bench
