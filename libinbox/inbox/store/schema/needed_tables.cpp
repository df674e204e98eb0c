#include "inbox/store/schema/needed_tables.hpp"

#include <algorithm>
#include <format>

#include "inbox/statements/dialect.hpp"
#include "inbox/store/control/control_scope.hpp"
#include "inbox/store/schema/privileges.hpp"

namespace inbox::store {

namespace {

constexpr std::string_view create_by_migration
  = "; create it with inboxctl migrate, inbox::migrate or admin::create_tables";

failure unmet_need(const executor& tables, needs::used_table table,
                   std::string text) {
  return failure{errc::schema, std::move(text)}.on_table(
    own_table(*tables.of.name, table.name).qualified());
}

/// A probe of privileges finds nothing on a lost connection.
expected<privileges> find_missing(const executor& tables,
                                  const needs::grant& needed) {
  auto missing = missing_of(tables, needed);
  if (tables.database.is_lost())
    return refuse(errc::connection_lost,
                  std::format("the connection ended while {} was checked",
                              needed.table.name));
  return missing;
}

/// MySQL hides a table from a user without any privilege on it. Such a table
/// passes, because the feature may never use it.
expected<void> require_table(const executor& tables, std::string_view feature,
                             needs::used_table table) {
  const auto exists = tables.exists(table.name);
  if (!exists || *exists)
    return exists.transform([](bool) {});
  const auto forbidden = find_missing(tables, {needs::reader, table, "SELECT"});
  if (!forbidden || !forbidden->empty())
    return forbidden.transform([](const privileges&) {});
  return std::unexpected(
    unmet_need(tables, table,
               std::format("{} needs the table {}, which does not exist{}",
                           feature, table.name, create_by_migration)));
}

expected<void> require_grant(const executor& tables, std::string_view feature,
                             const needs::grant& needed) {
  const auto missing = find_missing(tables, needed);
  if (!missing)
    return std::unexpected(missing.error());
  if (missing->empty())
    return require_table(tables, feature, needed.table);
  return std::unexpected(unmet_need(
    tables, needed.table,
    std::format("{} needs the table {}, which this user may not use; run "
                "inboxctl migrate if it does not exist, and GRANT {} TO ...",
                feature, needed.table.name, missing->front())));
}

expected<void> require_task(const executor& tables, std::string_view feature,
                            needs::task user) {
  for (const auto& needed : needs::grants)
    if (needed.user == user)
      if (auto granted = require_grant(tables, feature, needed); !granted)
        return granted;
  return {};
}

/// Only its code knows whether a workflow has a mailbox or takes requests. So
/// the grants on those two tables are left to `doctor`.
expected<void> check_workflow_needs(const executor& tables) {
  if (!tables.of.queue->runs_workflows)
    return {};
  constexpr std::string_view feature = "a workflow or durable actor";
  return require_task(tables, feature, needs::workflows)
    .and_then([&] { return require_table(tables, feature, needs::messages); })
    .and_then([&] { return require_table(tables, feature, needs::replies); });
}

expected<void> check_rate_needs(const executor& tables,
                                const table_name& resolved) {
  if (!tables.of.queue->settings.most_a_minute)
    return {};
  if (tables.sql.table_lookup(resolved).empty())
    return refuse(errc::unsupported_form,
                  std::format("most_a_minute needs the table inbox_rates, and "
                              "{} has no tables; remove that limit",
                              tables.sql.name()));
  return require_task({tables.database, tables.sql, resolved}, "most_a_minute",
                      needs::limiter);
}

/// The three databases end a table's name with a quote or with the message.
bool names_table(std::string_view message, std::string_view table) noexcept {
  const auto at = message.find(table);
  if (at == std::string_view::npos)
    return false;
  message.remove_prefix(at + table.size());
  return message.empty() || message.starts_with('"')
         || message.starts_with('\'');
}

} // namespace

expected<void> check_needed_tables(const executor& tables) {
  const auto scope = control_scope::find(tables.database, tables.sql,
                                         *tables.of.name);
  if (!scope)
    return std::unexpected(scope.error());
  return scope->check_pauses_converted(tables.database)
    .and_then([&] { return check_workflow_needs(tables); })
    .and_then(
      [&] { return check_rate_needs(tables, scope->queue_table().name); });
}

std::string_view migration_advice(std::string_view message) noexcept {
  const bool is_shared = std::ranges::any_of(
    needs::grants, [message](const needs::grant& each) {
      return each.table != needs::jobs && each.table != needs::outbox
             && names_table(message, each.table.name);
    });
  return is_shared ? create_by_migration : std::string_view{};
}

} // namespace inbox::store
