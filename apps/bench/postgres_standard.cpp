#include <format>
#include <future>

#include "inbox/admin.hpp"
#include "inbox/job_queue.hpp"
#include "inbox/postgres/pool.hpp"

#include "databases.hpp"
#include "library.hpp"
#include "postgres_workers.hpp"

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
    const auto insert = std::format(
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
        return run(std::format("VACUUM (ANALYZE) {}", standard_bench_table));
      })
      .transform([](const auto&) {});
  }

  inbox::expected<void> clear() override {
    return run("SET client_min_messages = warning; DROP SCHEMA IF EXISTS "
               "inbox_bench_standard CASCADE")
      .transform([](const auto&) {});
  }

  /// Finished jobs stay in the table, and do not count.
  inbox::expected<std::size_t> left() override {
    return run(std::format("SELECT count(*) FROM {} WHERE status <> 'done'",
                           standard_bench_table))
      .transform([](const pg_result& counted) {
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
      return std::unexpected(link.error());
    return link->run(text);
  }

  std::shared_ptr<stage> server_;
  std::string url_;
};

subject standard_service(std::string name, const std::string& url,
                         std::uint32_t workers, bool deletes = false) {
  return {.name = std::move(name),
          .connections = inbox::postgres::pool_settings{}.size,
          .drain = [url, workers, deletes](stopwatch& watch, tally& rows) {
            inbox::service service{inbox::postgres::pool(url)};
            serve_rows(service,
                       inbox::standard_queue(
                         std::string{group_name},
                         {.workers = workers, .delete_when_done = deletes},
                         standard_bench_table),
                       rows);
            return drain(service, watch, rows);
          }};
}

/// Settles the last hundred jobs and claims the next in one statement. All jobs
/// of the stage have the same due time, so the last id is a sufficient mark.
std::string settle_and_claim_text(bool deletes) {
  return std::format(
    "WITH settled AS ({1} WHERE id = ANY($1::bigint[]) AND attempts = 1) "
    "UPDATE {0} SET status = 'running', attempts = attempts + 1, locked_until "
    "= now() + interval '30 s' WHERE ctid = ANY(ARRAY(SELECT ctid FROM {0} "
    "WHERE queue = '{2}' AND priority = 0 AND finished_at IS NULL AND "
    "locked_until IS NULL AND (run_at, id) > ($2::timestamptz, $3::bigint) "
    "ORDER BY run_at, id LIMIT 100 FOR NO KEY UPDATE SKIP LOCKED)) "
    "RETURNING id, run_at, payload",
    standard_bench_table,
    deletes ? std::format("DELETE FROM {}", standard_bench_table)
            : std::format("UPDATE {} SET status = 'done', finished_at = now(), "
                          "locked_until = NULL",
                          standard_bench_table),
    group_name);
}

inbox::expected<void> drain_standard(pg_link& link, tally& rows) {
  std::string held = "{}";
  std::string due = "-infinity";
  std::int64_t last_id = 0;
  do {
    const auto mark = std::to_string(last_id);
    const auto claimed = link.run_prepared(
      "next", std::array{held.c_str(), due.c_str(), mark.c_str()});
    if (!claimed)
      return std::unexpected(claimed.error());
    const auto ids = handle(*claimed, rows);
    held = std::format("{{{:n:}}}", ids);
    if (!ids.empty()) {
      due = inbox::to_rfc3339(time_at(*claimed, 0, 1));
      last_id = std::ranges::max(ids);
    }
  } while (held != "{}");
  return {};
}

inbox::expected<pg_link> open_standard_loop(const std::string& url,
                                            bool deletes) {
  return pg_link::open(url).and_then([deletes](pg_link link) {
    return link
      .run("SET plan_cache_mode = force_generic_plan; SET enable_seqscan = off;"
           "SET enable_bitmapscan = off; SET jit = off")
      .and_then([&](const pg_result&) {
        return link.prepare("next", settle_and_claim_text(deletes));
      })
      .transform([&link] { return std::move(link); });
  });
}

/// Two connections, as a queue of the library uses.
subject standard_loop(const std::string& url, bool deletes) {
  return {.name = "fused_mark",
          .connections = 2,
          .drain = [url, deletes](stopwatch& watch,
                                  tally& rows) -> inbox::expected<void> {
            auto first = open_standard_loop(url, deletes);
            auto second = open_standard_loop(url, deletes);
            if (!first || !second)
              return std::unexpected((first ? second : first).error());
            watch.start();
            auto other = std::async(std::launch::async, [&] {
              return drain_standard(*second, rows);
            });
            auto done = drain_standard(*first, rows);
            done = other.get().and_then([&done] { return done; });
            watch.stop();
            return done;
          }};
}

constexpr auto parents_table = "inbox_bench_standard.parents";

inbox::expected<void> run_sql(const std::string& url, const std::string& text) {
  auto link = pg_link::open(url);
  if (!link)
    return std::unexpected(link.error());
  return link->run(text).transform([](const auto&) {});
}

/// Replaces the stage's jobs with as many children. Their parent has a table of
/// its own, so that they have the same ids.
inbox::expected<void> add_children(const std::string& url, inbox::admin& admin,
                                   std::size_t count) {
  const inbox::job_queue<std::string> parents{"parents", parents_table};
  const inbox::job_queue<std::string> children{std::string{group_name},
                                               standard_bench_table};
  const std::vector payloads(count, std::string(payload_size, 'x'));
  return run_sql(url, std::format("TRUNCATE {} RESTART IDENTITY",
                                  standard_bench_table))
    .and_then([&] { return admin.migrate(parents_table); })
    .and_then([&](const auto&) {
      return parents.enqueue_after(admin, "", {children.as_children(payloads)});
    })
    .and_then([&](const auto&) {
      return run_sql(url,
                     std::format("VACUUM (ANALYZE) {}", standard_bench_table));
    });
}

inbox::expected<void> check_parent_is_due(inbox::admin& admin) {
  const auto is_due = inbox::standard_queue("parents", {}, parents_table)
                        .and_then([&](const inbox::subscription& queue) {
                          return admin.has_work(queue);
                        });
  if (!is_due || *is_due)
    return is_due.transform([](bool) {});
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
                       standard_service("inbox, 1 worker", url, 1),
                       standard_loop(url, false)}};
}

scenario postgres_deleting_scenario(std::shared_ptr<stage> table,
                                    const std::string& url) {
  return {.name = "postgres.standard.deleting",
          .on = std::move(table),
          .subjects = {standard_service("inbox", url, 4, true),
                       standard_loop(url, true)}};
}

} // namespace bench
