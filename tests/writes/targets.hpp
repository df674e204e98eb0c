#pragma once

// The columns of the table. A new target is one more entry in `all_targets`.

#include "connections.hpp"
#include "inbox/delivery/seen.hpp"
#include "inbox/mysql/client.hpp"
#include "inbox/test/queue_host.hpp"
#include "writer.hpp"

namespace inbox::test {

struct write_target {
  std::string name;
  /// Calls the body, and then commits or rolls back.
  std::function<void(const write_body&, bool commits)> run;
  bool can_roll_back = true;
  bool only_enqueues = false;
  /// Runs an `sql_statement`, so its calls return only "ran" or "refused".
  bool runs_statements = false;
};

template <class Db, class Client>
writer caller_writer(write_shop& shop, Client& client) {
  auto calls = writer_for(shop, client);
  calls.remember = [&client](const std::string& id) {
    return result_text(seen_before<Db>(client, id));
  };
  return calls;
}

inline write_target postgres_caller(write_shop& shop,
                                    const std::string& level) {
  const auto link = std::make_shared<pqxx::connection>(shop.url());
  return {
    .name = level, .run = [=, &shop](const write_body& body, bool commits) {
      pqxx::work work{*link};
      work.exec("SET TRANSACTION ISOLATION LEVEL " + level);
      work.exec("SET search_path = " + shop.queue.description.name().schema());
      body(caller_writer<postgres_db>(shop, work));
      if (commits)
        work.commit();
    }};
}

/// The transaction has its snapshot before the body runs.
inline write_target mysql_caller(write_shop& shop, const std::string& level) {
  const std::shared_ptr link = mysql::open_client(
    unbox(mysql::read_address(shop.url())), {});
  return {
    .name = level, .run = [=, &shop](const write_body& body, bool commits) {
      const mysql::statement_ptr text{link->createStatement()};
      // The default since MariaDB 11.6.2.
      text->execute(
        "SET autocommit = 1/*M!101108 , innodb_snapshot_isolation = ON*/");
      text->execute("SET SESSION TRANSACTION ISOLATION LEVEL " + level);
      text->execute("START TRANSACTION WITH CONSISTENT SNAPSHOT");
      body(caller_writer<mysql_db>(shop, *link));
      text->execute(commits ? "COMMIT" : "ROLLBACK");
    }};
}

inline write_target sqlite_caller(write_shop& shop) {
  return {.name = "IMMEDIATE",
          .run = [&shop](const write_body& body, bool commits) {
            const auto url = shop.url();
            SQLite::Database link{url.substr(url.find(':') + 1),
                                  SQLite::OPEN_READWRITE, 60'000};
            link.exec("BEGIN IMMEDIATE");
            body(caller_writer<sqlite_db>(shop, link));
            link.exec(commits ? "COMMIT" : "ROLLBACK");
          }};
}

/// The caller's transaction at each isolation level, which is its name.
inline std::vector<write_target> caller_targets(write_shop& shop) {
  if (is_sqlite(shop.where))
    return {sqlite_caller(shop)};
  const auto caller = is_postgres(shop.where) ? postgres_caller : mysql_caller;
  std::vector targets{caller(shop, "READ COMMITTED"),
                      caller(shop, "REPEATABLE READ"),
                      caller(shop, "SERIALIZABLE")};
  if (is_mariadb(shop.where))
    targets.push_back(caller(shop, "READ UNCOMMITTED"));
  return targets;
}

template <class Db, class Handle>
write_target c_api_caller(write_shop& shop,
                          std::shared_ptr<Handle> connection) {
  return {.name = "C API",
          .run = [=, &shop](const write_body& body, bool commits) {
            auto* const handle = connection.get();
            run_command(handle, begin_command(shop));
            body(caller_writer<Db>(shop, handle));
            run_command(handle, commits ? "COMMIT" : "ROLLBACK");
          }};
}

inline writer statement_writer(write_shop& shop, const other_client& client) {
  const auto format = format_of(shop, client);
  const auto run = [&client](const expected<sql_statement>& insert) {
    return insert.transform(client.run) ? "ran" : "refused";
  };
  writer calls;
  calls.enqueue = [=, &shop](const std::string& job,
                             const job_options& options) {
    return run(shop.jobs.insert_statement(format, job, options));
  };
  calls.send = [=, &shop](const job_signal& signal) {
    return run(signal_statement(format, shop.queue, signal));
  };
  calls.record = [=, &shop](const std::string& payload) {
    return run(shop.records.insert_statement(
      format, {.name = "events", .payload = payload}));
  };
  return calls;
}

inline write_target statement_caller(write_shop& shop,
                                     const other_client& client) {
  const auto run = [=, &shop](const write_body& body, bool commits) {
    client.command(begin_command(shop));
    body(statement_writer(shop, client));
    client.command(commits ? "COMMIT" : "ROLLBACK");
  };
  return {.name = client.name, .run = run, .runs_statements = true};
}

/// Serves the queues whose handler and step run `shop.body`.
template <class Db>
void serve_writers(write_shop& shop) {
  const auto write = [&shop](const std::string& end, transaction<Db>& lent) {
    (*shop.body)(writer_for(shop, lent));
    if (end != "commit")
      throw std::runtime_error{end};
  };
  shop.server->serve(shop.helpers, write, shop.settings());
  shop.server->serve(
    shop.steppers,
    [write](std::string end, steps& flow) -> workflow<int> {
      co_await flow.step("write",
                         [&](transaction<Db>& lent) { write(end, lent); });
      co_return 0;
    },
    shop.settings());
}

inline write_target job_of(write_shop& shop, std::string name,
                           const job_queue<std::string>& queue) {
  return {
    .name = std::move(name), .run = [&](const write_body& body, bool commits) {
      shop.body = &body;
      const auto id = unbox(
        queue.enqueue(*shop.server, commits ? "commit" : "roll back"));
      shop.await_end(id);
      CAF_CHECK_EQUAL(shop.column(id, "status"), commits ? "done" : "failed");
    }};
}

template <class Target>
write_target committing(write_shop& shop, std::string name, Target& target) {
  return {.name = std::move(name),
          .run = [&](const write_body& body,
                     bool) { body(writer_for(shop, target)); },
          .can_roll_back = false};
}

inline write_target queue_actor_target(write_shop& shop, queue_host<>& host) {
  const auto out = spawn_queue(host.system, shop.make_pool(), shop.jobs);
  writer calls;
  calls.enqueue = [&host, out](const std::string& job,
                               const job_options& options) {
    return result_text(host.put<enqueued_job>(out, job, options)
                         .transform([](enqueued_job added) {
                           return row_id{added.id, added.became};
                         }));
  };
  return {.name = "queue actor",
          .run = [calls](const write_body& body, bool) { body(calls); },
          .can_roll_back = false,
          .only_enqueues = true};
}

/// @pre the service has started, after `serve_writers`.
inline std::vector<write_target> all_targets(write_shop& shop,
                                             queue_host<>& host) {
  auto targets = caller_targets(shop);
  if (is_postgres(shop.where))
    targets.push_back(c_api_caller<postgres_db>(shop, open_libpq(shop)));
  if (is_sqlite(shop.where))
    targets.push_back(c_api_caller<sqlite_db>(shop, open_sqlite3(shop)));
  for (const auto& client : other_clients(shop))
    targets.push_back(statement_caller(shop, client));
  targets.push_back(job_of(shop, "handler", shop.helpers));
  targets.push_back(job_of(shop, "step", shop.steppers));
  targets.push_back(committing(shop, "admin", shop.operators));
  targets.push_back(committing(shop, "service", *shop.server));
  targets.push_back(queue_actor_target(shop, host));
  return targets;
}

} // namespace inbox::test
