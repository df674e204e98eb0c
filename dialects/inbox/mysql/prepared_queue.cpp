#include "inbox/mysql/prepared_queue.hpp"

#include <algorithm>

#include "inbox/mysql/claim.hpp"
#include "inbox/mysql/dialect.hpp"
#include "inbox/mysql/locked_rows.hpp"
#include "inbox/mysql/turns.hpp"
#include "inbox/statements/writer.hpp"

namespace inbox::mysql {

namespace {

/// MySQL and MariaDB have the same claims.
const dialect& speaks() {
  static const dialect either{product::mysql};
  return either;
}

/// Whether a column of this type can play its role.
bool fits(column_role role, column_type type) {
  using enum column_type;
  switch (role) {
    case column_role::attempt: return type == integer;
    case column_role::retry_after:
    case column_role::locked_until:
    case column_role::processed_at:
    case column_role::created_at: return type == time;
    case column_role::headers: return type == text || type == json;
    case column_role::payload:
      return type == text || type == json || type == bytes;
    case column_role::group:
    case column_role::partition_key:
    case column_role::unique_key:
      return std::ranges::contains(std::array{integer, real, text, bytes},
                                   type);
    default: return true;
  }
}

expected<void> check_type(const table_column& c, const column_facts& seen) {
  if (fits(c.role, seen.type))
    return {};
  return refuse(errc::schema, "column " + c.name + " is of the type "
                                + seen.declared + ", which cannot be used as "
                                + std::string{to_string(c.role)}
                                + "; change its type or its role");
}

/// The name that the query returns; empty without a query or a row.
expected<std::string> index_found_by(link& on, const std::string& query) {
  if (query.empty())
    return std::string{};
  return on.run(query).transform([](const answer& found) {
    return std::string{found.rows->size() == 0
                         ? std::string_view{}
                         : found.rows->at(0, 0).as_octets().value_or("")};
  });
}

} // namespace

expected<prepared_queue>
prepared_queue::make(link& on, const shared_statements& statements) {
  prepared_queue made{statements};
  auto known = made.read_columns(on)
                 .and_then([&] { return made.read_times(on); })
                 .and_then([&] { return made.find_index(on); })
                 .and_then([&] { return find_ack_of_many(on, *statements); })
                 .transform(
                   [&](auto ack) { made.ack_of_many_ = std::move(ack); });
  if (!known)
    return std::unexpected(known.error());
  return made;
}

expected<void> prepared_queue::read_columns(link& on) {
  const auto& t = set_->description();
  sql::writer w{speaks()};
  w.text("SELECT ").names(t.claimed()).text(" FROM ").name(t.name());
  const auto text = w.text(" WHERE 1 = 0").finish().text;
  on.forget(text); // the table may have changed since
  const auto how = on.prepare(text);
  if (!how)
    return std::unexpected(how.error());
  const auto& columns = (*how)->columns;
  for (std::size_t i = 0; i < t.claimed().size() && i < columns.size(); ++i) {
    const auto& c = t.claimed()[i];
    if (auto good = check_type(c, columns[i]); !good)
      return good;
    if (c.role != column_role::attempt)
      continue;
    bounds_.most_attempt = columns[i].most;
    counts_ = count_column{i, {}};
    if (t.kind() == form::lease)
      counts_->most = bounds_.most_attempt;
  }
  return {};
}

expected<void> prepared_queue::read_times(link& on) {
  const auto query = speaks().find_times(set_->description());
  if (query.empty())
    return {};
  const auto found = on.run(query);
  if (!found)
    return std::unexpected(found.error());
  const auto& rows = found->rows;
  for (std::size_t i = 0; i < rows->size(); ++i) {
    const auto name = rows->at(i, 0).to_display();
    if (rows->at(i, 1).as_integer() == 1)
      return refuse(errc::schema,
                    "column " + name
                      + " has the clause ON UPDATE CURRENT_TIMESTAMP, so every "
                        "update of a row resets this time; remove the clause "
                        "with ALTER TABLE .. MODIFY "
                      + name);
    if (const auto digits = rows->at(i, 2).as_integer())
      bounds_.due_step = step_of(*digits);
  }
  return {};
}

expected<void> prepared_queue::find_index(link& on) {
  const auto& t = set_->description();
  const auto name = index_found_by(on, speaks().find_claim_index(t));
  if (!name)
    return std::unexpected(name.error());
  const bool is_ordered = sql::is_ordered(set_->of());
  const auto key = index_found_by(on,
                                  is_ordered ? speaks().find_key_index(t) : "");
  if (!key)
    return std::unexpected(key.error());
  const auto id = index_found_by(on, speaks().find_id_index(t));
  if (!id)
    return std::unexpected(id.error());
  id_index_ = *id;
  const auto obstacle = index_found_by(
    on, id->empty() ? "" : find_settings_against_join);
  if (!obstacle)
    return std::unexpected(obstacle.error());
  const claim_indexes indexes{
    .claim = *name, .key = *key, .id = obstacle->empty() ? *id : ""};
  if (is_ordered)
    by_key_ = key_claims(speaks(), set_->of(), indexes);
  if (const auto* turns = set_->turns()) {
    const auto found = on.run(turns->index.find);
    if (!found)
      return std::unexpected(found.error());
    auto of_turns = indexes;
    of_turns.claim = found->rows->size() > 0 ? sql::turn_index_name(t) : "";
    turn_claim_ = turns_of(speaks(), set_->of(), of_turns).claim;
  }
  if (claim_index_name(t).empty())
    return {};
  index_ = *name;
  return speaks().build(set_->of(), indexes).transform([this](auto walking) {
    walking_ = std::move(walking);
  });
}

statement prepared_queue::resumed_claim(std::uint32_t wanted) const {
  return mysql::resumed_claim(speaks(), set_->description(),
                              claim(wanted).limit, index_);
}

expected<std::string> read_schema_version(inbox::connection& on,
                                          const table_name& table) {
  return on.execute("SHOW CREATE TABLE " + speaks().quote_table(table), {})
    .transform([](const execution& shown) {
      std::string text{shown.rows->at(0, 1).as_octets().value_or("")};
      // The next id changes with every insert.
      if (const auto at = text.find(" AUTO_INCREMENT="); at != text.npos)
        text.erase(at, text.find(' ', at + 1) - at);
      return text;
    });
}

} // namespace inbox::mysql
