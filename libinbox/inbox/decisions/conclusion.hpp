#pragma once

#include "inbox/decisions/settle.hpp"
#include "inbox/delivery/handler.hpp"

namespace inbox {

/// Whether a failure says that the row does not read, and not that its handler
/// failed.
constexpr bool is_unreadable(errc fault) noexcept {
  return fault == errc::undecodable || fault == errc::wrong_type
         || fault == errc::null_in_role;
}

/// How a handler call, or the lack of one, ends its delivery.
struct conclusion {
  decided decision;
  /// The failure a policy settled.
  std::optional<failure> fault;
  /// The policy says `stop`: the row goes back as it is, and the service ends
  /// with `fault`.
  bool stops = false;
};

/// The policy of the job's queue for that failure.
const failure_policy& policy_for(const delivery& d, const failure& fault);

/// Places the jitter of a row's next wait, in [0, 1). The row's id and attempt
/// are its seed, so that it is the same wherever the row fails.
double jitter_of(const delivery& d);

/// What a conclusion draws on beside the delivery.
struct circumstances {
  double random = 0; ///< in [0, 1), places a backoff's jitter
  /// How often the row has failed before, where its table does not count.
  std::uint32_t failures = 0;
  /// Why the handler had been asked to end, if it was.
  stop_reason asked = stop_reason::none;
  /// Read for a job that can expire. Without it, the time of the claim counts.
  const clock_source* clock = nullptr;
};

/// Ends a delivery by what its handler answered: the outcome, or the failure
/// by the subscription's policy for it. After `errc::not_started` and
/// `errc::interrupted`, and after a handler that was told to end and failed
/// the row goes back as if it had not been claimed, and no policy is
/// asked. A row that was cancelled comes back by nothing: what is no ack ends
/// it as `drop` does. Pure. A failed row that the table cannot keep away ends
/// by `event::retry` with a delay, for which it is to wait in this process.
conclusion conclude(const delivery& d, const handled& answer,
                    const circumstances& with);

/// Ends a delivery before any handler runs: one past its cap, one that has
/// expired or was replaced, or one whose row does not read. Nothing when it may
/// run.
std::optional<conclusion> conclude_unrun(const delivery& d,
                                         const circumstances& with);

} // namespace inbox
