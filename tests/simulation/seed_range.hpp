#pragma once

// Which seeds a simulation runs.
//
// INBOX_TEST_SEED           runs this seed alone
// INBOX_TEST_SEEDS          the last seed of a queue's simulation, or 1000
// INBOX_TEST_SKIPPED_SEEDS  leaves out that many of the first seeds
//
// Slower simulations scale both counts down.

#include <cstdint>
#include <cstdlib>
#include <stdexcept>
#include <vector>

namespace inbox::simulation {

inline std::uint64_t number_from(const char* variable,
                                 std::uint64_t otherwise) {
  const auto* given = std::getenv(variable);
  return given ? std::strtoull(given, nullptr, 10) : otherwise;
}

/// The seeds of a simulation that runs `usual_count` of them by default.
inline std::vector<std::uint64_t> seeds_to_run(std::uint64_t usual_count) {
  if (const auto only = number_from("INBOX_TEST_SEED", 0); only != 0)
    return {only};
  const auto scaled = [usual_count](std::uint64_t count) {
    return ((count * usual_count) + 999) / 1000;
  };
  const auto skipped = scaled(number_from("INBOX_TEST_SKIPPED_SEEDS", 0));
  const auto last = scaled(number_from("INBOX_TEST_SEEDS", 1000));
  std::vector<std::uint64_t> seeds;
  for (auto seed = skipped + 1; seed <= last; ++seed)
    seeds.push_back(seed);
  if (seeds.empty())
    throw std::invalid_argument{"no seed would run; raise INBOX_TEST_SEEDS"};
  return seeds;
}

} // namespace inbox::simulation
