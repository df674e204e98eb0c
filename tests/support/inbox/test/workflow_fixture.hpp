#pragma once

// A service with workflows in a place of its own. Included after CAF_SUITE.

#include <unistd.h>

#include <atomic>
#include <cstdlib>
#include <mutex>

#include "inbox/actors/service.hpp"
#include "inbox/test/eventually.hpp"
#include "inbox/test/place.hpp"
#include "inbox/test/unit.hpp"
#include "inbox/workflow.hpp"

namespace inbox::test {

class workflow_shop {
  std::unique_ptr<place> place_;

public:
  explicit workflow_shop(cell where)
    : place_{make_place(where, unique_name())},
      table{place_->table("inbox_jobs")},
      jobs{"jobs", table},
      helpers{"helpers", table},
      queue{unbox(jobs.to_subscription())},
      db{place_->client(30s)},
      operators{place_->make_pool({})} {
    place_->create(*db);
    unbox(operators.migrate(table));
    restart();
  }

  ~workflow_shop() {
    server.reset();
    operators = admin{pool{.to = refuse(errc::closed, "the test is over")}};
    db.reset();
    place_->clear_away();
  }

  /// Replaces the service with one that serves nothing yet.
  void restart() {
    server.reset();
    server.emplace(
      place_->make_pool({}),
      service_settings{.log = [](const log_entry&) {},
                       .clock = [this] { return host_now() + ahead.load(); }});
  }

  /// A failed attempt makes a dead letter.
  void start(workflow_handler function) {
    server->serve(jobs.to_subscription(settings()), std::move(function));
    unbox(server->start());
  }

  static subscription_settings settings() {
    return {.workers = 2, .poll_interval = 50ms, .max_attempts = 1};
  }

  value add(const std::string& payload = "x") {
    return unbox(jobs.enqueue(operators, payload));
  }

  std::string column(const value& id, const std::string& name) const {
    const auto found = db->ask("SELECT " + name
                               + " FROM inbox_jobs WHERE id = " + id_text(id));
    return found.at(0).at(0).value_or("NULL");
  }

  /// "name:state" for each step.
  std::string steps_of(const value& id) {
    std::string text;
    for (const auto& step : unbox(operators.steps(queue, id)))
      text += (text.empty() ? "" : " ") + step.name + ":"
              + std::string{to_string(step.state)};
    return text;
  }

  /// Waits until the job has these steps and no worker has it.
  void await_steps(const value& id, const std::string& wanted) {
    if (!eventually([&] {
          return steps_of(id) == wanted && column(id, "status") != "running";
        }))
      CAF_FAIL(steps_of(id)
               << " instead of " << wanted << "; " << column(id, "last_error"));
  }

  /// Waits for the job's end. @returns its result, or its last error.
  std::string await_end(const value& id) const {
    CAF_REQUIRE(eventually([&] {
      const auto status = column(id, "status");
      return status != "pending" && status != "running";
    }));
    return column(id, column(id, "status") == "done" ? "result" : "last_error");
  }

  /// Takes a running job's lease, as another process would. Any thread.
  void steal(const context& job) const {
    place_->client(30s)->run("UPDATE inbox_jobs SET attempts = attempts + 1 "
                             "WHERE id = "
                             + id_text(job.id()));
  }

  std::string name_of(const std::string& other) const {
    return place_->table(other);
  }

  /// A client beside `db`, for a lock that is kept.
  std::unique_ptr<raw_database> client() const { return place_->client(30s); }

  std::string url() const { return place_->url(); }

  pool make_pool(const reach& settings = {}) const {
    return place_->make_pool(settings);
  }

  shared_database database() const { return unbox(place_->make_pool({}).to); }

  std::string table;
  job_queue<std::string> jobs;
  job_queue<std::string> helpers;
  subscription queue;
  std::unique_ptr<raw_database> db;
  admin operators;
  std::atomic<duration> ahead{duration{}};
  std::optional<service> server;

private:
  static std::string unique_name() {
    static int count = 0;
    return "workflows_" + std::to_string(::getpid()) + "_"
           + std::to_string(++count);
  }
};

/// Whether the tests have a server for that cell. Fails in CI if not.
inline bool has_server(cell where) {
  const auto* variable = is_postgres(where) ? "INBOX_TEST_POSTGRES_URL"
                                            : "INBOX_TEST_MYSQL_URL";
  if (is_sqlite(where) || std::getenv(variable))
    return true;
  if (std::getenv("CI"))
    CAF_FAIL(variable << " is not set");
  CAF_MESSAGE("SKIPPED: " << variable << " is not set");
  return false;
}

inline void run_in(cell where, void (*body)(workflow_shop&)) {
  if (!has_server(where))
    return;
  CAF_MESSAGE(to_string(where));
  workflow_shop shop{where};
  body(shop);
}

inline void on_each_database(void (*body)(workflow_shop&)) {
  for (const auto where :
       {cell::sqlite_lease, cell::postgres_lease, cell::mariadb_lease})
    run_in(where, body);
}

} // namespace inbox::test
