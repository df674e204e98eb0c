#include "inbox/actors/outbox/records.hpp"
#include "inbox/delivery/seen.hpp"
#include "inbox/store/jobs/jobs.hpp"

namespace inbox::actors {

namespace {

/// Deletes messages that consumers remember from before then.
/// A service that remembers none has no table for them.
expected<std::uint64_t> forget_seen(connection& on, const dialect& speaks,
                                    time_point before) {
  const auto described = *to_table<seen_message>();
  std::uint64_t gone = 0;
  const auto end = std::chrono::steady_clock::now() + longest_pruning;
  while (std::chrono::steady_clock::now() < end) {
    const auto some = store::delete_older({on, speaks, described}, before);
    if (!some && some.error().code() != errc::schema)
      return std::unexpected(some.error());
    if (some.value_or(0) == 0)
      break;
    gone += *some;
  }
  return gone;
}

} // namespace

expected<std::uint64_t> prune_outbox(connection& database, const dialect& sql,
                                     std::span<const shared_records> names,
                                     time_point before) {
  auto gone = forget_seen(database, sql, before);
  // A record that cannot be deleted holds back no other name.
  for (const auto& name : names) {
    if (database.is_lost())
      break;
    const auto some = name->prune(database, before);
    if (gone)
      gone = some.transform(
        [&gone](std::uint64_t count) { return *gone + count; });
  }
  return gone;
}

} // namespace inbox::actors
