#include "inbox/store/bulk_change.hpp"

#include "inbox/store/lock_waits.hpp"

namespace inbox::store {

bool concerns_rows(const executor& tables, const failure& why) {
  switch (why.code()) {
    case errc::busy: return !is_table_locked(tables);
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
    return tl::make_unexpected(why);
  ++result.kept;
  if (!result.why)
    result.why = why;
  if (result.rejected.size() < most_listed)
    result.rejected.push_back({.id = id, .why = why});
  return {};
}

expected<void>
change_each(const executor& tables, std::span<const value> ids,
            const std::function<expected<void>(const value& id)>& change,
            change_result& result) {
  for (const auto& id : ids) {
    auto done = change(id);
    if (!done && ids.size() > 1)
      done = leave_row(tables, id, done.error(), result);
    if (!done)
      return done;
  }
  return {};
}

} // namespace inbox::store
