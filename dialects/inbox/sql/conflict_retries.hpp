#pragma once

#include <random>

#include "inbox/values/error.hpp"
#include "inbox/values/time.hpp"

namespace inbox::sql {

/// The first pause is random within these bounds, which double at each retry.
struct conflict_policy {
  std::uint32_t retries = 0;
  duration shortest{};
  duration longest{};
};

/// Retries after deadlocks and serialization failures. One object serves one
/// request, so the limit covers all statements of that request.
template <class Session>
class conflict_retries {
public:
  explicit conflict_retries(Session& session) : session_{session} {}

  /// Whether what failed may run again. Pauses before it returns true.
  bool allow(const failure& why) {
    constexpr conflict_policy policy = Session::conflicts;
    if (why.code() != errc::conflict || session_.on.is_lost()
        || retries_ == policy.retries)
      return false;
    const auto factor = 1 << retries_++;
    std::uniform_int_distribution spread{policy.shortest.count() * factor,
                                         policy.longest.count() * factor};
    return session_.on.pause(duration{spread(session_.random)}).has_value();
  }

  /// Runs a function that returns `expected`, and again after each conflict.
  template <class Steps>
  auto run(Steps steps) {
    auto done = steps();
    while (!done && allow(done.error()))
      done = steps();
    return done;
  }

private:
  Session& session_;
  std::uint32_t retries_ = 0;
};

} // namespace inbox::sql
