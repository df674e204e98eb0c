#include "inbox/postgres/index_activity.hpp"

#include "inbox/statements/writer.hpp"

namespace inbox::postgres {

namespace {

/// Leaves out the connections' statements, which may contain secrets.
std::string describe_blockers(const std::string& pids) {
  return "SELECT 'these transactions must end first: ' || string_agg(concat("
         "'pid ', pid, ' of ' || usename, ' since ' || date_trunc('second', "
         "xact_start)), ', ') FROM (SELECT * FROM pg_stat_activity WHERE "
         "datname = current_database() AND pid <> pg_backend_pid() AND pid IN ("
         + pids + ") ORDER BY xact_start LIMIT 5) AS oldest";
}

} // namespace

/// Behind a pooler, only its text shows which process runs a statement.
index_step concurrent_step(const std::string& text) {
  return {.sql = text,
          .find_blockers = describe_blockers(
            "SELECT unnest(pg_blocking_pids(pid)) FROM pg_stat_activity WHERE "
            "wait_event_type = 'Lock' AND starts_with("
            + sql::quoted_text(text) + ", query)")};
}

/// The limit applies to each lock, and a statement can wait for three.
index_step locking_step(const std::string& text, const std::string& oid) {
  return {.sql = text,
          .limits = "SET LOCAL lock_timeout = 300; "
                    "SET LOCAL statement_timeout = 0; ",
          .find_blockers = describe_blockers(
            "SELECT pid FROM pg_locks WHERE granted AND relation = " + oid)};
}

/// A concurrent build releases the table just before its last commit, which
/// has changed the index's row by then. Autovacuum has no user.
expected<std::string> find_index_rival(inbox::connection& link,
                                       const std::string& oid) {
  auto found = link.execute(
    "SELECT 1 WHERE has_table_privilege('pg_locks', 'SELECT') AND "
    "has_table_privilege('pg_stat_activity', 'SELECT')",
    {});
  if (found && found->rows->size() > 0)
    found = link.execute(
      "SELECT 'the connection with pid ' || pid FROM pg_locks JOIN "
      "pg_stat_activity USING (pid) WHERE datname = current_database() AND "
      "pid <> pg_backend_pid() AND usesysid IS NOT NULL AND ((relation = "
        + oid
        + " AND mode = 'ShareUpdateExclusiveLock' AND query !~* "
          "'^ *(vacuum|analyze)') OR (locktype = 'advisory' AND classid = "
        + index_lock_class + " AND objid = " + oid
        + ") OR transactionid IN (SELECT xmax FROM pg_index WHERE indrelid = "
        + oid + ")) ORDER BY locktype DESC, pid LIMIT 1",
      {});
  return found.transform([](const execution& result) {
    return std::string{result.rows->size() == 0
                         ? ""
                         : result.rows->at(0, 0).as_octets().value_or("")};
  });
}

} // namespace inbox::postgres
