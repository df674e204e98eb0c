#include "inbox/mysql/lock_limit.hpp"

#include <algorithm>
#include <array>

#include "inbox/mysql/errors.hpp"
#include "inbox/mysql/unique_keys.hpp"
#include "inbox/table/custom_text.hpp"

namespace inbox::mysql {

namespace {

constexpr std::string_view delete_from = "DELETE FROM ";

/// Whether the syntax for several tables allows all of its clauses.
bool is_simple_delete(std::string_view text) {
  return text.starts_with(delete_from)
         && std::ranges::none_of(
           std::array{"limit", "order", "returning", "select"},
           [text](const char* word) { return has_word(text, word); });
}

/// Only that syntax takes an index hint, and `sql_safe_updates` refuses it.
/// @param head a DELETE up to the end of its table's name.
std::string hinted_delete(std::string_view head, product which) {
  const auto table = head.substr(delete_from.size());
  std::string text = which == product::mariadb
                       ? "SET STATEMENT sql_safe_updates = 0 FOR DELETE "
                       : "DELETE /*+ SET_VAR(sql_safe_updates = 0) */ ";
  text.append(table).append(" FROM ").append(table);
  return text;
}

} // namespace

std::string lock_limit::take_change(const server& peer) {
  std::optional<std::int64_t> seconds;
  if (is_short())
    seconds = peer.which == product::mariadb ? 0 : 1;
  else if (wanted_)
    seconds = std::chrono::ceil<std::chrono::seconds>(*wanted_).count();
  const auto before = std::exchange(applied_seconds_, seconds);
  if (before == seconds)
    return {};
  if (!seconds)
    return "SET innodb_lock_wait_timeout = CAST(@inbox_row_wait AS UNSIGNED), "
           "lock_wait_timeout = CAST(@inbox_table_wait AS UNSIGNED)";
  const std::string own = before ? "CAST(@inbox_row_wait AS UNSIGNED)"
                                 : "@@innodb_lock_wait_timeout";
  // Without the cast, MySQL makes a decimal of the two integer types.
  const auto time = "CAST(LEAST(" + own + ", " + std::to_string(*seconds)
                    + ") AS UNSIGNED)";
  const std::string save = before
                             ? ""
                             : "@inbox_row_wait = @@innodb_lock_wait_timeout, "
                               "@inbox_table_wait = @@lock_wait_timeout, ";
  return "SET " + save + "innodb_lock_wait_timeout = " + time
         + ", lock_wait_timeout = " + time;
}

void lock_limit::set_id_index(const std::string& table, const std::string& id,
                              const std::string& index) {
  if (index.empty())
    id_lookups_.erase(table);
  else
    id_lookups_[table] = {.condition = " WHERE " + id + " IN (",
                          .hint = " FORCE INDEX (" + index + ")"};
}

bool lock_limit::forget_missing_index(std::string_view text,
                                      const failure& why) {
  constexpr int no_such_index = 1176;
  return number_of(why) == no_such_index
         && id_lookups_.erase(std::string{hint_for(text).table}) > 0;
}

/// The servers scan a table if a list has most of its ids. A statement that
/// does not wait would then fail for the lock of any other row.
lock_limit::index_hint lock_limit::hint_for(std::string_view text) const {
  for (const auto& [table, lookup] : id_lookups_) {
    const auto list = text.find(lookup.condition);
    if (list == std::string_view::npos)
      continue;
    if (constexpr std::string_view update = "UPDATE ";
        text.starts_with(update)
        && text.substr(update.size()).starts_with(table)
        && text.substr(update.size() + table.size()).starts_with(" SET "))
      return {.table = table,
              .position = update.size() + table.size(),
              .text = lookup.hint};
    if (const auto head = text.substr(0, list);
        (head.starts_with("SELECT ") || is_simple_delete(text))
        && head.ends_with(table)
        && head.substr(0, list - table.size()).ends_with(" FROM "))
      return {.table = table, .position = list, .text = lookup.hint};
  }
  return {};
}

std::optional<std::string>
lock_limit::without_waiting(std::string_view text, const server& peer) const {
  if (!is_short())
    return std::nullopt;
  const auto hint = hint_for(text);
  const bool has_hint = !hint.text.empty();
  if (has_hint && text.starts_with(delete_from))
    return hinted_delete(text.substr(0, hint.position), peer.which)
      .append(hint.text)
      .append(text.substr(hint.position));
  const auto between = [&](std::string_view before, std::string_view after) {
    const auto head = text.substr(0, hint.position);
    std::string sent;
    sent.reserve(before.size() + text.size() + hint.text.size() + after.size());
    sent.append(before).append(head).append(hint.text);
    sent.append(text.substr(head.size())).append(after);
    return sent;
  };
  if (peer.which == product::mariadb) {
    // A commit waits for a backup, and never for a row.
    if (text.starts_with("COMMIT"))
      return between("SET STATEMENT lock_wait_timeout = 5 FOR ", "");
    // With a wait of zero, a skipped row makes MariaDB 10.11 roll back the
    // whole transaction with error 1180.
    if (text.find(" SKIP LOCKED") != std::string_view::npos)
      return between("SET STATEMENT innodb_lock_wait_timeout = 1 FOR ", "");
  } else if (text.starts_with("SELECT ")) {
    if (text.ends_with(" FOR UPDATE"))
      return between("", " NOWAIT");
    // The check before an insert then also finds a key that is not committed.
    constexpr std::string_view share = " LOCK IN SHARE MODE";
    const bool shares = text.ends_with(share);
    if (shares)
      text.remove_suffix(share.size());
    if (shares || text.ends_with(level_condition(peer.which)))
      return between("", " FOR SHARE NOWAIT");
  }
  return has_hint ? std::optional{between("", "")} : std::nullopt;
}

/// The server has undone the failed statement and nothing else. Of a procedure
/// it has undone only the last statement. After a commit it has undone the
/// transaction, and a second commit would succeed without any effect.
duration lock_limit::patience(std::string_view text, const failure& why,
                              const server& peer) const {
  constexpr int wait_timeout = 1205;
  constexpr int nowait = 3572;
  const auto number = number_of(why);
  const bool may_repeat = is_short() && !has_word(text, "call")
                          && !has_word(text, "commit")
                          && (number == nowait
                              || (number == wait_timeout
                                  && !peer.rolls_back_on_timeout));
  return may_repeat ? *wanted_ : duration{};
}

} // namespace inbox::mysql
