#include "inbox/mysql/lock_limit.hpp"

#include "inbox/mysql/errors.hpp"
#include "inbox/mysql/unique_keys.hpp"
#include "inbox/table/custom_text.hpp"

namespace inbox::mysql {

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

/// The servers scan a table if a list has most of its ids. A statement that
/// does not wait would then fail for the lock of any other row.
std::string lock_limit::by_primary_key(std::string_view text) const {
  std::string changed{text};
  for (const auto& [table, id_list] : id_lists_) {
    const auto list = text.find(id_list);
    if (list == std::string_view::npos)
      continue;
    constexpr std::string_view hint = " FORCE INDEX (PRIMARY)";
    if (const auto head = "UPDATE " + table; text.starts_with(head + " SET "))
      return changed.insert(head.size(), hint);
    if (text.starts_with("SELECT ")
        && text.substr(0, list).ends_with(" FROM " + table))
      return changed.insert(list, hint);
  }
  return changed;
}

std::optional<std::string>
lock_limit::without_waiting(std::string_view text, const server& peer) const {
  if (!is_short())
    return std::nullopt;
  // A commit waits for a backup, and never for a row.
  if (peer.which == product::mariadb && text.starts_with("COMMIT"))
    return "SET STATEMENT lock_wait_timeout = 5 FOR " + std::string{text};
  auto changed = by_primary_key(text);
  // With a wait of zero, a skipped row makes MariaDB 10.11 roll back the whole
  // transaction with error 1180.
  if (peer.which == product::mariadb)
    return text.find(" SKIP LOCKED") == std::string_view::npos
             ? changed
             : "SET STATEMENT innodb_lock_wait_timeout = 1 FOR " + changed;
  if (!text.starts_with("SELECT "))
    return changed;
  if (text.ends_with(" FOR UPDATE"))
    return changed + " NOWAIT";
  // The check before an insert then also finds a key that is not committed.
  if (constexpr std::string_view share = " LOCK IN SHARE MODE";
      text.ends_with(share))
    changed.resize(changed.size() - share.size());
  else if (!text.ends_with(level_condition(peer.which)))
    return changed;
  return changed + " FOR SHARE NOWAIT";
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
