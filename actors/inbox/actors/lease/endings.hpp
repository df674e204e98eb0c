#pragma once

#include "inbox/actors/delivery_log.hpp"
#include "inbox/actors/workers/cancelled_calls.hpp"
#include "inbox/actors/workers/workers.hpp"
#include "inbox/decisions/conclusion.hpp"
#include "inbox/decisions/in_work.hpp"
#include "inbox/decisions/trouble_book.hpp"

namespace inbox::actors {

/// How the deliveries of the lease form end: from the handler's answer, or the
/// lack of one, until that is written. Kept by the supervisor alone.
class endings {
public:
  /// @param stop called when a policy ends the service with a failure.
  endings(in_work& rows, delivery_log& log,
          std::shared_ptr<cancelled_calls> cancelled,
          std::function<void(const failure&)> stop, clock_source clock)
    : rows_{rows},
      log_{log},
      cancelled_{std::move(cancelled)},
      stop_{std::move(stop)},
      clock_{std::move(clock)} {}

  /// Ends a row that must not run. @returns false when it may.
  bool end_unrun(const delivery& d);

  /// A handler's call ended. One that is no longer held is ignored.
  void on_call_end(const call_end& end);

  /// The row goes back as it was.
  void release(const delivery& d) { finish(inbox::release(d)); }

  /// The row is finished, as by `drop`.
  void cancel(const delivery& d) {
    log_.cancelled(d);
    finish(inbox::cancel(d).end);
  }

  /// The job's outcome could not be written yet.
  void on_delayed(const settlement& end, const settled& result);

  /// Cancels a job in place of its rejected outcome.
  void cancel_rejected(const delivery& d) {
    ends_.push_back(inbox::cancel(d).end);
  }

  /// What is to be written; once.
  std::vector<settlement> take() { return std::exchange(ends_, {}); }

  /// The database answered.
  void on_settled(const settlement& end, const settled& went, instant now);

  /// How many jobs have expired since the last call.
  std::uint32_t take_expired() noexcept { return std::exchange(expired_, 0); }

  /// Ended and not written yet.
  std::size_t unsettled() const noexcept { return unsettled_; }

private:
  circumstances about(const delivery& d) const;
  void conclude(const delivery& d, conclusion c);
  void finish(settlement&& end);

  in_work& rows_;
  delivery_log& log_;
  std::shared_ptr<cancelled_calls> cancelled_;
  std::function<void(const failure&)> stop_;
  clock_source clock_;
  trouble_book trouble_;
  std::vector<settlement> ends_;
  std::size_t unsettled_ = 0;
  std::uint32_t expired_ = 0;
};

} // namespace inbox::actors
