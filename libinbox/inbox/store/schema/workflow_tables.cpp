#include "inbox/store/schema/workflow_tables.hpp"

#include "inbox/store/control/processes.hpp"

namespace inbox {

namespace {

constexpr std::int64_t workflow_version = 1;

/// Released columns and keys never change. Only MySQL and MariaDB read the
/// comments, and for them LONG VARCHAR means text of up to 16 MiB.
constexpr std::array workflow_version_1{
  "CREATE TABLE IF NOT EXISTS {inbox_fan_outs} (\n"
  "  fan_out_key {text:32} NOT NULL,\n"
  "  run_id {text:255} NOT NULL,\n"
  "  name {text:255} NOT NULL,\n"
  "  remaining BIGINT NOT NULL,\n"
  "  added_us BIGINT NOT NULL,\n"
  "  parent /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */ NOT NULL,\n"
  "  PRIMARY KEY (fan_out_key),\n"
  "  UNIQUE (run_id, name)\n){options}",
  "CREATE TABLE IF NOT EXISTS {inbox_children} (\n"
  "  fan_out_key {text:32} NOT NULL,\n"
  "  ordinal BIGINT NOT NULL,\n"
  "  queue {text:255} NOT NULL,\n"
  "  job_table {text:255} NOT NULL,\n"
  "  job_id /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */ NOT NULL,\n"
  "  state {text:32} NOT NULL,\n"
  "  outcome /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */,\n"
  "  PRIMARY KEY (fan_out_key, ordinal)\n){options}{spare_room}",
  "CREATE TABLE IF NOT EXISTS {inbox_steps} (\n"
  "  run_id {text:64} NOT NULL,\n"
  "  kind {text:16} NOT NULL,\n"
  "  name {text:200} NOT NULL,\n"
  "  state {text:16} NOT NULL,\n"
  "  position INTEGER NOT NULL,\n"
  "  result /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */,\n"
  "  started_at BIGINT NOT NULL,\n"
  "  due_at BIGINT,\n"
  "  ended_at BIGINT,\n"
  "  PRIMARY KEY (run_id, kind, name)\n){options}",
  "CREATE TABLE IF NOT EXISTS {inbox_workflow_versions} (\n"
  "  version INTEGER NOT NULL PRIMARY KEY\n){options}",
  "INSERT INTO {inbox_workflow_versions} (version) SELECT 1 FROM (SELECT 1 AS "
  "n) AS one WHERE NOT EXISTS (SELECT 1 FROM {inbox_workflow_versions})"};

/// The version stays 1, because programs of that version work beside this
/// table, and this library touches it only for a workflow that has a mailbox.
constexpr auto messages_table
  = "CREATE TABLE IF NOT EXISTS {inbox_messages} (\n"
    "  run_id {text:64} NOT NULL,\n"
    "  topic {text:200} NOT NULL,\n"
    "  ordinal BIGINT NOT NULL,\n"
    "  message_key {text:200},\n"
    "  body /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */,\n"
    "  start_payload /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */,\n"
    "  PRIMARY KEY (run_id, topic, ordinal),\n"
    "  UNIQUE (run_id, message_key)\n){options}";

/// It is touched only for a workflow that takes requests. The unique constraint
/// is the index for pruning, and the nonce exists for its sake.
constexpr auto replies_table
  = "CREATE TABLE IF NOT EXISTS {inbox_replies} (\n"
    "  request_key {text:200} NOT NULL,\n"
    "  actor_key VARCHAR /*! (1020) CHARACTER SET binary */ NOT NULL,\n"
    "  job_table {text:255} NOT NULL,\n"
    "  reply /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */,\n"
    "  error /*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */,\n"
    "  error_code {text:32},\n"
    "  expires_at BIGINT NOT NULL,\n"
    "  nonce BIGINT NOT NULL,\n"
    "  PRIMARY KEY (request_key, actor_key, job_table),\n"
    "  UNIQUE (expires_at, nonce)\n){options}";

} // namespace

bool uses_workflow_tables(const table& jobs) noexcept {
  return jobs.has(column_role::run_id) || jobs.has(column_role::parent);
}

std::optional<std::string> find_workflow_obstacle(const table& jobs) {
  using enum column_role;
  for (const auto role : {locked_until, retry_after, run_id, attempt})
    if (!jobs.has(role))
      return "workflows need a column with the role "
             + std::string{to_string(role)}
             + "; add one, or use the standard table";
  if (const auto* key = jobs.find(unique_key); key && key->replaces)
    return "workflows cannot run in a table whose unique key replaces jobs, "
           "because a new job would abandon the steps and children of a "
           "waiting workflow; remove replaces, or use another table";
  return std::nullopt;
}

std::vector<std::string> workflow_ddl(const dialect& sql,
                                      const table_name& jobs) {
  std::vector<std::string> statements;
  for (const auto* text : workflow_version_1)
    statements.push_back(store::write(sql, jobs, text).text);
  statements.push_back(store::write(sql, jobs, messages_table).text);
  statements.push_back(store::write(sql, jobs, replies_table).text);
  statements.push_back(store::write(sql, jobs, store::processes_table).text);
  return statements;
}

expected<bool> has_workflow_tables(const store::executor& tables) {
  if (auto found = tables.exists("inbox_workflow_versions"); !found || !*found)
    return found;
  return tables.rows("SELECT MAX(version) FROM {inbox_workflow_versions}")
    .and_then([](const std::vector<row>& found) -> expected<bool> {
      const auto stored = found.front().at(0).as_integer().value_or(0);
      if (stored <= workflow_version)
        return stored == workflow_version;
      return refuse(errc::schema, "the workflow tables have version "
                                    + std::to_string(stored)
                                    + ", but this program uses version "
                                    + std::to_string(workflow_version)
                                    + "; upgrade libinbox and inboxctl");
    });
}

} // namespace inbox
