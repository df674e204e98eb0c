#include "mysql_loops.hpp"

#include <thread>

#include "inbox/values/time.hpp"
#include "jobs.hpp"

namespace bench {

namespace {

using rows_or_why = inbox::expected<std::vector<mysql_rows>>;

const std::string table{table_name};
const std::string begin = "START TRANSACTION";

std::string quoted(inbox::time_point t) {
  return "'" + inbox::to_sql_text(t) + "'";
}

/// Due rows in claim order, locked: id, due time and payload.
/// @param only conditions beside those of every claim.
std::string due(std::uint32_t rows, inbox::time_point now,
                const std::string& only = {}) {
  return "SELECT id, retry_after, payload FROM " + table + " FORCE INDEX ("
         + table + "_claim) WHERE name = '" + std::string{group_name}
         + "' AND retry_after <= " + quoted(now) + only
         + " ORDER BY retry_after, id LIMIT " + std::to_string(rows)
         + " FOR UPDATE SKIP LOCKED";
}

std::string within(const std::vector<std::int64_t>& ids) {
  std::string list;
  for (const auto id : ids)
    list += (list.empty() ? "" : ",") + std::to_string(id);
  return " WHERE id IN (" + list + ")";
}

std::vector<std::int64_t> handle(const mysql_rows& claimed, tally& rows) {
  auto ids = ids_in(claimed);
  for (const auto id : ids)
    rows.mark(id);
  return ids;
}

/// One connection each, in a thread of its own, while the watch runs.
inbox::expected<void>
run_workers(const mysql_loop& loop, stopwatch& watch,
            const std::function<inbox::expected<void>(mysql_link&)>& work) {
  std::vector<mysql_link> hands;
  for (std::uint32_t i = 0; i < loop.connections; ++i) {
    auto link = mysql_link::open(loop.url);
    if (!link)
      return std::unexpected(link.error());
    hands.push_back(std::move(*link));
  }
  std::vector<inbox::expected<void>> results(hands.size());
  watch.start();
  {
    std::vector<std::jthread> threads;
    for (std::size_t i = 0; i < hands.size(); ++i)
      threads.emplace_back([&, i] { results[i] = work(hands[i]); });
  }
  watch.stop();
  for (auto& result : results)
    if (!result)
      return result;
  return {};
}

/// One trip for each statement.
inbox::expected<std::vector<std::int64_t>>
some_rows(mysql_link& on, std::uint32_t count, tally& rows) {
  if (auto begun = on.run(begin); !begun)
    return std::unexpected(begun.error());
  const auto claimed = on.run(due(count, inbox::host_now()));
  if (!claimed)
    return std::unexpected(claimed.error());
  auto ids = handle(claimed->front(), rows);
  if (!ids.empty())
    if (auto acked = on.run("DELETE FROM " + table + within(ids)); !acked)
      return std::unexpected(acked.error());
  return on.run("COMMIT").transform([&](auto&&) { return std::move(ids); });
}

inbox::expected<void> one_trip_a_claim(mysql_link& on, std::uint32_t count,
                                       tally& rows) {
  std::vector<std::int64_t> held;
  do {
    std::string ends;
    if (!held.empty())
      ends = "DELETE FROM " + table + within(held) + "; COMMIT; ";
    const auto done = on.run(ends + begin + "; "
                             + due(count, inbox::host_now()));
    if (!done)
      return std::unexpected(done.error());
    held = handle(done->back(), rows);
  } while (!held.empty());
  return on.run("COMMIT").transform([](auto&&) {});
}

/// Rows in hand, and what shows that they are ours.
struct held_rows {
  std::vector<std::int64_t> ids;
  inbox::time_point token;
};

std::string settle(const held_rows& held) {
  return "DELETE FROM " + table + within(held.ids) + " AND locked_until = "
         + quoted(held.token) + " AND attempt = 2 RETURNING id";
}

/// Every row of the batch must have been ours.
inbox::expected<void> check_acked(const mysql_rows& acked, std::size_t rows) {
  if (ids_in(acked).size() == rows)
    return {};
  return inbox::refuse(inbox::errc::lease_lost,
                       "a settlement did not find its rows");
}

/// Where the next claim begins.
class mark {
public:
  explicit mark(bool is_kept) : is_kept_{is_kept} {}

