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
           "UNIQUE (seen_at, queue, message))";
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
  if (keys.empty())
    return std::set<std::string>{};
  return link
    .execute(
      "SELECT message FROM " + quoted_ + " WHERE " + matching(keys.size()),
      values_for(keys))
    .map([](const execution& found) {
      const auto texts = first_texts(found);
      return std::set<std::string>{texts.begin(), texts.end()};
    });
}

expected<void> ingested_ids::add(connection& link,
                                 std::span<const std::string> keys,
                                 time_point now) const {
  if (keys.empty())
    return {};
  const auto seen_at = std::to_string(unix_seconds(now));
  auto text = "INSERT INTO " + quoted_ + " (queue, message, seen_at) VALUES ";
  std::vector<value> values;
  for (const auto& key : keys) {
    text.append(values.empty() ? "(" : ", (")
      .append(sql_.placeholder(values.size() + 1) + ", ")
      .append(sql_.placeholder(values.size() + 2) + ", " + seen_at + ")");
    values.emplace_back(queue_);
    values.emplace_back(key);
  }
  return link.execute(text, values).map([](const execution&) {});
}

expected<bool> ingested_ids::prune(connection& link, time_point before) const {
  const auto is_old = " AND seen_at < " + std::to_string(unix_seconds(before));
  const auto old = link
                     .execute("SELECT message FROM " + quoted_
                                + " WHERE queue = " + sql_.placeholder(1)
                                + is_old + " ORDER BY seen_at LIMIT "
                                + std::to_string(ids_per_pruning),
                              values_for({}))
                     .map(first_texts);
  if (!old || old->empty())
    return old.map([](const auto&) { return false; });
  return link
    .execute(
      "DELETE FROM " + quoted_ + " WHERE " + matching(old->size()) + is_old,
      values_for(*old))
    .map([&old](const execution&) { return old->size() == ids_per_pruning; });
}

std::string ingested_ids::matching(std::size_t keys) const {
  auto text = "queue = " + sql_.placeholder(1) + " AND message IN (";
  for (std::size_t n = 0; n < keys; ++n)
    text.append(n == 0 ? "" : ", ").append(sql_.placeholder(n + 2));
  return text + ")";
}

std::vector<value>
ingested_ids::values_for(std::span<const std::string> keys) const {
  std::vector<value> values{value{queue_}};
  values.insert(values.end(), keys.begin(), keys.end());
  return values;
}

} // namespace inbox
