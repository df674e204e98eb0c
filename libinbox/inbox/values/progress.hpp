#pragma once

#include <cstdint>
#include <string>

namespace inbox {

/// How far a running job has come.
struct job_progress {
  std::uint64_t done = 0;  ///< units of work that are finished
  std::uint64_t total = 0; ///< units in all; zero if that is not known
  std::string message{};   ///< for people; may be empty

  friend bool operator==(const job_progress&, const job_progress&) = default;
};

} // namespace inbox
