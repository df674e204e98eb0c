#include "inbox/transport/ingested_ids.hpp"

#include "inbox/transport/ingested_job.hpp"

namespace inbox {

namespace {

constexpr std::size_t longest_queue_key = 330; // a table's name and a group
constexpr std::size_t ids_per_pruning = 1000;

std::int64_t unix_seconds(time_point at) {
  return std::chrono::floor<std::chrono::seconds>(at)
    .time_since_epoch()
    .count();
}

std::vector<std::string> first_texts(const execution& found) {
  std::vector<std::string> texts;
  texts.reserve(found.rows->size());
  for (std::size_t row = 0; row < found.rows->size(); ++row)
    texts.emplace_back(found.rows->at(row, 0).as_octets().value_or(""));
  return texts;
}

} // namespace

ingested_ids::ingested_ids(const dialect& sql, const subscription& queue)
  : sql_{sql},
    name_{
      *table_name::make(queue.description.name().schema(), "inbox_ingested")},
    quoted_{sql.quote_table(name_)},
    queue_{queue.description.name().name()} {
  if (queue.description.has(column_role::group))
    queue_ += " " + queue.group();
}

/// The unique constraint is the index for pruning. Unlike CREATE INDEX it fits
/// into one statement on every database.
std::string ingested_ids::ddl() const {
  return "CREATE TABLE IF NOT EXISTS " + quoted_ + " (queue "
         + sql_.name_type(longest_queue_key) + " NOT NULL, message "
         + sql_.name_type(longest_ingest_key)
         + " NOT NULL, seen_at BIGINT NOT NULL, PRIMARY KEY (queue, message), "
           "UNIQUE (seen_at, queue, message))"
         + detail::table_options(sql_);
}

expected<void> ingested_ids::create(connection& link) const {
  const auto lookup = sql_.table_lookup(name_);
  if (lookup.empty())
    return refuse(errc::declaration, "messages are copied into a table, and "
                                       + std::string{sql_.name()}
                                       + " has no tables");
  const auto exists = [&] {
    const auto found = link.execute(lookup, {});
    return found && found->rows->size() > 0;
  };
  // Creating takes a privilege that a service need not have.
  if (exists())
    return {};
  const auto made = link.execute(ddl(), {});
  if (made || exists()) // another process may have created it meanwhile
    return {};
  return tl::make_unexpected(
    failure{made.error().code(),
            made.error().message()
              + "; have a user who may create tables run: " + ddl() + ";"}
      .on_table(name_.qualified()));
}

expected<std::set<std::string>>
ingested_ids::find(connection& link, std::span<const std::string> keys) const {
  std::set<std::string> found;
  if (keys.empty())
    return found;
  return matching("SELECT message FROM ", keys)
    .run(link)
    .map([&found](const execution& rows) {
      for (auto& key : first_texts(rows))
        found.insert(std::move(key));
      return std::move(found);
    });
}

expected<void> ingested_ids::add(connection& link,
                                 std::span<const std::string> keys,
                                 time_point now) const {
  constexpr std::array<std::string_view, 3> columns{"queue", "message",
                                                    "seen_at"};
  std::vector<value> values;
  for (const auto& key : keys)
    values.insert(values.end(),
                  {value{queue_}, value{key}, value{unix_seconds(now)}});
  return detail::insert_rows(link, sql_, name_, columns, values);
}

expected<bool> ingested_ids::prune(connection& link, time_point before) const {
  const value limit{unix_seconds(before)};
  detail::sql_text query{sql_};
  query.text("SELECT message FROM ").name(name_).text(" WHERE queue = ");
  query.bind(queue_).text(" AND seen_at < ").bind(limit);
  query.text(" ORDER BY seen_at LIMIT " + std::to_string(ids_per_pruning));
  const auto old = query.run(link).map(first_texts);
  if (!old || old->empty())
    return old.map([](const auto&) { return false; });
  return matching("DELETE FROM ", *old)
    .text(" AND seen_at < ")
    .bind(limit)
    .run(link)
    .map([&old](const execution&) { return old->size() == ids_per_pruning; });
}

detail::sql_text
ingested_ids::matching(std::string_view verb,
                       std::span<const std::string> keys) const {
  detail::sql_text statement{sql_};
  statement.text(verb).name(name_).text(" WHERE queue = ").bind(queue_);
  statement.text(" AND message IN ");
  return statement.bind_list(std::vector<value>(keys.begin(), keys.end()));
}

} // namespace inbox
