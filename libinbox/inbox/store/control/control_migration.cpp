#include "inbox/store/control/control_migration.hpp"

#include "inbox/store/executor.hpp"

namespace inbox {

namespace {

/// Lists the privileges of each role. `information_schema` would hide those of
/// other roles.
constexpr auto grants_query = R"(
SELECT string_agg(DISTINCT a.privilege_type, ', '),
  CASE a.grantee WHEN 0 THEN 'PUBLIC'
                 ELSE quote_ident(pg_get_userbyid(a.grantee)) END
FROM pg_class AS c,
  aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) AS a
WHERE c.oid = to_regclass($1)
  AND a.privilege_type IN ('SELECT', 'INSERT', 'UPDATE', 'DELETE')
GROUP BY a.grantee ORDER BY 2)";

/// Lists the GRANTs on the table $2 for the users of the job table $1.
constexpr auto first_grants_query = R"(
SELECT format('GRANT %s ON %s TO %s', a.privilege_type, $2::text,
  CASE a.grantee WHEN 0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END)
FROM pg_class AS c,
  aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) AS a
WHERE c.oid = to_regclass($1) AND pg_get_userbyid(a.grantee) <> current_user
  AND (a.privilege_type = 'SELECT'
       OR a.privilege_type IN ('INSERT', 'UPDATE', 'DELETE')
          AND has_schema_privilege(a.grantee, c.relnamespace, 'CREATE')))";

/// Returns a row if the schema $1 comes before the schema $2 in the path.
constexpr auto precedes_query = R"(
SELECT 1 FROM CAST(current_schemas(true) AS text[]) AS path
WHERE array_position(path, $1::text) < array_position(path, $2::text))";

class control_migration {
public:
  control_migration(connection& database, const dialect& sql, table_name from,
                    table_name to)
    : database_(database),
      sql_(sql),
      from_{std::move(from)},
      to_{std::move(to)} {}

  using statements = std::vector<std::string>;

  /// The statements that create and fill the new table.
  expected<statements> plan() const {
    const auto precedes = database_.execute(
      precedes_query, std::vector<value>{to_.schema(), from_.schema()});
    if (!precedes)
      return std::unexpected(precedes.error());
    return grants().transform([&](statements steps) {
      steps.insert(steps.begin(), create_statement());
      if (precedes->rows->size() > 0) {
        steps.push_back(copy_statement());
        steps.push_back(replan_statement());
      }
      return steps;
    });
  }

  /// @param locks keeps schedules from advancing in the old table meanwhile.
  expected<void> run(const statements& steps, bool locks) const {
    return store::transact(database_, [&] {
      return store::execute_all(database_,
                                statements(locks ? 1 : 0, lock_statement()))
        .and_then([this] {
          return control_table{sql_, to_}.exists(database_);
        })
        .and_then([&](bool exists) {
          return exists ? expected<void>{}
                        : store::execute_all(database_, steps);
        });
    });
  }

  /// Adds the whole migration to an error, for an administrator to run.
  failure with_script(const failure& why, const statements& steps) const {
    auto text = why.message() + "; have a user who may create tables run: "
                + "BEGIN; " + lock_statement() + "; ";
    for (const auto& step : steps)
      text.append(step).append("; ");
    return failure{why.code(), text + "COMMIT;"}
      .on_table(to_.qualified())
      .with_native(why.native());
  }

private:
  std::string lock_statement() const {
    return store::write(sql_, to_, "LOCK TABLE ? IN EXCLUSIVE MODE", {from_})
      .text;
  }

  /// Fails if the table exists, because a second copy of the rows would bring
  /// back pauses that were lifted since the first.
  std::string create_statement() const {
    constexpr std::string_view condition = "IF NOT EXISTS ";
    auto text = control_table{sql_, to_}.ddl();
    text.pop_back(); // the semicolon
    return text.erase(text.find(condition), condition.size());
  }

  /// Leaves out the rows that are known to belong to the old table's schema.
  std::string copy_statement() const {
    return store::write(sql_, to_,
                        "INSERT INTO {inbox_control} (kind, name, value) "
                        "SELECT kind, name, "
                        "CASE kind WHEN 'schedule' THEN value ELSE value || ' "
                        "(scoped)' END "
                        "FROM ? WHERE kind = 'schedule' OR (kind IN ('pause', "
                        "'cancel') AND "
                        "value NOT LIKE '% (scoped)')",
                        {from_})
      .text;
  }

  /// This GRANT gives no new privilege. It makes the server plan prepared
  /// statements again, which would otherwise stay on the old table.
  std::string replan_statement() const {
    return "GRANT SELECT ON " + sql_.quote_table(from_) + " TO CURRENT_USER";
  }

  expected<statements> grants() const {
    return database_
      .execute(grants_query, std::vector<value>{sql_.quote_table(from_)})
      .transform([this](const execution& found) {
        statements steps;
        for (std::size_t i = 0; i < found.rows->size(); ++i)
          steps.emplace_back("GRANT ")
            .append(found.rows->at(i, 0).as_octets().value_or(""))
            .append(" ON ")
            .append(sql_.quote_table(to_))
            .append(" TO ")
            .append(found.rows->at(i, 1).as_octets().value_or(""));
        return steps;
      });
  }

  connection& database_;
  const dialect& sql_;
  table_name from_;
  table_name to_;
};

} // namespace

void share_control_table(connection& database, const dialect& sql,
                         const table_name& queue_table) {
  if (sql.name() != "postgres")
    return;
  const auto grants = database.execute(
    first_grants_query,
    std::vector<value>{sql.quote_table(queue_table),
                       sql.quote_table(control_table_name(queue_table))});
  // Errors are left to `doctor`: another process may be granting the same.
  for (std::size_t at = 0; grants && at < grants->rows->size(); ++at)
    (void)database.execute(grants->rows->at(at, 0).as_octets().value_or(""),
                           {});
}

expected<void> migrate_control_table(connection& database, const dialect& sql,
                                     const table_name& legacy,
                                     const table_name& queue_table) {
  const control_table home{sql, queue_table};
  const control_migration migration{database, sql, legacy,
                                    control_table_name(queue_table)};
  const auto steps = migration.plan();
  if (!steps)
    return std::unexpected(steps.error());
  auto done = migration.run(*steps, true);
  // A role that may only read the old table may not lock it.
  if (!done && done.error().code() == errc::statement)
    done = migration.run(*steps, false);
  if (!done && home.exists(database).value_or(false))
    return {}; // another process was faster
  if (!done && is_control_refusal(done.error()))
    return std::unexpected(migration.with_script(done.error(), *steps));
  return done;
}

} // namespace inbox
