#include "inbox/actors/sessions/schema_watch.hpp"

#include <algorithm>

namespace inbox::actors {

namespace {

std::string text_with_fix(const finding& found) {
  return found.fix.empty() ? found.text : found.text + "; " + found.fix;
}

/// The first error in the queue's own table. An error in the dead-letter table
/// holds back only the jobs that would move there.
expected<std::optional<failure>> find_claim_blocker(connection& database,
                                                    subscription queue) {
  queue.settings.dead_letter.reset();
  return examine(database, queue)
    .transform([&](const examination& seen) -> std::optional<failure> {
      const auto error = std::ranges::find(seen.found, finding::level::fault,
                                           &finding::how);
      if (error == seen.found.end())
        return std::nullopt;
      return failure{errc::schema,
                     "the table has changed, and the queue waits until this is "
                     "fixed: "
                       + text_with_fix(*error)}
        .in_subscription(queue.name)
        .on_table(queue.description.name().qualified());
    });
}

bool is_strict_superset(const std::vector<std::string>& larger,
                        const std::vector<std::string>& smaller) {
  return larger.size() > smaller.size()
         && std::ranges::all_of(smaller, [&](const std::string& name) {
              return std::ranges::find(larger, name) != larger.end();
            });
}

} // namespace

schema_watch::schema_watch(connection& database, shared_statements statements,
                           const dialect& speaks,
                           const online_changes& versions, log_sink log)
  : original_{std::move(statements)},
    dialect_(speaks),
    versions_(versions),
    log_{std::move(log)},
    verdict_{.statements = original_, .refusal = std::nullopt},
    version_{
      read_version(database, scope::both_tables).value_or(table_versions{})},
    next_check_{std::chrono::steady_clock::now() + interval} {}

shared_statements schema_watch::statements() const {
  const std::lock_guard lock{mutex_};
  return verdict_.statements;
}

bool schema_watch::is_due() const {
  const std::lock_guard lock{mutex_};
  return verdict_.refusal || std::chrono::steady_clock::now() >= next_check_;
}

bool schema_watch::is_unchanged(connection& database, scope tables) {
  const auto version = read_version(database, tables);
  return version && confirm(*version, tables);
}

expected<schema_watch::verdict> schema_watch::check(connection& database,
                                                    scope tables) {
  auto version = read_version(database, tables);
  const bool is_confirmed = version && confirm(*version, tables);
  // An examination covers both tables, and so records both versions.
  if (version && !is_confirmed && tables == scope::queue_table
      && original_->of().dead_letter_table())
    version = read_version(database, scope::both_tables);
  if (!version && database.is_lost())
    return std::unexpected(version.error());
  if (version && !is_confirmed)
    if (auto seen = reexamine(database, *version); seen || database.is_lost())
      return seen;
  const std::lock_guard lock{mutex_};
  return verdict_;
}

void schema_watch::distrust() {
  const std::lock_guard lock{mutex_};
  is_trusted_ = false;
  next_check_ = {};
}

/// A lasting error, such as that of a missing table, counts as a version too.
expected<schema_watch::table_versions>
schema_watch::read_version(connection& database, scope tables) const {
  const auto read = [&](const table_name& name) -> expected<std::string> {
    auto version = versions_.schema_version(database, name);
    if (!version && version.error().is_refusal())
      return version.error().message();
    return version;
  };
  const auto queue = read(original_->description().name());
  if (!queue)
    return std::unexpected(queue.error());
  const auto dead = original_->of().dead_letter_table();
  if (!dead || tables == scope::queue_table)
    return table_versions{.queue = *queue, .dead_letter = {}};
  return read(*dead).transform([&](const std::string& version) {
    return table_versions{.queue = *queue, .dead_letter = version};
  });
}

bool schema_watch::confirm(const table_versions& version, scope tables) {
  const std::lock_guard lock{mutex_};
  if (!is_trusted_ || version.queue != version_.queue
      || (tables == scope::both_tables && version != version_))
    return false;
  next_check_ = std::chrono::steady_clock::now() + interval;
  return true;
}

expected<schema_watch::verdict>
schema_watch::reexamine(connection& database, const table_versions& version) {
  const auto& queue = original_->of();
  return examine(database, queue).and_then([&](const examination& seen) {
    if (is_healthy(seen.found)) {
      warn(seen.found);
      return accept(seen, version);
    }
    return find_claim_blocker(database, queue)
      .and_then([&](std::optional<failure> refusal) -> expected<verdict> {
        if (refusal)
          return distrust(std::move(refusal));
        warn(seen.found);
        return adopt_added_columns(seen, version).transform([this] {
          return distrust(std::nullopt);
        });
      });
  });
}

/// Builds new statements even if their text is the same, because connections
/// keep what they know of a table with its statements.
expected<schema_watch::verdict>
schema_watch::accept(const examination& seen, const table_versions& version) {
  const std::lock_guard lock{mutex_};
  if (version != version_
      || seen.of.moved.columns != verdict_.statements->of().moved.columns) {
    auto rebuilt = dialect_.build(seen.of);
    if (!rebuilt)
      return std::unexpected(rebuilt.error());
    verdict_.statements = std::move(*rebuilt);
  }
  verdict_.refusal.reset();
  version_ = version;
  is_trusted_ = true;
  next_check_ = std::chrono::steady_clock::now() + interval;
  return verdict_;
}

/// The old statements would move a job without its added columns. With them,
/// the server rejects a move that the dead-letter table cannot hold, and the
/// job waits.
expected<void>
schema_watch::adopt_added_columns(const examination& seen,
                                  const table_versions& version) {
  const std::lock_guard lock{mutex_};
  if (!is_strict_superset(seen.of.moved.columns,
                          verdict_.statements->of().moved.columns))
    return {};
  return dialect_.build(seen.of).transform([&](shared_statements rebuilt) {
    verdict_.statements = std::move(rebuilt);
    version_ = version;
    is_trusted_ = false;
  });
}

/// Keeps the statements. New ones could leave out a column that the
/// dead-letter table lacks, and so lose its values.
schema_watch::verdict schema_watch::distrust(std::optional<failure> refusal) {
  const std::lock_guard lock{mutex_};
  verdict_.refusal = std::move(refusal);
  is_trusted_ = false;
  next_check_ = std::chrono::steady_clock::now() + interval;
  return verdict_;
}

void schema_watch::warn(const findings& found) {
  const auto is_new = [this](const finding& f) {
    const std::lock_guard lock{mutex_};
    return warnings_.insert(f.text).second;
  };
  for (const auto& f : found)
    if (log_ && f.how != finding::level::fine && is_new(f))
      log_({.level = log_level::warning,
            .text = "after a schema change: " + text_with_fix(f),
            .fields = {{"queue", original_->of().name}}});
}

} // namespace inbox::actors
