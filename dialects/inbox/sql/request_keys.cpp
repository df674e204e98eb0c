#include "inbox/sql/common_dialect.hpp"

#include "inbox/statements/writer.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::sql {

expected<request_key_statements>
common_dialect::request_keys(const table& jobs, std::size_t keys) const {
  // A driver takes a value's type from a column of the jobs' table.
  const auto typed_as = [&jobs](column_role role) {
    return inbox::placeholder{
      .what = inbox::placeholder::meaning::value,
      .column = static_cast<std::uint16_t>(jobs.position(role).value_or(0))};
  };
  const auto text = typed_as(column_role::unique_key);
  const auto integer = typed_as(column_role::id);
  const auto replies = store::own_table(jobs.name(), "inbox_replies");

  writer store{*this};
  // The comment tells MySQL's driver that this INSERT returns no ids.
  store.text("/* request keys */ INSERT INTO ").name(replies);
  store.text(
    " (request_key, actor_key, job_table, reply, expires_at, nonce) VALUES ");
  for (std::size_t key = 0; key < keys; ++key) {
    store.text(key == 0 ? "(" : ", (").bind(text);
    for (const auto next : {text, text, text, integer, integer})
      store.text(", ").bind(next);
    store.text(")");
  }
  store.text(
    store.traits().has_on_duplicate_key
      ? " ON DUPLICATE KEY UPDATE reply = COALESCE(reply, VALUES(reply))"
      : " ON CONFLICT (request_key, actor_key, job_table) DO UPDATE SET "
        "reply = COALESCE(inbox_replies.reply, excluded.reply)");

  writer find{*this};
  find.text("SELECT reply FROM ").name(replies);
  find.text(" WHERE reply IS NOT NULL AND actor_key = ").bind(text);
  find.text(" AND job_table = ").bind(text);
  for (std::size_t key = 0; key < keys; ++key)
    find.text(key == 0 ? " AND request_key IN (" : ", ").bind(text);
  // The lock makes MySQL read past the transaction's snapshot.
  find.text(")").text(find.traits().row_lock);
  return request_key_statements{.store = store.finish(), .find = find.finish()};
}

} // namespace inbox::sql
