#include "jobs.hpp"
#include "postgres_workers.hpp"

namespace bench {

namespace {

const inbox::statement no_values;

/// Due rows in claim order, locked.
inbox::statement due(const std::string& columns, std::uint32_t rows) {
  using enum inbox::placeholder::meaning;
  return {"SELECT " + columns + " FROM " + std::string{table_name}
            + " WHERE name = $1 AND retry_after <= $2 ORDER BY retry_after, "
              "id LIMIT "
            + std::to_string(rows) + " FOR UPDATE SKIP LOCKED",
          {{group}, {now}}};
}

/// One trip for each statement.
inbox::expected<std::vector<std::int64_t>> one_row(pg_hand& hand, tally& rows) {
  auto& on = hand.on;
  pg_values with{inbox::host_now(), {}, {}};
  std::vector<std::int64_t> ids;
  return on.run_prepared("begin", no_values, with)
    .and_then(
      [&](auto&&) { return on.run_prepared("claim", hand.claim, with); })
    .and_then([&](const pg_result& claimed) -> inbox::expected<pg_result> {
      ids = handle(claimed, rows);
      with.ids = ids;
      if (ids.empty())
        return pg_result{};
      return on.run_prepared("ack", hand.ack, with);
    })
    .and_then(
      [&](auto&&) { return on.run_prepared("commit", no_values, with); })
    .transform([&](auto&&) { return ids; });
}

/// What is written with each row.
enum class notes { none, plain, as_handler };

/// One trip: the end of the row under way, if there is one, and the next claim.
inbox::expected<pg_result> turn(pg_hand& hand, const pg_values& with,
                                bool has_savepoint) {
  const bool settles = !with.ids.empty();
  const struct {
    bool is_sent;
    const char* name;
    const inbox::statement& what;
  } steps[] = {{settles && has_savepoint, "release", no_values},
               {settles, "ack", hand.ack},
               {settles, "commit", no_values},
               {true, "begin", no_values},
               {true, "claim", hand.claim},
               {has_savepoint, "savepoint", no_values}};
  inbox::expected<void> went;
  for (const auto& s : steps)
    if (went && s.is_sent)
      went = hand.on.queue(s.name, s.what, with);
  went = went.and_then([&] { return hand.on.sync(); });
  pg_result claimed;
  for (const auto& s : steps)
    if (went && s.is_sent)
      went = hand.on.next().transform([&](pg_result came) {
        if (&s.what == &hand.claim)
          claimed = std::move(came);
      });
  return went.and_then([&] { return hand.on.synced(); }).transform([&] {
    return std::move(claimed);
  });
}

inbox::expected<void> add_note(pg_hand& hand, const pg_values& with) {
  static const inbox::statement note{std::string{insert_note},
                                     {{inbox::placeholder::meaning::id}}};
  auto& on = hand.on;
  return on.queue("note", note, with)
    .and_then([&] { return on.sync(); })
    .and_then([&] { return on.next(); })
    .and_then([&](const pg_result&) { return on.synced(); });
}

inbox::expected<void> piped(pg_hand& hand, tally& rows,
                            notes how = notes::none) {
  if (auto entered = hand.on.enter_pipeline(); !entered)
    return entered;
  std::vector<std::int64_t> held;
  do {
    const pg_values with{inbox::host_now(), {}, held};
    const auto claimed = turn(hand, with, how == notes::as_handler);
    if (!claimed)
      return std::unexpected(claimed.error());
    held = handle(*claimed, rows);
    if (!held.empty() && how != notes::none)
      if (auto done = add_note(hand, {{}, {}, held}); !done)
        return done;
  } while (!held.empty());
  return {};
}

} // namespace

inbox::expected<void> row_lock(const pg_loop& loop, stopwatch& watch,
                               tally& rows) {
  return run_workers(loop, watch, [&](pg_hand& hand) -> inbox::expected<void> {
    for (;;) {
      const auto ids = one_row(hand, rows);
      if (!ids)
        return std::unexpected(ids.error());
      if (ids->empty())
        return {};
    }
  });
}

inbox::expected<void> ctek(const pg_loop& loop, stopwatch& watch, tally& rows) {
  return run_workers(loop, watch, [&](pg_hand& hand) -> inbox::expected<void> {
    for (;;) {
      const pg_values with{inbox::host_now(), {}, {}};
      const auto deleted = hand.on.run_prepared("claim", hand.claim, with);
      if (!deleted)
        return std::unexpected(deleted.error());
      if (handle(*deleted, rows).empty())
        return {};
    }
  });
}

inbox::statement lock_rows(std::uint32_t rows) {
  return due("id, payload", rows);
}

inbox::statement delete_locked() {
  return {"DELETE FROM " + std::string{table_name} + " WHERE id = ANY($1)",
          {{inbox::placeholder::meaning::ids}}};
}

inbox::statement delete_rows(std::uint32_t rows) {
  auto claim = due("ctid", rows);
  claim.text = "DELETE FROM " + std::string{table_name}
               + " WHERE ctid = ANY(ARRAY(" + claim.text
               + ")) RETURNING id, payload";
  return claim;
}

inbox::expected<void> row_lock_pipe1(const pg_loop& loop, stopwatch& watch,
                                     tally& rows) {
  return run_workers(loop, watch,
                     [&](pg_hand& hand) { return piped(hand, rows); });
}

inbox::expected<void> row_lock_with_notes(const pg_loop& loop, stopwatch& watch,
                                          tally& rows) {
  return run_workers(loop, watch, [&](pg_hand& hand) {
    return hand.on.prepare("note", std::string{insert_note}).and_then([&] {
      return piped(hand, rows, notes::plain);
    });
  });
}

inbox::expected<void> row_lock_as_handler(const pg_loop& loop, stopwatch& watch,
                                          tally& rows) {
  return run_workers(loop, watch, [&](pg_hand& hand) {
    return hand.on.prepare("savepoint", "SAVEPOINT handler")
      .and_then([&] { return hand.on.prepare("release", "RELEASE handler"); })
      .and_then(
        [&] { return hand.on.prepare("note", std::string{insert_note}); })
      .and_then([&] { return piped(hand, rows, notes::as_handler); });
  });
}

} // namespace bench
