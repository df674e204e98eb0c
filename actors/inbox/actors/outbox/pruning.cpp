#include "inbox/actors/outbox/records.hpp"
#include "inbox/delivery/seen.hpp"

namespace inbox::actors {

namespace {

/// Deletes messages that consumers remember from before then, a thousand in a
/// transaction. A service that remembers none has no table for them.
expected<std::uint64_t> forget_seen(connection& on, const dialect& speaks,
                                    time_point before) {
  const auto described = *to_table<seen_message>();
  const auto table = speaks.quote(described.name().name());
  const auto id = speaks.quote(described.id().name);
  const auto at = speaks.quote(described.find(column_role::created_at)->name);
  const auto old = "SELECT " + id + " FROM " + table + " WHERE " + at + " < "
                   + speaks.placeholder(1) + " LIMIT 1000";
  const auto remove = "DELETE FROM " + table + " WHERE " + id + " = "
                      + speaks.placeholder(1);
  const std::vector<value> until{before};
  std::uint64_t gone = 0;
  const auto end = std::chrono::steady_clock::now() + longest_pruning;
  while (std::chrono::steady_clock::now() < end) {
    const auto found = on.execute(old, until);
    if (!found)
      return found.error().code() == errc::schema
               ? expected<std::uint64_t>{gone}
               : tl::make_unexpected(found.error());
    if (found->rows->size() == 0)
      return gone;
    auto done = on.begin();
    for (std::size_t i = 0; done && i < found->rows->size(); ++i, ++gone) {
      const std::vector<value> one{value::copy_of(found->rows->at(i, 0))};
      done = on.execute(remove, one).map([](const auto&) {});
    }
    done = done.and_then([&on] { return on.commit(); });
    if (!done) {
      on.roll_back();
      return tl::make_unexpected(done.error());
    }
  }
  return gone;
}

} // namespace

expected<std::uint64_t> prune_outbox(connection& database, const dialect& sql,
                                     std::span<const shared_records> names,
                                     time_point before) {
  std::uint64_t gone = 0;
  for (const auto& name : names) {
    const auto some = name->prune(database, before);
    if (!some)
      return some;
    gone += *some;
  }
  return forget_seen(database, sql, before).map([gone](std::uint64_t some) {
    return gone + some;
  });
}

} // namespace inbox::actors
