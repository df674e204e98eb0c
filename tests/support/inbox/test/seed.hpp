#pragma once

// The same commit runs the same seeds, unless one of these is set:
//
// INBOX_TEST_SEED        repeats a failure: every test runs this seed alone
// INBOX_TEST_FIRST_SEED  replaces 1 as the first seed; the long run draws it

#include <cstdint>
#include <cstdlib>

namespace inbox::test {

inline std::uint64_t number_from(const char* variable,
                                 std::uint64_t otherwise) {
  const auto* given = std::getenv(variable);
  return given ? std::strtoull(given, nullptr, 10) : otherwise;
}

/// The seed of a test that takes one, or the first of a test that takes many.
inline std::uint64_t first_seed() {
  return number_from("INBOX_TEST_SEED",
                     number_from("INBOX_TEST_FIRST_SEED", 1));
}

} // namespace inbox::test
