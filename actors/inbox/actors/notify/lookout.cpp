#include "inbox/actors/notify/lookout.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace inbox::actors {

namespace {

/// A trip that takes so long has met many dead rows, or a busy server. For a
/// while the posts then look for themselves, and so hold up neither each other
/// nor the connection.
constexpr duration slow = 50ms;

} // namespace

lookout::lookout(std::vector<post> posts, std::function<instant()> steady,
                 clock_source clock)
  : posts_{std::move(posts)},
    steady_{std::move(steady)},
    clock_{std::move(clock)} {
  for (const auto& p : posts_)
    poller_.add(p.interval, p.watch);
}

void lookout::leave() {
  poller_.leave();
  std::vector<std::size_t> all(posts_.size());
  std::iota(all.begin(), all.end(), std::size_t{0});
  wake(all);
}

duration lookout::time_left(instant latest) const {
  return std::chrono::ceil<duration>(
    std::max(poller_.next(latest) - steady_(), instant::duration::zero()));
}

expected<bool> lookout::look(prober* on) {
  const auto now = steady_();
  const auto turns = poller_.take_turns(now);
  if (!on || now < rests_until_) {
    wake(turns);
    return false;
  }
  const auto next = plan(turns);
  wake(next.unasked);
  if (next.probes.empty())
    return false;
  return ask(*on, next).map([] { return true; });
}

lookout::round lookout::plan(std::span<const std::size_t> turns) const {
  const auto is_urgent = [this](std::size_t i) { return posts_[i].is_urgent; };
  const bool may_be_slow = was_slow_ && !std::ranges::all_of(turns, is_urgent);
  round next;
  for (const auto i : turns) {
    const auto probe = posts_[i].probe();
    if (!probe.asks || (may_be_slow && is_urgent(i))) {
      next.unasked.push_back(i);
    } else {
      next.asked.push_back(i);
      next.probes.push_back(probe);
    }
  }
  return next;
}

expected<void> lookout::ask(prober& on, const round& of) {
  const auto begun = steady_();
  auto found = on.probe(of.probes, clock_());
  const auto now = steady_();
  was_slow_ = now - begun >= slow;
  pace_.on_run(now - begun, now);
  if (was_slow_)
    rests_until_ = now + pace_.pause();
  if (!found) {
    wake(of.asked);
    return tl::make_unexpected(std::move(found.error()));
  }
  for (auto& at : *found)
    at = of.asked[at];
  wake(*found);
  return {};
}

void lookout::wake(std::span<const std::size_t> those) const {
  duration after{};
  for (const auto i : those)
    posts_[i].wake(std::exchange(after, after + stagger));
}

} // namespace inbox::actors
