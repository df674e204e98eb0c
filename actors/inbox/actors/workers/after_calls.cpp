#include "inbox/actors/workers/after_calls.hpp"

#include "inbox/delivery/argument.hpp"

namespace inbox::actors {

namespace {

/// Time that a stopping service gives to what is due.
constexpr duration patience = 5s;

/// However a row comes back, it ends as `retry`.
bool is_same(outcome::kind left_for, event end) noexcept {
  return (left_for == outcome::kind::ack) == (end == event::ack)
         && (left_for == outcome::kind::drop) == (end == event::discard);
}

} // namespace

void after_calls::keep(std::vector<after_call> later) {
  if (later.empty())
    return;
  const std::lock_guard lock{mutex_};
  for (auto& call : later) {
    const auto of = call.delivery;
    kept_.emplace(of, std::move(call));
  }
  count_ = kept_.size();
}

void after_calls::on_settled(const settlement& end, const settled& went) {
  if (count_ == 0)
    return;
  const std::lock_guard lock{mutex_};
  const auto [first, last] = kept_.equal_range(end.delivery);
  for (auto at = first; at != last; ++at)
    if (went.went == settled::how::done && end.what != event::release
        && is_same(at->second.end, end.what))
      run(std::move(at->second.run));
  kept_.erase(first, last);
  count_ = kept_.size();
}

void after_calls::run(std::function<void()> call) {
  const auto posted = thread_.post([call = std::move(call), log = log_] {
    try {
      call();
    } catch (...) {
      log({log_level::error,
           inbox::detail::exception_failure(errc::handler_failed,
                                            "a context::after callback threw: ")
             .message(),
           {}});
    }
  });
  if (!posted)
    log_(
      {log_level::warning,
       "cannot start a thread for context::after callbacks; they are waiting",
       {{"error", posted.error().message()}}});
}

void after_calls::close() {
  if (!thread_.close(patience))
    log_({log_level::warning,
          "context::after callbacks did not finish in time and are abandoned",
          {}});
}

} // namespace inbox::actors
