#pragma once

#include <map>

#include "inbox/admin/actors.hpp"

namespace inbox {

/// The error with "#" for each word that has a digit, such as "7", "1.5" or
/// "req_8fa-c". It is printable, and cut after 500 bytes.
[[nodiscard]] std::string error_pattern(std::string_view error);

/// Counts set-aside messages by the pattern of their reason.
class failure_groups {
public:
  /// @returns false once the sample is full.
  bool add(const mail_item& message);

  /// The 20 largest groups, the largest first.
  /// @param total all set-aside messages of the queue.
  [[nodiscard]] std::vector<message_failure> largest(std::uint64_t total) const;

private:
  std::map<std::string, message_failure> by_pattern_;
  std::uint64_t counted_ = 0;
};

/// Selects the messages that a group has counted, from the same sequence.
struct failure_filter {
  const message_failure* group;
  std::uint64_t seen = 0;

  bool operator()(const mail_item& message);
};

} // namespace inbox
