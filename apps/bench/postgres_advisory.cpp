#include "jobs.hpp"
#include "postgres_workers.hpp"

namespace bench {

namespace {

using enum inbox::placeholder::meaning;

const std::string table{table_name};
const std::string due = " name = $2 AND retry_after <= $3";

/// The lock is the row's id: a service's key would be hashed to one as well.
inbox::statement lock_due(std::uint32_t rows) {
  return {"SELECT id FROM (SELECT id FROM " + table
            + " WHERE name = $1 AND retry_after <= $2 ORDER BY retry_after, id "
              "LIMIT "
            + std::to_string(rows)
            + ") AS due WHERE pg_try_advisory_lock(id) LIMIT 1",
          {{group}, {now}}};
}

/// Looks again, now that nobody else can end the row.
const inbox::statement take{"UPDATE " + table
                              + " SET attempt = attempt + 1 WHERE id = "
                                "ANY($1::bigint[]) AND"
                              + due + " RETURNING id, payload",
                            {{ids}, {group}, {now}}};
const inbox::statement end{
  "DELETE FROM " + table + " WHERE id = ANY($1::bigint[])", {{ids}}};
const inbox::statement unlock{
  "SELECT pg_advisory_unlock(id) FROM unnest($1::bigint[]) AS id", {{ids}}};

inbox::expected<void> prepare(pg_hand& hand) {
  return hand.on.prepare("take", take.text)
    .and_then([&] { return hand.on.prepare("end", end.text); })
    .and_then([&] { return hand.on.prepare("unlock", unlock.text); });
}

/// Lock, take, delete, unlock: four trips and two commits.
/// @returns false when nothing is due and free.
inbox::expected<bool> one_row(pg_hand& hand, tally& rows) {
  auto& on = hand.on;
  pg_values with{inbox::host_now(), {}, {}};
  const auto locked = on.run_prepared("claim", hand.claim, with);
  if (!locked)
    return std::unexpected(locked.error());
  if (PQntuples(locked->get()) == 0)
    return false;
  const std::vector<std::int64_t> held{integer_at(*locked, 0, 0)};
  with.ids = held;
  const auto taken = on.run_prepared("take", take, with);
  if (!taken)
    return std::unexpected(taken.error());
  inbox::expected<void> ended;
  if (!handle(*taken, rows).empty())
    ended = on.run_prepared("end", end, with).transform([](auto&&) {});
  return ended.and_then([&] { return on.run_prepared("unlock", unlock, with); })
    .transform([](auto&&) { return true; });
}

} // namespace

inbox::expected<void> advisory(pg_loop loop, stopwatch& watch, tally& rows) {
  // As many candidates as there are hands, so that one of them is free.
  loop.claim = lock_due(2 * loop.connections);
  return run_workers(loop, watch, [&](pg_hand& hand) -> inbox::expected<void> {
    auto more = prepare(hand).transform([] { return true; });
    while (more && *more)
      more = one_row(hand, rows);
    return more.transform([](bool) {});
  });
}

} // namespace bench
