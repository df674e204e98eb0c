#include "inbox/store/control/ingested_ids.hpp"

#include "inbox/statements/insertion.hpp"
#include "inbox/store/control_table.hpp"

namespace inbox {

namespace {

std::int64_t unix_seconds(time_point at) {
  return std::chrono::floor<std::chrono::seconds>(at)
    .time_since_epoch()
    .count();
}

} // namespace

ingested_ids::ingested_ids(const dialect& sql, const subscription& queue)
  : sql_{sql},
    jobs_{queue.description.name()},
    queue_{control_table::name_of(queue)} {}

/// The unique constraint is the index for pruning. Unlike CREATE INDEX it fits
/// into one statement on every database.
std::string ingested_ids::ddl(const dialect& sql, const table_name& beside) {
  return store::
    write(sql, beside,
          "CREATE TABLE IF NOT EXISTS {inbox_ingested} (queue {text:330} NOT "
          "NULL, message {text:400} NOT NULL, seen_at BIGINT NOT NULL, PRIMARY "
          "KEY (queue, message), UNIQUE (seen_at, queue, message)){options}")
      .text;
}

expected<void> ingested_ids::create(connection& link) const {
  return store::executor{link, sql_, jobs_}.create("inbox_ingested", ddl());
}

expected<std::set<std::string>>
ingested_ids::find(connection& link, std::span<const std::string> keys) const {
  const std::vector<value> list(keys.begin(), keys.end());
  if (list.empty())
    return std::set<std::string>{};
  return store::executor{link, sql_, jobs_}
    .rows("SELECT message FROM {inbox_ingested} "
          "WHERE queue = ? AND message IN (?)",
          {queue_, std::span{list}})
    .transform([](const std::vector<row>& rows) {
      std::set<std::string> found;
      for (const auto& one : rows)
        found.insert(store::text_at(one, 0));
      return found;
    });
}

expected<void> ingested_ids::add(connection& link,
                                 std::span<const std::string> keys,
                                 time_point now) const {
  std::vector<value> values;
  for (const auto& key : keys)
    values.insert(values.end(), {queue_, key, unix_seconds(now)});
  return store::executor{link, sql_, jobs_}.insert(
    "INSERT INTO {inbox_ingested} (queue, message, seen_at) VALUES ?", 3,
    values);
}

expected<bool> ingested_ids::prune(connection& link, time_point before) const {
  const store::executor tables{link, sql_, jobs_};
  const auto old = tables.run(
    "SELECT message FROM {inbox_ingested} WHERE queue = ? AND seen_at < ? "
    "ORDER BY seen_at LIMIT 1000",
    {queue_, unix_seconds(before)});
  if (!old || old->rows->size() == 0)
    return old.transform([](const auto&) { return false; });
  const auto keys = first_values(*old->rows);
  return tables
    .execute("DELETE FROM {inbox_ingested} "
             "WHERE queue = ? AND message IN (?) AND seen_at < ?",
             {queue_, std::span{keys}, unix_seconds(before)})
    .transform([&keys] { return keys.size() == 1000; });
}

} // namespace inbox
