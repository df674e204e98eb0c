#include "inbox/postgres/dialect.hpp"

#include "inbox/postgres/claim.hpp"
#include "inbox/postgres/key_claim.hpp"
#include "inbox/postgres/turns.hpp"
#include "inbox/sql/build.hpp"
#include "inbox/sql/inspect.hpp"
#include "inbox/sql/mend.hpp"
#include "inbox/sql/unique_rows.hpp"

namespace inbox::postgres {

using namespace sql;

namespace {

/// The server cuts off longer names, which then name something else.
constexpr std::size_t longest_name = 63;

/// The protocol counts the values of a statement in 16 bits (B72). libpq 15
/// takes fewer: it fails to read a description of placeholders that is longer
/// than 30,000 octets, with a length of 4, a count of 2 and 4 for each
/// placeholder.
constexpr std::size_t most_placeholders = (30'000 - 6) / 4;

fragment due_later(const table& t) {
  // Without the cast the server takes the parameter for a double (C-128).
  return by_clock(t, placeholder::meaning::retry_at, [](writer& w) {
    w.text("statement_timestamp() + ").bind(placeholder::meaning::retry_delay);
    w.text("::bigint * interval '1 microsecond'");
  });
}

/// Moves a dead letter by one statement, so that the row is in exactly one of
/// the tables at any time. It takes no lease along (C-041), and is reported by
/// the id that it had.
statement to_table(const spelling& how, const subscription& s) {
  const auto& t = how.of;
  const auto moved = moved_columns(s);
  auto gone = moved;
  const auto is_moved = [&moved](column_role role) {
    return std::ranges::find(moved, role, &table_column::role) != moved.end();
  };
  if (!is_moved(column_role::id))
    gone.push_back(t.id());
  const auto* attempt = t.find(column_role::attempt);
  if (is_moved(column_role::history) && attempt
      && !is_moved(column_role::attempt))
    gone.push_back(*attempt); // which the history's new line tells
  writer w{how.speaks};
  w.text("WITH moved AS (DELETE FROM ").name(t.name()).where(how.held);
  w.text(" RETURNING ").names(gone);
  w.text("), kept AS (INSERT INTO ").name(*s.dead_letter_table());
  w.text(" (").names(moved).text(") SELECT ");
  w.list(moved_values(how, s, literal("moved"))).text(" FROM moved) SELECT ");
  return w.name(t.id()).text(" FROM moved").finish();
}

/// The server evaluates an array once, whatever the plan.
std::vector<fragment> held_and_unlocked(const spelling& how) {
  const auto& t = how.of;
  const auto is_unlocked = [&t, held = how.held](writer& w) {
    w.name(t.id()).text(" = ANY(ARRAY(SELECT ").name(t.id()).text(" FROM ");
    w.name(t.name()).where(held).text(" FOR NO KEY UPDATE SKIP LOCKED))");
  };
  return {is_unlocked, has_token(t), has_attempt(t)};
}

constexpr history_style history_lines{
  .begin = "right(concat(", // which leaves NULL out
  .behind_old = "",
  .between = ", ",
  .end = ", chr(10)), ",
  .now = "to_char(statement_timestamp() AT TIME ZONE "
         "'UTC', 'YYYY-MM-DD\"T\"HH24:MI:SS\"Z\"')"};

/// In a write, Citus lets only immutable functions read a column.
history_style history_of(const inbox::dialect& speaks) {
  if (!speaks.is_for_citus())
    return history_lines;
  return {.begin = "right((COALESCE(",
          .behind_old = ", '')",
          .between = ")::text || (",
          .end = ")::text || chr(10), ",
          .now = history_lines.now};
}

spelling spell(const inbox::dialect& speaks, const subscription& s) {
  const auto& t = s.description;
  const bool takes_many = t.kind() == form::lease || s.shares_commits();
  return {.speaks = speaks,
          .of = t,
          .held = {takes_many ? has_id_in_array(t) : has_id(t), has_token(t),
                   has_attempt(t)},
          .now = now(t),
          .due_later = due_later(t),
          .next_attempt = next_attempt(speaks, t),
          .locking = " FOR NO KEY UPDATE",
          .returns_ids = takes_many,
          .history = history_of(speaks),
          .move_at_once = to_table,
          .held_and_unlocked = held_and_unlocked};
}

mending_style by_hand(const table& t) {
  return {.now = now(t),
          .locking = " FOR NO KEY UPDATE SKIP LOCKED",
          .keeping_ids = " OVERRIDING SYSTEM VALUE"};
}

/// The server takes the key's index by its columns and, where that has some
/// rows alone, by a condition that is no weaker. A conflict in another index is
/// an error.
fragment unless_key_is_there(const table& t) {
  return [&t](writer& w) {
    const auto* key = t.find(column_role::unique_key);
    w.text(" ON CONFLICT (").name(*key).text(")");
    w.where({expression(key, "$ IS NOT NULL"), not_processed(t)});
    w.text(" DO NOTHING");
  };
}

/// A producer may be allowed to read only the columns that find a key's job.
statement may_read_queue(const inbox::dialect& speaks, const table& t) {
  writer out{speaks};
  out.text("SELECT 1 WHERE has_column_privilege(");
  out.text(quoted_text(speaks.quote_table(t.name()))).text(", ");
  out.text(quoted_text(t.find(column_role::group)->name));
  return out.text(", 'SELECT')").finish();
}

void put_claims(statement_set& to, const inbox::dialect& speaks) {
  const auto& t = to.description();
  to.put_probe(probe(speaks, t));
  if (takes_turns(to.of()))
    to.put_turns(std::make_shared<turn_statements>(turns_of(speaks, to.of())));
  if (t.kind() == form::advisory)
    return put_advisory(to, speaks);
  if (is_ordered(to.of()))
    return postgres::put_key_claims(to, speaks);
  if (t.is_fifo())
    to.put(event::guard, {guard(speaks, t)});
  const auto claim = t.kind() == form::lease ? lease_claim : row_lock_claim;
  sql::put_claims(to, [&](std::uint32_t limit, from begin) {
    return claim(speaks, t, limit, begin);
  });
}

/// Whoever selects rows to lock them has this lock of their table, too.
std::string find_holders(const inbox::dialect& speaks, const table& t) {
  return ": SELECT pid FROM pg_locks WHERE "
         + (t.kind() == form::advisory
              ? "locktype = 'advisory'"
              : "mode = 'RowShareLock' AND relation = "
                  + quoted_text(speaks.quote_table(t.name())) + "::regclass")
         + " finds it, and SELECT pg_terminate_backend(PID) ends it";
}

} // namespace

std::string dialect::quote(std::string_view identifier) const {
  return quoted(identifier, '"');
}

std::string dialect::placeholder(std::size_t n) const {
  return "$" + std::to_string(n);
}

expected<std::string> dialect::begin(const table& t) const {
  switch (t.opens()) {
    case transaction_mode::standard: return "BEGIN";
    case transaction_mode::read_committed:
      return "BEGIN ISOLATION LEVEL READ COMMITTED";
    case transaction_mode::repeatable_read:
      return "BEGIN ISOLATION LEVEL REPEATABLE READ";
    case transaction_mode::serializable:
      return "BEGIN ISOLATION LEVEL SERIALIZABLE";
    default: break;
  }
  return refuse(errc::unsupported_opening,
                "Postgres does not open transactions as "
                  + std::string{to_string(t.opens())}
                  + "; choose read_committed, repeatable_read or serializable");
}

std::string dialect::table_lookup(const table_name& t) const {
  return "SELECT nspname::text, relname::text, CASE nspname WHEN 'public' THEN "
         "'' ELSE nspname || '.' END || relname, 0, 0 FROM pg_class JOIN "
         "pg_namespace AS n ON n.oid = relnamespace WHERE pg_class.oid = "
         "to_regclass("
         + quoted_text(quote_table(t)) + ")";
}

expected<shared_statements> dialect::build(const subscription& s) const {
  const name_limit names{longest_name, "bytes", "Postgres",
                         [](std::string_view name) { return name.size(); }};
  return sql::build(
    s, {.allowed = check_names(s, names).and_then([&] {
          return begin(s.description).transform([](const std::string&) {});
        }),
        .put_claims = [this](statement_set& to) { put_claims(to, *this); },
        .how = spell(*this, s),
        .binds_lists = true});
}

expected<unique_row_statements>
dialect::insert_unique(const table& t,
                       std::span<const std::uint16_t> columns) const {
  return sql::insert(*this, t, columns, 1,
                     {.unless_there = unless_key_is_there(t)})
    .transform([&](statement s) {
      auto made = sql::insert_unique(*this, t, std::move(s), by_hand(t),
                                     history_of(*this), not_leased(t));
      if (made.other_queue)
        made.other_queue->is_allowed = may_read_queue(*this, t);
      return made;
    });
}

std::size_t dialect::insert_limit(std::size_t columns) const noexcept {
  return columns == 0 ? 1 : most_placeholders / columns;
}

expected<std::string> dialect::channel(const table& t) const {
  auto channel = t.name().qualified();
  if (channel.size() <= longest_name)
    return channel;
  return std::unexpected(failure{errc::identifier_too_long,
                                 "the channel \"" + channel + "\" has "
                                   + std::to_string(channel.size())
                                   + " bytes; Postgres allows 63. Leave "
                                     "listen_notify out, or use shorter names"}
                           .on_table(t.name().qualified()));
}

std::string dialect::announcement(std::size_t groups) const {
  std::string text = "SELECT pg_notify($1, $2)";
  for (std::size_t i = 1; i < groups; ++i)
    text += ", pg_notify($1, $" + std::to_string(i + 2) + ")";
  return text;
}

std::string dialect::payload_for(std::string_view group) const {
  constexpr std::size_t longest_payload = 7999;
  return group.size() <= longest_payload ? std::string{group} : "";
}

expected<mending_statements> dialect::mend(const mending& what) const {
  auto how = by_hand(what.of.description);
  how.find_holders = find_holders(*this, what.of.description);
  return sql::mend(inspect(what.of), what, how);
}

} // namespace inbox::postgres
