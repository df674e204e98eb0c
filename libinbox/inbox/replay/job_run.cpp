#include "inbox/replay/job_run.hpp"

namespace inbox {

failure attempt_failure(const failure& why, std::string_view step) {
  if (why.code() == errc::undecodable)
    return why;
  const bool passes = (why.is_retryable() && why.code() != errc::full)
                      || why.is_session_lost() || why.is_outcome_unknown()
                      || why.code() == errc::interrupted
                      || why.code() == errc::closed;
  const auto subject = step.empty()
                         ? "the workflow's steps cannot be read: "
                         : "\"" + std::string{step} + "\" cannot go on: ";
  return {passes ? errc::interrupted : errc::handler_failed,
          subject + why.message()};
}

} // namespace inbox
