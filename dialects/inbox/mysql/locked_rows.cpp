#include "inbox/mysql/locked_rows.hpp"

#include "inbox/mysql/dialect.hpp"
#include "inbox/mysql/session.hpp"
#include "inbox/statements/conditions.hpp"

namespace inbox::mysql {

namespace {

/// With the savepoint, fewer rows would spare no round trip.
constexpr std::size_t fewest_acks = 3;
/// Of one statement. The servers plan very long lists in other ways.
constexpr std::size_t most_acks = 100;

bool is_plain_delete(const statement_set& set, const dialect& speaks) {
  const auto& t = set.description();
  sql::writer plain{speaks};
  plain.text("DELETE FROM ").name(t.name()).where({sql::has_id(t)});
  const auto ack = set.at(event::ack);
  return ack.size() == 1 && ack.front().text == plain.finish().text;
}

/// MySQL cannot, and heeds no index hint in a DELETE either.
expected<bool> can_refuse_to_wait(link& on) {
  return on
    .run(
      "SELECT version() LIKE '%MariaDB%' AND @@innodb_rollback_on_timeout = 0")
    .transform(
      [](const answer& a) { return a.rows->at(0, 0).as_integer() == 1; });
}

/// Single rows wait for locks, meet a foreign key in claim order, and need no
/// primary key.
bool may_go_singly(errc why) {
  return why == errc::busy || why == errc::constraint || why == errc::schema;
}

/// @returns whether each of the rows was met.
expected<bool> delete_all(session& on, const statement& how,
                          const subscription& of,
                          std::span<const value_view> ids) {
  for (std::size_t at = 0; at < ids.size(); at += most_acks) {
    const auto some = ids.subspan(at, std::min(most_acks, ids.size() - at));
    const auto done = on.run(how, {.of = of, .now = {}, .ids = some});
    if (!done)
      return std::unexpected(done.error());
    if (done->affected != some.size())
      return false;
  }
  return true;
}

expected<bool> is_keyed_by_id(link& on, const table& t) {
  const dialect speaks{product::mysql};
  constexpr std::size_t column_name = 4;
  return on
    .run("SHOW INDEX FROM " + speaks.quote_table(t.name())
         + " WHERE Key_name = 'PRIMARY'")
    .transform([&](const answer& key) {
      return key.rows->size() == 1
             && key.rows->at(0, column_name).as_octets() == t.id().name;
    });
}

} // namespace

expected<std::optional<statement>> find_ack_of_many(link& on,
                                                    const statement_set& set) {
  const dialect either{product::mysql};
  const auto& t = set.description();
  const auto& how = set.of().settings;
  if (t.kind() != form::row_lock || !is_plain_delete(set, either)
      || std::max(how.batch, how.commit_every) < fewest_acks)
    return std::nullopt;
  sql::writer w{either};
  w.text("SET STATEMENT innodb_lock_wait_timeout = 0, "
         "sql_safe_updates = 0 FOR DELETE ");
  w.name(t.name()).text(" FROM ").name(t.name());
  w.text(" FORCE INDEX (PRIMARY)").where({sql::has_id_in_list(t)});
  return can_refuse_to_wait(on)
    .and_then([&](bool can) { return can ? is_keyed_by_id(on, t) : false; })
    .transform(
      [&](bool may) { return may ? std::optional{w.finish()} : std::nullopt; });
}

expected<bool> ack_together(session& on, const statement& ack_of_many,
                            const trip& request) {
  std::vector<value_view> ids;
  for (const auto& s : request.settlements)
    if (s.what == event::ack)
      ids.push_back(s.id.view());
  if (ids.size() < fewest_acks)
    return false;
  if (auto begun = on.on.run("SAVEPOINT inbox_acks"); !begun)
    return std::unexpected(begun.error());
  auto all = delete_all(on, ack_of_many, request.statements->of(), ids);
  if (all ? *all : !may_go_singly(all.error().code()))
    return all;
  return on.on.run("ROLLBACK TO SAVEPOINT inbox_acks")
    .transform([](const auto&) { return false; });
}

} // namespace inbox::mysql
