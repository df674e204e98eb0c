#pragma once

#include <cstdint>

namespace inbox::test {

/// C++ allocations of the calling thread so far. Not those of libpq and SQLite,
/// which call malloc.
std::uint64_t allocations_here();

/// Those of all other threads.
std::uint64_t allocations_elsewhere();

} // namespace inbox::test
