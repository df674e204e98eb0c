#include "inbox/mysql/claim.hpp"

#include "inbox/mysql/key_claim.hpp"
#include "inbox/sql/lock_key.hpp"
#include "inbox/statements/value_size.hpp"

namespace inbox::mysql {

using namespace sql;

namespace {

/// A text as a literal. The server reads a backslash as itself only when it is
/// doubled (C-074).
std::string quoted_literal(std::string_view text) {
  std::string all;
  for (const char c : text)
    all.append(c == '\\' ? 2 : 1, c);
  return quoted_text(all);
}

fragment key_of(const table& t) {
  return lock_key(t, {.quote = quoted_literal,
                      .column =
                        [](writer& w, const std::string& column) {
                          w.text("IFNULL(CAST(").name(column);
                          w.text(" AS CHAR), '')");
                        },
                      .between = ", ",
                      .begin = "CONCAT(",
                      .end = ")"});
}

/// The name of a lock: the table's database, a dot and the key. Names belong to
/// the whole server, and so the database keeps them apart.
fragment full_name(const table& t, fragment key) {
  return [&t, key = std::move(key)](writer& w) {
    const auto& schema = t.name().schema();
    w.text("CONCAT(LOWER(");
    w.text(schema.empty() ? "DATABASE()" : quoted_literal(schema));
    w.text("), '.', ").put(key).text(")");
  };
}

/// The name as the server takes it: 64 ASCII characters at most (B48). A longer
/// one is replaced by its hash. Should two names become the same, their rows
/// only wait for each other.
fragment lock_name(fragment full) {
  return [full = std::move(full)](writer& w) {
    w.text("IF(CHAR_LENGTH(").put(full).text(") > 64 OR LENGTH(");
    w.put(full).text(") <> CHAR_LENGTH(").put(full).text("), SHA2(");
    w.put(full).text(", 256), ").put(full).text(")");
  };
}

/// Calls a function with the name of a key's lock. What the key binds is bound
/// once and used often.
statement on_key(const inbox::dialect& speaks, const table& t,
                 const fragment& key, std::string_view call,
                 std::string_view end) {
  writer w{speaks};
  w.text("SELECT ").text(call).text("(");
  w.put(lock_name([](writer& to) { to.text("k.name"); })).text(end);
  w.text(") FROM (SELECT ");
  w.put(full_name(t, key)).text(" AS name) AS k");
  return w.finish();
}

/// The row as it was before its attempt was counted.
std::vector<fragment> before_take(const table& t) {
  std::vector<fragment> columns;
  for (const auto& c : t.claimed())
    columns.push_back(c.role == column_role::attempt
                        ? expression(&c, "$ - 1 AS $")
                        : unless_deferred(t, c));
  return columns;
}

/// Due rows in claim order, each with its id and its key.
statement candidates(const inbox::dialect& speaks, const table& t,
                     std::uint32_t limit, std::string_view index) {
  writer w{speaks};
  w.text("SELECT ").list(id_and_lock_key(t)).put(from_index(t, index));
  w.where({of_group(t), is_due(t), not_processed(t),
           unless_skipped(t, key_is_free(t))});
  w.order_by(due_order(t));
  return w.text(" LIMIT " + std::to_string(limit + spare_rows)).finish();
}

/// Counts the attempt, and then reads the row as it was before.
std::vector<statement> take(const inbox::dialect& speaks, const table& t) {
  const auto* attempt = t.find(column_role::attempt);
  const auto conditions = claimable(t, is_due(t));
  writer read{speaks};
  read.text("SELECT ").list(before_take(t)).text(" FROM ").name(t.name());
  if (!attempt && !t.has(column_role::status))
    return {read.where(conditions).finish()};
  writer count{speaks};
  count.text("UPDATE ").name(t.name()).set(
    {assign(attempt, next_attempt(t)), set_running(t)});
  return {count.where(conditions).finish(), read.where({has_id(t)}).finish()};
}

} // namespace

void put_advisory(statement_set& to, const inbox::dialect& speaks,
                  std::string_view index) {
  const auto& t = to.description();
  if (is_ordered(to.of()))
    mysql::put_key_claims(to, speaks, index);
  else
    sql::put_claims(to, [&](std::uint32_t limit, from) {
      return candidates(speaks, t, limit, index);
    });
  to.put_acquire(take(speaks, t));
  // Each answers 1 when the session got the key, or gave it back.
  const auto key = bound(placeholder::meaning::key);
  to.put(event::lock, {on_key(speaks, t, key, "GET_LOCK", ", 0")});
  to.put(event::unlock, {on_key(speaks, t, key, "RELEASE_LOCK", "")});
}

std::vector<statement> guard(const inbox::dialect& speaks,
                             const subscription& queue) {
  const auto& t = queue.description;
  const bool is_by_key = is_ordered(queue);
  const fragment turn = [&](writer& w) {
    w.text("CONCAT(").text(
      quoted_literal(t.name().name() + (is_by_key ? ":ordered:" : ":")));
    if (t.has(column_role::group))
      w.text(", ").bind(placeholder::meaning::group);
    w.text(")");
  };
  return {on_key(speaks, t, turn, "GET_LOCK", is_by_key ? ", 1" : ", 0"),
          on_key(speaks, t, turn, "RELEASE_LOCK", "")};
}

std::vector<fragment> id_and_lock_key(const table& t) {
  return {named(&t.id()),
          [&t](writer& w) { w.put(key_of(t)).text(" AS inbox_lock_key"); }};
}

fragment key_is_free(const table& t) {
  // Only the service knows which keys its own lock statement has locked.
  if (t.has_custom(event::lock))
    return {};
  return [&t](writer& w) {
    w.text("IS_FREE_LOCK(").put(lock_name(full_name(t, key_of(t))));
    w.text(") = 1");
  };
}

fragment key_is_held(const table& t) {
  return [&t](writer& w) {
    w.text("IS_USED_LOCK(").put(lock_name(full_name(t, key_of(t))));
    w.text(") IS NOT NULL");
  };
}

} // namespace inbox::mysql
