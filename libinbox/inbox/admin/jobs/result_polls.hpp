#pragma once

#include <algorithm>

#include "inbox/admin/job_result.hpp"
#include "inbox/values/error.hpp"
#include "inbox/values/utf8.hpp"
#include "inbox/values/value.hpp"

namespace inbox::detail {

/// A read changes nothing, so it can be repeated whatever its outcome was.
inline failure as_read_error(const failure& why) {
  return why.is_outcome_unknown()
           ? failure{errc::connection_lost,
                     "the connection was lost while the result was read"}
           : why;
}

/// Decides when a wait for a result polls, and when it is over.
class result_polls {
public:
  result_polls(instant start, duration timeout)
    : start_{start}, timeout_{std::clamp(timeout, duration{}, max_delay)} {}

  instant deadline() const { return start_ + timeout_; }

  /// A wait goes on through the loss of a connection.
  template <class State>
  bool is_final(const expected<State>& found, instant now) const {
    return now - start_ >= timeout_
           || (found ? found->has_ended() : !found.error().is_retryable());
  }

  /// A tenth of the time waited so far, so that short jobs are seen soon and
  /// long ones cost few queries.
  duration pause(instant now) const {
    const auto waited = std::chrono::ceil<duration>(now - start_);
    return std::min(std::clamp<duration>(waited / 10, 5ms, 500ms),
                    std::max(timeout_ - waited, duration{}));
  }

  /// What the caller gets for a final poll.
  expected<job_result> answer(expected<job_result> found,
                              const value& id) const {
    if (!found || found->has_ended())
      return found;
    return refuse(errc::timed_out, "job " + to_printable(id_text(id), 100)
                                     + " has not ended within "
                                     + to_string(timeout_)
                                     + "; it stays in its queue");
  }

private:
  instant start_;
  duration timeout_;
};

} // namespace inbox::detail
