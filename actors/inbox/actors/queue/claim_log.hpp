#pragma once

#include <set>
#include <utility>

#include "inbox/values/burst.hpp"
#include "inbox/values/error.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

/// Logs what goes wrong with a queue's claims, once for each series of errors.
/// The pool reports missing and lost connections itself.
class claim_log {
public:
  /// @param log may be empty.
  claim_log(std::string queue, log_sink log)
    : queue_{std::move(queue)},
      log_{log ? std::move(log) : [](const log_entry&) {}} {}

  void claim_failed(const failure& why, instant now) {
    if (failures_.begins(now))
      logged_.clear();
    if (!lacks_connection(why) && logged_.insert(why.code()).second)
      log_({.level = why.code() == errc::busy ? log_level::warning
                                              : log_level::error,
            .text = "a claim failed; trying again each second",
            .fields = {{"queue", queue_}, {"error", why.to_string()}}});
  }

  /// @param why null if the survey has succeeded.
  void surveyed(const failure* why) {
    if (why && why->code() != errc::timed_out
        && (why->is_session_lost() || lacks_connection(*why)))
      return;
    if (!std::exchange(are_surveys_failing_, why != nullptr) && why)
      log_({.level = log_level::warning,
            .text = "the sweep for waiting jobs failed; claims may be slow, "
                    "and jobs with a past due time may start late",
            .fields = {{"queue", queue_}, {"error", why->message()}}});
  }

  void lacks_index() const {
    log_({.level = log_level::warning,
          .text = "the keys stop taking turns for a minute, because the "
                  "backlog is too large without an index; run inboxctl migrate",
          .fields = {{"queue", queue_}}});
  }

private:
  static bool lacks_connection(const failure& why) noexcept {
    return why.code() == errc::closed || why.code() == errc::connect
           || why.code() == errc::login_refused;
  }

  std::string queue_;
  log_sink log_;
  burst failures_;
  std::set<errc> logged_; ///< in this series
  bool are_surveys_failing_ = false;
};

} // namespace inbox::actors
