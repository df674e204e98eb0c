#include <atomic>

#include "jobs.hpp"
#include "postgres_workers.hpp"

namespace bench {

namespace {

/// Every row of the batch must have been ours.
inbox::expected<void> check_acked(const pg_result& acked, std::size_t rows) {
  if (static_cast<std::size_t>(PQntuples(acked.get())) == rows)
    return {};
  return inbox::refuse(inbox::errc::lease_lost,
                       "a settlement did not find its rows");
}

pg_values from_now(const pg_loop& loop, std::string_view group = group_name) {
  const auto now = inbox::host_now();
  return {
    now, inbox::lease_end(now, loop.statements->of().lease()), {}, {}, group};
}

inbox::expected<void> batch_by_batch(const pg_loop& loop, pg_hand& hand,
                                     tally& rows) {
  for (;;) {
    auto with = from_now(loop);
    auto claimed = hand.on.run_prepared("claim", hand.claim, with);
    if (!claimed)
      return std::unexpected(claimed.error());
    const auto ids = handle(*claimed, rows);
    if (ids.empty())
      return {};
    with.ids = ids;
    const auto acked = hand.on.run_prepared("ack", hand.ack, with);
    if (!acked)
      return std::unexpected(acked.error());
    if (auto checked = check_acked(*acked, ids.size()); !checked)
      return checked;
  }
}

/// Where the next claim begins.
class mark {
public:
  explicit mark(bool is_kept) : is_kept_{is_kept} {}

  /// Nothing for a claim that looks at all rows.
  std::optional<inbox::time_point> begin() {
    constexpr int all_rows_every = 64;
    return is_kept_ && ++claims_ % all_rows_every != 0 ? first_ : std::nullopt;
  }
  void claimed(const pg_result& rows) {
    const auto due = PQfnumber(rows.get(), "retry_after");
    first_ = PQntuples(rows.get()) > 0 ? std::optional{time_at(rows, 0, due)}
                                       : std::nullopt;
  }

private:
  bool is_kept_;
  int claims_ = 0;
  std::optional<inbox::time_point> first_;
};

/// One trip: settles `before` and claims with `with`.
inbox::expected<pg_result> settle_and_claim(pg_hand& hand,
                                            const pg_values& before,
                                            const pg_values& with,
                                            bool is_marked) {
  auto& on = hand.on;
  const auto settles = !before.ids.empty();
  auto sent = settles ? on.queue("ack", hand.ack, before)
                      : inbox::expected<void>{};
  sent = sent
           .and_then([&] {
             return is_marked ? on.queue("since", hand.since, with)
                              : on.queue("claim", hand.claim, with);
           })
           .and_then([&] { return on.sync(); });
  if (sent && settles)
    sent = on.next().and_then([&](const pg_result& acked) {
      return check_acked(acked, before.ids.size());
    });
  if (!sent)
    return std::unexpected(sent.error());
  auto claimed = on.next();
  if (auto ended = on.synced(); !ended)
    return std::unexpected(ended.error());
  return claimed;
}

inbox::expected<void> fused(const pg_loop& loop, pg_hand& hand, tally& rows,
                            mark from, std::string_view group = group_name) {
  if (auto entered = hand.on.enter_pipeline(); !entered)
    return entered;
  std::vector<std::int64_t> held;
  pg_values before;
  for (bool is_marked = true; is_marked || !held.empty();) {
    before.ids = held;
    auto with = from_now(loop, group);
    const auto since = from.begin();
    with.since = since.value_or(inbox::time_point{});
    const auto claimed = settle_and_claim(hand, before, with,
                                          since.has_value());
    if (!claimed)
      return std::unexpected(claimed.error());
    held = handle(*claimed, rows);
    from.claimed(*claimed);
    before = with;
    is_marked = since.has_value(); // the last claim has looked at all rows
  }
  return {};
}

} // namespace

inbox::expected<void> lease_batch(const pg_loop& loop, stopwatch& watch,
                                  tally& rows) {
  return run_workers(loop, watch, [&](pg_hand& hand) {
    return batch_by_batch(loop, hand, rows);
  });
}

inbox::expected<void> lease_fused_any(const pg_loop& loop, stopwatch& watch,
                                      tally& rows) {
  return run_workers(loop, watch, [&](pg_hand& hand) {
    return fused(loop, hand, rows, mark{false});
  });
}

inbox::expected<void> lease_fused_any_mark(const pg_loop& loop,
                                           stopwatch& watch, tally& rows) {
  return run_workers(loop, watch, [&](pg_hand& hand) {
    return fused(loop, hand, rows, mark{true});
  });
}

inbox::expected<void> lease_fused_groups(const pg_loop& loop,
                                         const std::vector<std::string>& groups,
                                         stopwatch& watch, tally& rows) {
  std::atomic<std::size_t> next = 0;
  return run_workers(loop, watch, [&](pg_hand& hand) -> inbox::expected<void> {
    for (auto at = next++; at < groups.size(); at = next++)
      if (auto done = fused(loop, hand, rows, mark{false}, groups[at]); !done)
        return done;
    return {};
  });
}

inbox::statement ack_by_unnest() {
  using enum inbox::placeholder::meaning;
  const auto each = [](const std::string& value) {
    return "array_fill(" + value + ", ARRAY[cardinality($1::bigint[])])";
  };
  return {"DELETE FROM " + std::string{table_name}
            + " AS t USING unnest($1::bigint[], " + each("$2::timestamptz")
            + ", " + each("$3::integer")
            + ") AS held (id, until, attempt) WHERE t.id = held.id AND "
              "t.locked_until = held.until AND t.attempt = held.attempt "
              "RETURNING t.id",
          {{ids}, {held_token}, {held_attempt}}};
}

} // namespace bench
