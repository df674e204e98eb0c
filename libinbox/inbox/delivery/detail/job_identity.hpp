#pragma once

#include "inbox/delivery/delivery.hpp"

namespace inbox::detail {

/// What tells a job from all others. Other services store the keys that are
/// made of it, so the keys of a given job must never change.
struct job_identity {
  std::string_view queue{};
  value_view id{};
  std::optional<time_point> created_at{};
  std::string_view payload{};

  /// Valid while the job lives.
  static job_identity of(const delivery& job);

  /// Joins the queue, the id and the creation time, if there is one.
  [[nodiscard]] std::string webhook_id() const;
  /// The webhook id, and without a creation time also a hash of the payload.
  [[nodiscard]] std::string idempotency_key() const;
};

} // namespace inbox::detail