  /// Nothing for a claim that looks at all rows.
  std::string begin() {
    constexpr int all_rows_every = 64;
    if (!is_kept_ || ++claims_ % all_rows_every == 0)
      return {};
    return first_;
  }
  void claimed(const mysql_rows& rows) {
    first_.clear();
    if (const auto row = mysql_num_rows(rows.get()) > 0
                           ? mysql_fetch_row(rows.get())
                           : nullptr)
      first_ = " AND retry_after >= '" + std::string{row[1]} + "'";
    mysql_data_seek(rows.get(), 0);
  }

private:
  bool is_kept_;
  int claims_ = 0;
  std::string first_;
};

/// Claims in two trips.
/// @param before statements in front of the first, each with its semicolon.
inbox::expected<held_rows> claim(mysql_link& on, const mysql_loop& loop,
                                 mark& from, const std::string& since,
                                 const held_rows* before, tally& rows) {
  const auto now = inbox::host_now();
  const auto settles = before && !before->ids.empty();
  const auto select = due(loop.rows, now,
                          since
                            + " AND (locked_until IS NULL OR locked_until "
                              "<= "
                            + quoted(now) + ")");
  const auto done = on.run(begin + "; "
                           + (settles ? settle(*before) + "; " : "") + select);
  if (!done)
    return std::unexpected(done.error());
  if (settles)
    if (auto acked = check_acked((*done)[1], before->ids.size()); !acked)
      return std::unexpected(acked.error());
  from.claimed(done->back());
  held_rows held{handle(done->back(), rows), now + std::chrono::seconds{30}};
  const auto acquire = held.ids.empty()
                         ? std::string{}
                         : "UPDATE " + table + " SET locked_until = "
                             + quoted(held.token) + ", attempt = attempt + 1"
                             + within(held.ids) + "; ";
  return on.run(acquire + "COMMIT").transform([&](auto&&) {
    return std::move(held);
  });
}

inbox::expected<void> fused(mysql_link& on, const mysql_loop& loop, mark from,
                            tally& rows) {
  held_rows held;
  for (bool is_marked = true; is_marked || !held.ids.empty();) {
    const auto since = from.begin();
    auto claimed = claim(on, loop, from, since, &held, rows);
    if (!claimed)
      return std::unexpected(claimed.error());
    held = std::move(*claimed);
    is_marked = !since.empty(); // the last claim has looked at all rows
  }
  return {};
}

inbox::expected<void> batch_by_batch(mysql_link& on, const mysql_loop& loop,
                                     tally& rows) {
  for (mark none{false};;) {
    const auto held = claim(on, loop, none, {}, nullptr, rows);
    if (!held)
      return std::unexpected(held.error());
    if (held->ids.empty())
      return {};
    const auto acked = on.run(settle(*held));
    if (!acked)
      return std::unexpected(acked.error());
    if (auto all = check_acked(acked->front(), held->ids.size()); !all)
      return all;
  }
}

} // namespace

inbox::expected<void> mysql_row_lock(const mysql_loop& loop, stopwatch& watch,
                                     tally& rows) {
  return run_workers(loop, watch, [&](mysql_link& on) -> inbox::expected<void> {
    for (;;) {
      const auto ids = some_rows(on, loop.rows, rows);
      if (!ids)
        return std::unexpected(ids.error());
      if (ids->empty())
        return {};
    }
  });
}

inbox::expected<void> mysql_row_lock_ms1(const mysql_loop& loop,
                                         stopwatch& watch, tally& rows) {
  return run_workers(loop, watch, [&](mysql_link& on) {
    return one_trip_a_claim(on, loop.rows, rows);
  });
}

inbox::expected<void> mysql_lease_batch(const mysql_loop& loop,
                                        stopwatch& watch, tally& rows) {
  return run_workers(loop, watch, [&](mysql_link& on) {
    return batch_by_batch(on, loop, rows);
  });
}

inbox::expected<void> mysql_lease_fused(const mysql_loop& loop,
                                        stopwatch& watch, tally& rows) {
  return run_workers(loop, watch, [&](mysql_link& on) {
    return fused(on, loop, mark{false}, rows);
  });
}

inbox::expected<void> mysql_lease_fused_mark(const mysql_loop& loop,
                                             stopwatch& watch, tally& rows) {
  return run_workers(loop, watch, [&](mysql_link& on) {
    return fused(on, loop, mark{true}, rows);
  });
}

} // namespace bench
