#pragma once

// Which seeds a simulation runs. INBOX_TEST_SEEDS is their number for a queue's
// simulation, by default 1000. Slower simulations scale it down.

#include <numeric>
#include <stdexcept>
#include <vector>

#include "inbox/test/seed.hpp"

namespace inbox::simulation {

using test::number_from;

/// The seeds of a simulation that runs `usual_count` of them by default.
inline std::vector<std::uint64_t> seeds_to_run(std::uint64_t usual_count) {
  if (std::getenv("INBOX_TEST_SEED"))
    return {test::first_seed()};
  std::vector<std::uint64_t> seeds(
    ((number_from("INBOX_TEST_SEEDS", 1000) * usual_count) + 999) / 1000);
  if (seeds.empty())
    throw std::invalid_argument{"no seed would run; raise INBOX_TEST_SEEDS"};
  std::ranges::iota(seeds, test::first_seed());
  return seeds;
}

} // namespace inbox::simulation
