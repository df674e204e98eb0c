#include "inbox/store/bulk_change.hpp"

#include "inbox/store/lock_waits.hpp"

namespace inbox::store {

bool concerns_rows(const executor& tables, const failure& why) {
  switch (why.code()) {
    case errc::busy:
    case errc::timed_out:
      return !tables.database.is_lost() && !is_table_locked(tables);
    case errc::missing_role: return false;
    case errc::conflict:
    case errc::handler_failed:
    case errc::invalid_setting:
    case errc::no_such_job: return true;
    default: return why.is_refusal();
  }
}

expected<void> leave_row(const executor& tables, const value& id,
                         const failure& why, change_result& result) {
  constexpr std::size_t most_listed = 10'000;
  if (!concerns_rows(tables, why))
    return std::unexpected(why);
  ++result.kept;
  if (!result.why)
    result.why = why;
  if (result.rejected.size() < most_listed)
    result.rejected.push_back({.id = id, .why = why});
  return {};
}

void add_committed(const change_result& counted, change_result& result) {
  result.rows += counted.rows;
  result.kept += counted.kept;
  if (!result.why)
    result.why = counted.why;
  result.missing.append_range(counted.missing);
  result.may_fail_again.append_range(counted.may_fail_again);
  result.unread_messages += counted.unread_messages;
  result.messages_set_aside += counted.messages_set_aside;
  result.actors += counted.actors;
  result.actors_kept += counted.actors_kept;
}

expected<void> change_all_or_each(
  const executor& tables, std::span<const value> ids,
  const std::function<expected<void>(std::span<const value>)>& change,
  change_result& result) {
  if (auto done = change(ids);
      done || ids.size() <= 1 || !concerns_rows(tables, done.error()))
    return done;
  for (const auto& id : ids) {
    auto done = change({&id, 1});
    if (!done)
      done = leave_row(tables, id, done.error(), result);
    if (!done)
      return done;
  }
  return {};
}

expected<change_result> change_together(const executor& tables,
                                        std::span<const value> ids,
                                        const row_change& change) {
  change_result result;
  const auto commit = [&](std::span<const value> some) {
    change_result counted;
    const auto change_all = [&] {
      counted = {};
      expected<void> done;
      for (auto id = some.begin(); done && id != some.end(); ++id)
        done = change(*id, counted);
      return done;
    };
    return transact(tables.database, change_all).transform([&] {
      add_committed(counted, result);
    });
  };
  return change_all_or_each(tables, ids, commit, result).transform([&result] {
    return std::move(result);
  });
}

} // namespace inbox::store
