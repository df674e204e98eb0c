#include "inbox/actors/outbox/resend_policy.hpp"

#include "inbox/table/policy.hpp"

namespace inbox::actors {

send_verdict resend_policy::judge(const expected<void>& result) noexcept {
  if (result)
    return send_verdict::sent;
  switch (result.error().code()) {
    // The message's content.
    case errc::constraint:
    case errc::too_large:
    case errc::null_in_role:
    case errc::wrong_type:
    case errc::undecodable:
    // Its name, or how the route of that name is declared.
    case errc::no_route:
    case errc::unknown_queue:
    case errc::missing_role:
    case errc::identifier_too_long:
    case errc::invalid_description:
    case errc::invalid_setting:
    case errc::declaration:
    case errc::would_block_itself: return send_verdict::rejected;
    case errc::closed:
    case errc::login_refused:
    case errc::no_receiver:
    case errc::outcome_unknown:
    case errc::schema: return send_verdict::outage;
    default:
      return result.error().is_retryable() ? send_verdict::outage
                                           : send_verdict::failed;
  }
}

send_verdict
resend_policy::verdict(const expected<void>& result) const noexcept {
  const bool unheard = !result && result.error().code() == errc::no_receiver;
  return unheard && !marks_when_sent() ? send_verdict::sent : judge(result);
}

duration resend_policy::retry_delay(std::uint64_t failures) noexcept {
  return backoff{.first = 200ms, .cap = 5s, .jitter = 0}.delay(failures, 0);
}

} // namespace inbox::actors
