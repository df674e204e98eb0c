#include "inbox/store/control_reader.hpp"

#include <algorithm>
#include <set>

#include "inbox/statements/driver.hpp"

namespace inbox {

namespace {

constexpr duration after_refusal = 1min;

/// A migration may move a queue table to another schema.
constexpr duration scope_lifetime = 1min;

std::set<std::string> awaited_lookups(const std::vector<control_scope>& all) {
  std::set<std::string> queries;
  for (const auto& scope : all)
    if (!scope.awaited_lookup().empty())
      queries.insert(scope.awaited_lookup());
  return queries;
}

} // namespace

std::size_t control_reader::watch(const table_name& queue_table) {
  const auto position = static_cast<std::size_t>(
    std::ranges::find(queue_tables_, queue_table) - queue_tables_.begin());
  if (position == queue_tables_.size())
    queue_tables_.push_back(queue_table);
  return position;
}

std::vector<control_reader::result> control_reader::read_all(connection& on,
                                                             instant now) {
  const auto is_located = locate(on, now);
  if (!is_located)
    return {queue_tables_.size(),
            result{.rows = std::unexpected(is_located.error()),
                   .is_refused = is_located.error().code() == errc::statement}};
  const auto stored = read_tables(on, now, *is_located);
  std::vector<result> results;
  for (const auto& scope : scopes_)
    results.push_back(result_for(scope, stored));
  return results;
}

expected<bool> control_reader::locate(connection& on, instant now) {
  if (!scopes_.empty() && now < expiry_)
    if (auto is_outdated = has_new_table(on); !is_outdated || !*is_outdated)
      return is_outdated;
  std::vector<control_scope> scopes;
  for (const auto& name : queue_tables_) {
    auto scope = control_scope::find(on, sql_, name);
    if (!scope)
      return std::unexpected(scope.error());
    scopes.push_back(std::move(*scope));
  }
  scopes_ = std::move(scopes);
  expiry_ = now + scope_lifetime;
  return true;
}

expected<bool> control_reader::has_new_table(connection& on) const {
  for (const auto& query : awaited_lookups(scopes_))
    if (const auto found = on.execute(query, {});
        !found || found->rows->size() > 0)
      return found.transform([](const execution&) { return true; });
  return false;
}

control_reader::stored_rows
control_reader::read_tables(connection& on, instant now, bool is_located) {
  std::erase_if(
    refusals_, [now](const auto& each) { return now >= each.second.retry_at; });
  stored_rows all;
  for (const auto& [key, refused] : refusals_)
    all.emplace(key, std::unexpected(refused.why));
  for (const auto& scope : scopes_) {
    const auto table = scope.home();
    const auto key = table.steering_lookup();
    if (!scope.has_home() || all.contains(key))
      continue;
    const auto& rows = all.emplace(key, table.read(on)).first->second;
    if (rows)
      continue;
    // A table that was found just now is not missing: its columns are wrong.
    const auto code = rows.error().code();
    if (code == errc::statement || (code == errc::schema && is_located))
      refusals_.emplace(
        key, refusal{.why = rows.error(), .retry_at = now + after_refusal});
    else if (code == errc::schema)
      expiry_ = now;
  }
  return all;
}

control_reader::result
control_reader::result_for(const control_scope& scope,
                           const stored_rows& all) const {
  if (!scope.has_home())
    return {.rows = lines{}, .blind_spot = scope.blind_spot()};
  const auto key = scope.home().steering_lookup();
  const auto& rows = all.at(key);
  if (!rows)
    return {.rows = rows, .is_refused = refusals_.contains(key)};
  return {.rows = scope.select(*rows)};
}

} // namespace inbox
