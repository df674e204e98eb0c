#pragma once

// Two distributed schemas in the cluster of INBOX_TEST_CITUS_URL. Without one,
// plain Postgres gets tables that stand in for Citus's catalog, so that the
// library sends it the statements for Citus.

#include <unistd.h>

#include <array>

#include "inbox/actors/service.hpp"
#include "inbox/migrate.hpp"
#include "inbox/postgres/pool.hpp"
#include "inbox/test/eventually.hpp"
#include "inbox/test/server.hpp"

namespace inbox::test {

class citus_fixture {
public:
  static const char* real_url() { return std::getenv("INBOX_TEST_CITUS_URL"); }
  static bool is_skipped() { return !real_url() && !postgres_url(); }

  citus_fixture() {
    run("CREATE SCHEMA " + home);
    if (!real_url())
      run("CREATE TABLE pg_dist_local_group AS SELECT 0 AS groupid; "
          "CREATE TABLE pg_dist_partition (logicalrelid oid, partmethod char, "
          "repmodel char, colocationid int)");
    for (const auto& schema : schemas) {
      run("CREATE SCHEMA " + schema);
      if (real_url())
        run("SELECT citus_schema_distribute('" + schema + "')");
      unbox(migrate(make_pool(), schema + ".inbox_jobs"));
      add_to_catalog(schema + ".inbox_jobs", "n");
    }
  }

  ~citus_fixture() {
    for (const auto& schema : {schemas[0], schemas[1], home})
      (void)try_to_run("DROP SCHEMA " + schema + " CASCADE");
  }

  [[nodiscard]] pool make_pool(const std::string& options = "") const {
    return postgres::pool(
      url_ + (url_.find('?') == std::string::npos ? "?" : "&") + entry_node_
        + "options=-csearch_path%3D" + home + options,
      {.size = 3, .sessions = {.statement_timeout = 1h}});
  }

  [[nodiscard]] service make_service() const {
    return service{make_pool(), {.log = [](const log_entry&) {}}};
  }

  [[nodiscard]] std::unique_ptr<connection> connect() const {
    auto database = unbox(make_pool().to)->connect();
    unbox(database->open());
    return database;
  }

  expected<execution> try_to_run(const std::string& text) {
    if (!database_ || database_->is_lost())
      database_ = connect();
    return database_->execute(text, {});
  }

  shared_rows run(const std::string& text) {
    return unbox(try_to_run(text)).rows;
  }

  /// -1 while the table's node is down.
  std::int64_t count(const std::string& rows) {
    const auto found = try_to_run("SELECT count(*) FROM " + rows);
    return found ? found->rows->at(0, 0).as_integer().value_or(-1) : -1;
  }

  bool reaches(const std::string& rows, std::int64_t wanted) {
    return eventually([&] { return count(rows) == wanted; }, 3min);
  }

  void add_to_catalog(const std::string& table, const std::string& method) {
    if (!real_url())
      run("INSERT INTO pg_dist_partition VALUES ('" + table + "'::regclass, '"
          + method + "', 's', 1)");
  }

  /// Later pools connect to a worker node.
  void enter_by_worker() {
    const auto found = run(
      real_url() ? "SELECT format('host=%s&port=%s&', nodename, nodeport) FROM "
                   "pg_dist_node WHERE groupid <> 0"
                 : "UPDATE pg_dist_local_group SET groupid = 1 RETURNING ''");
    entry_node_ = found->at(0, 0).as_text().value_or("");
  }

  /// The statement that moves a schema to another worker node.
  static std::string move_of(const std::string& schema) {
    if (!real_url())
      return "SELECT";
    return "SELECT citus_schema_move('" + schema
           + "', (SELECT min(nodeid) FROM pg_dist_node WHERE groupid NOT IN "
             "(0, "
             "(SELECT groupid FROM pg_dist_shard JOIN pg_dist_placement USING "
             "(shardid) WHERE shardstate = 1 AND logicalrelid = '"
           + schema + ".inbox_jobs'::regclass))))";
  }

  /// A schema that is not distributed.
  const std::string home = "citus_" + std::to_string(::getpid());
  const std::array<std::string, 2> schemas{home + "_a", home + "_b"};

private:
  std::string url_ = real_url() ? real_url() : postgres_url().value_or("");
  std::string entry_node_;
  std::unique_ptr<connection> database_;
};

} // namespace inbox::test
