#include "inbox/durable/code_waits.hpp"

#include <algorithm>

#include "inbox/store/durable/actors.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

constexpr std::string_view signatures_label = "; tried by";
constexpr std::size_t longest_signatures = 200;

} // namespace

outcome leave_to_other_code(const code_wait& wait, std::string_view last_error,
                            const detail::actor_type& type, time_point now) {
  auto since = now;
  std::string signatures;
  if (const auto label = last_error.rfind(signatures_label);
      last_error.starts_with(store::code_wait_prefix)
      && label != std::string_view::npos) {
    const auto rest = last_error.substr(store::code_wait_prefix.size());
    since = parse_time(rest.substr(0, rest.find(": "))).value_or(now);
    signatures = last_error.substr(label + signatures_label.size());
  }
  const auto& own = wait.follows_fingerprint ? type.fingerprint()
                                             : type.instance();
  if (signatures.find(own) == std::string::npos)
    signatures = " " + own + signatures.substr(0, longest_signatures);
  const auto delay = wait.until ? *wait.until - now
                                : std::max<duration>((now - since) / 2, 5s);
  return snooze(std::min(delay, store::longest_code_wait),
                std::string{store::code_wait_prefix}
                  + to_rfc3339(std::chrono::floor<std::chrono::seconds>(since))
                  + ": " + to_printable(wait.reason, 500)
                  + std::string{signatures_label} + signatures);
}

expected<bool> code_wait_waker::wake(const store::executor& tables,
                                     time_point now) {
  const bool wakes_all = now >= wakes_all_at_;
  pause_ = std::min(2 * pause_,
                    std::clamp<duration>((now - found_at_) / 4, 1s, 10s));
  const auto waiting = wakes_all ? store::read_code_waits(tables, now)
                                 : store::read_code_waits(
                                   tables, now,
                                   {type_.fingerprint(), type_.instance()});
  if (!waiting)
    return tl::make_unexpected(waiting.error());
  std::vector<value> ids;
  for (const auto& actor : *waiting)
    ids.push_back(value::copy_of(actor.at(0)));
  const auto wake_some = [&](std::span<const value> some, std::size_t) {
    return store::end_code_waits(tables, some, now);
  };
  return store::in_chunks(ids, wake_some).map([&] {
    if (wakes_all)
      wakes_all_at_ = now + std::max<duration>(2 * (now - started_at_), 10s);
    if (!ids.empty()) {
      pause_ = 20ms;
      found_at_ = now;
    }
    return !ids.empty();
  });
}

} // namespace inbox
