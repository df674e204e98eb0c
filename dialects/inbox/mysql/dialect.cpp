#include "inbox/mysql/dialect.hpp"

#include "inbox/mysql/claim.hpp"
#include "inbox/mysql/key_claim.hpp"
#include "inbox/mysql/unique_keys.hpp"
#include "inbox/sql/build.hpp"
#include "inbox/sql/inspect.hpp"
#include "inbox/sql/mend.hpp"
#include "inbox/sql/unique_rows.hpp"

namespace inbox::mysql {

using namespace sql;

namespace {

/// Tables and columns may have names of so many characters.
constexpr std::size_t longest_name = 64;

/// The protocol counts a statement's values in 16 bits (B72).
constexpr std::size_t most_placeholders = 65'535;

fragment due_later(const table& t) {
  return by_clock(t, placeholder::meaning::retry_at, [](writer& w) {
    w.text("UTC_TIMESTAMP(6) + INTERVAL ");
    w.bind(placeholder::meaning::retry_delay).text(" MICROSECOND");
  });
}

std::vector<fragment> held(const table& t) {
  if (t.kind() == form::lease)
    return {has_id_in_list(t), has_token(t), has_attempt(t)};
  return {has_id(t)};
}

/// MariaDB's DELETE .. RETURNING is not used, because it takes no index hint.
spelling spell(const inbox::dialect& speaks, const table& t) {
  return {
    .speaks = speaks,
    .of = t,
    .held = held(t),
    .now = now(t),
    .due_later = due_later(t),
    .next_attempt = next_attempt(t),
    .locking = " FOR UPDATE",
    .history = {// The column may have letters of another set.
                .begin = "RIGHT(CONCAT(COALESCE(CONVERT(",
                .behind_old = " USING utf8mb4), '')",
                .between = ", ",
                .end = ", CHAR(10 USING utf8mb4)), ",
                .now = "DATE_FORMAT(UTC_TIMESTAMP(), '%Y-%m-%dT%H:%i:%sZ')"}};
}

expected<void> check_custom_claim(const table& t) {
  const auto claim = find_custom(t.custom(), event::claim, "mysql");
  if (t.kind() != form::lease || !claim || !*claim || (*claim)->texts.empty())
    return {};
  return refuse(
    errc::declaration,
    "MySQL has no statement that writes a lease and returns the rows, so a "
    "custom SQL claim cannot use the lease form; leave the custom claim out, "
    "write it as a function, or use the row lock form");
}

/// At this level a plain select locks what it reads.
expected<void> check_fifo_level(const table& t) {
  if (!t.is_fifo() || t.kind() != form::row_lock
      || t.opens() != transaction_mode::serializable)
    return {};
  return refuse(errc::unsupported_fifo,
                "MySQL cannot serve FIFO groups at serializable, where a claim "
                "would wait for the group's running job; choose another level, "
                "or add a locked_until column for the lease form");
}

std::size_t characters(std::string_view name) {
  return static_cast<std::size_t>(std::ranges::count_if(
    name, [](unsigned char c) { return (c & 0xC0) != 0x80; }));
}

} // namespace

std::string dialect::quote(std::string_view identifier) const {
  return quoted(identifier, '`');
}

expected<std::string> dialect::level(const table& t) const {
  switch (t.opens()) {
    case transaction_mode::standard: return "";
    case transaction_mode::read_uncommitted: return "READ UNCOMMITTED";
    case transaction_mode::read_committed: return "READ COMMITTED";
    case transaction_mode::repeatable_read: return "REPEATABLE READ";
    case transaction_mode::serializable: return "SERIALIZABLE";
    default: break;
  }
  return refuse(errc::unsupported_opening,
                "MySQL does not open transactions as "
                  + std::string{to_string(t.opens())}
                  + "; choose read_uncommitted, read_committed, "
                    "repeatable_read or serializable");
}

expected<shared_statements> dialect::build(const subscription& s) const {
  // A claim in the order of the primary key unlocks the rows that it passes.
  const auto index = claim_index_name(s.description);
  return build(s, {.claim = index, .id = index.empty() ? "" : "PRIMARY"});
}

expected<shared_statements> dialect::build(const subscription& s,
                                           const claim_indexes& indexes) const {
  const name_limit names{longest_name, "characters", "MySQL", characters};
  return sql::build(
    s,
    {.allowed = check_names(s, names)
                  .and_then([&] { return check_custom_claim(s.description); })
                  .and_then([&] { return check_fifo_level(s.description); })
                  .and_then([&] { return check_key_order(s); })
                  .and_then([&] {
                    return level(s.description).transform([](const auto&) {});
                  }),
     .put_claims = [&](statement_set& to) { put_claims(to, *this, indexes); },
     .how = spell(*this, s.description)});
}

statement dialect::returning_id(statement insert, const table& t) const {
  if (of_ == product::mariadb)
    return inbox::dialect::returning_id(std::move(insert), t);
  const bool sets_id = std::ranges::any_of(insert.params, [&t](const auto& p) {
    return p.what == inbox::placeholder::meaning::value
           && t.position(column_role::id) == p.column;
  });
  if (!sets_id)
    insert.text += gives_last_ids;
  return insert;
}

expected<statement> dialect::insert(const table& t,
                                    std::span<const std::uint16_t> columns,
                                    std::size_t rows) const {
  return sql::insert(*this, t, columns, rows,
                     {.defaults = " () VALUES ()", .returns_ids = false})
    .transform(
      [&](statement made) { return returning_id(std::move(made), t); });
}

/// The server refuses a key that is there, and no statement of its own leaves
/// that to one index. The refusal locks the key's entry in the index, and so
/// does the select, which waits for no row in work.
expected<unique_row_statements>
dialect::insert_unique(const table& t,
                       std::span<const std::uint16_t> columns) const {
  return insert(t, columns, 1).transform([&](statement s) {
    auto made = sql::insert_unique(*this, t, std::move(s), {.now = now(t)},
                                   spell(*this, t).history, not_leased(t),
                                   " LOCK IN SHARE MODE");
    avoid_gap_locks(made, *this, of_, t);
    return made;
  });
}

std::size_t dialect::insert_limit(std::size_t columns) const noexcept {
  return columns == 0 ? 1 : most_placeholders / columns;
}

expected<mending_statements> dialect::mend(const mending& what) const {
  return sql::mend(inspect(what.of), what, {.now = now(what.of.description)});
}

} // namespace inbox::mysql
