#include "check_raw.hpp"

#include <algorithm>
#include <array>
#include <format>
#include <optional>
#include <ostream>

namespace bench {

namespace {

/// How much of the difference is the machine's.
constexpr double enough = 0.8;

/// Rows a second of `loop` over `other`'s: PostgreSQL 15, MariaDB 10.11 and
/// SQLite 3.40 on 2 cores, batches on 2 connections.
struct known {
  const char* scenario;
  const char* loop;
  const char* other;
  double ratio;
};
constexpr std::array all_known{
  known{"postgres.lease.k100.w4.ff100", "lease_fused", "ctek", 0.40},
  known{"postgres.lease.k100.w4.ff100", "lease_fused_any", "ctek", 0.35},
  known{"postgres.lease.k100.w4.ff100", "rowlock_k", "ctek", 0.92},
  known{"postgres.lease.k100.w4.ff100", "lease_batch", "ctek", 0.36},
  known{"postgres.lease.k100.w4.ff50", "lease_fused_any", "lease_fused", 0.99},
  known{"postgres.lease.k100.w4.ff50", "lease_fused_any_mark",
        "lease_fused_any", 1.22},
  known{"postgres.lease.k100.w4.ff50.held", "lease_fused_any_mark",
        "lease_fused_any", 2.80},
  known{"postgres.row_lock.w1.ff100", "rowlock_pipe1", "rowlock", 1.70},
  known{"postgres.row_lock.w4.ff100", "rowlock_pipe1", "rowlock", 1.45},
  known{"postgres.row_lock.w8.ff100", "rowlock_pipe1", "rowlock", 1.39},
  known{"mariadb.lease.k100.w4", "lease_fused_mark", "lease_fused", 2.05},
  known{"sqlite.lease.NORMAL.k100.w1", "sel_fused", "sel_each", 6.05},
};

const series* find(const outcome& in, std::string_view name) {
  const auto at = std::ranges::find(in.subjects, name, &series::subject);
  return at == in.subjects.end() ? nullptr : &*at;
}

/// Nothing when the two were not measured.
std::optional<double> measured_ratio(const report& all, const known& k) {
  const auto at = std::ranges::find(all.outcomes, k.scenario,
                                    &outcome::scenario);
  if (at == all.outcomes.end())
    return std::nullopt;
  const auto* loop = find(*at, k.loop);
  const auto* other = find(*at, k.other);
  if (!loop || !other)
    return std::nullopt;
  return ratio(*loop, *other);
}

} // namespace

bool check_raw(std::ostream& to, const report& all) {
  bool good = true;
  bool is_empty = true;
  for (const auto& k : all_known) {
    const auto found = measured_ratio(all, k);
    if (!found)
      continue;
    is_empty = false;
    const bool keeps_up = *found >= enough * k.ratio;
    to << std::format("{}: {} is {:.2f} of {}, known {:.2f}{}\n", k.scenario,
                      k.loop, *found, k.other, k.ratio,
                      keeps_up ? "" : "  TOO SLOW");
    good = good && keeps_up;
  }
  if (is_empty)
    to << "no two raw loops were measured whose ratio is known\n";
  return good && !is_empty;
}

} // namespace bench
