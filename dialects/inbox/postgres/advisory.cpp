#include "inbox/postgres/claim.hpp"

#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/key_claim.hpp"
#include "inbox/sql/lock_key.hpp"

namespace inbox::postgres {

using namespace sql;

namespace {

constexpr std::string_view key_name = "inbox_lock_key";

constexpr auto held_keys
  = "SELECT (classid::bigint << 32) | objid::bigint FROM pg_locks WHERE "
    "locktype = 'advisory' AND objsubid = 1 AND mode = 'ExclusiveLock' AND "
    "granted AND database = (SELECT oid FROM pg_database WHERE datname = "
    "current_database())";

/// On Citus the keys are locked on the entry node, but the candidates are
/// selected on the table's node. A setting carries the keys there.
statement note_held_keys() {
  return {std::string{"SELECT set_config('inbox.held_keys', ARRAY("} + held_keys
            + ")::text, true)",
          {}};
}

fragment key_of(const table& t) {
  return lock_key(t, {.quote = quoted_text,
                      .column =
                        [](writer& w, const std::string& column) {
                          w.text("COALESCE(").name(column).text("::text, '')");
                        },
                      .between = " || "});
}

/// Locks take a number, and so a hash of 64 bits stands for the key. Two keys
/// with the same hash only wait for each other (C-182).
std::string lock_call(std::string_view function, std::string_view key) {
  return std::string{function} + "(hashtextextended(" + std::string{key}
         + ", 0))";
}

/// Due rows in claim order, each with its id and its key. OFFSET 0 keeps the
/// planner from asking for the locks of rows that the conditions refuse. The
/// lock is a shared one, so that two looks do not keep each other out, and it
/// belongs to the statement's transaction, so that it ends with the look
/// (C-070).
/// @param skips_locked leaves out rows whose keys others hold.
statement candidates(const inbox::dialect& speaks, const subscription& s,
                     std::uint32_t limit, bool skips_locked) {
  const auto& t = s.description;
  const std::vector names{named(&t.id()),
                          fragment{[](writer& w) { w.name(key_name); }}};
  const std::vector what{named(&t.id()), fragment{[key = key_of(t)](writer& w) {
                           w.put(key).text(" AS ").name(key_name);
                         }}};
  writer w{speaks};
  w.text("SELECT ").list(names).text(" FROM (");
  if (is_ordered(s))
    select_by_key(w, s, what, limit, keyless::included, " OFFSET 0");
  else
    due_rows(w, t, what, names, {.each = " OFFSET 0", .all = ""}, from::start);
  w.text(") AS found");
  if (skips_locked && speaks.is_for_citus())
    w.text(" WHERE hashtextextended(" + speaks.quote(key_name)
           + ", 0) NOT IN (SELECT unnest(NULLIF(current_setting("
             "'inbox.held_keys', true), '')::bigint[]))");
  else if (skips_locked)
    w.text(
      " WHERE "
      + lock_call("pg_try_advisory_xact_lock_shared", speaks.quote(key_name)));
  return w.text(" LIMIT " + std::to_string(limit + spare_rows)).finish();
}

/// Counts the attempt and answers the row with the attempt from before.
statement take(const inbox::dialect& speaks, const table& t) {
  const auto conditions = claimable(t, is_due(t));
  const auto* attempt = t.find(column_role::attempt);
  writer w{speaks};
  if (!attempt && !t.has(column_role::status)) {
    w.text("SELECT ").list(before_claim(t)).text(" FROM ").name(t.name());
    return w.where(conditions).finish();
  }
  w.text("UPDATE ").name(t.name()).set(
    {assign(attempt, next_attempt(speaks, t)), set_running(t)});
  return w.where(conditions).text(" RETURNING ").list(before_claim(t)).finish();
}

/// Answers a number, which is not zero when the session got the key or gave it
/// back.
statement on_bound_key(std::string_view function) {
  return {"SELECT " + lock_call(function, "$1::text") + "::integer::bigint",
          {{placeholder::meaning::key}}};
}

} // namespace

void put_advisory(statement_set& to, const inbox::dialect& speaks) {
  const auto& t = to.description();
  // Only the service knows which keys its own lock statement has locked.
  const bool skips_locked = !t.has_custom(event::lock);
  sql::put_claims(to, [&](std::uint32_t limit, from) {
    return candidates(speaks, to.of(), limit, skips_locked);
  });
  if (skips_locked && speaks.is_for_citus())
    to.put(event::guard, {note_held_keys()});
  to.put_acquire({take(speaks, t)});
  to.put(event::lock, {on_bound_key("pg_try_advisory_lock")});
  to.put(event::unlock, {on_bound_key("pg_advisory_unlock")});
}

/// Reads once who holds which keys, instead of asking for the lock of each row.
fragment key_is_held(const table& t) {
  return [&t](writer& w) {
    w.text("hashtextextended(").put(key_of(t)).text(", 0) IN (");
    w.text(held_keys).text(")");
  };
}

} // namespace inbox::postgres
