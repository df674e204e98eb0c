#pragma once

// Runs of many seeds. Included after a test's CAF_SUITE.

#include "inbox/test/unit.hpp"
#include "run.hpp"
#include "seed_range.hpp"

namespace inbox::simulation {

/// No seed finds anything.
inline void check_seeds(form kind) {
  const auto only = number_from("INBOX_TEST_SEED", 0);
  const auto seeds = seeds_to_run(1000);
  for (const auto seed : seeds) {
    if (only)
      CAF_MESSAGE(trace_seed(seed, kind));
    if (const auto broken = run_seed(seed, kind))
      CAF_FAIL("INBOX_TEST_SEED=" << seed << ", " << to_string(kind) << ", "
                                  << *broken);
  }
  CAF_CHECK(!seeds.empty());
}

/// Some seed finds the mistake.
inline void check_finds(form kind, mistake m) {
  for (std::uint64_t seed = 1; seed <= 1000; ++seed)
    if (const auto found = run_seed(seed, kind, m); found) {
      CAF_MESSAGE(to_string(kind) << ", seed " << seed << ": " << *found);
      return;
    }
  CAF_ERROR("no seed finds the mistake in the " << to_string(kind) << " form");
}

} // namespace inbox::simulation
