#include "inbox/monitor/looks/look_loop.hpp"

#include "inbox/actors/pass_time.hpp"

namespace inbox::actors {

namespace {

constexpr auto reconnect_after = 2s;

} // namespace

look_loop::look_loop(shared_database where, std::vector<look> looks,
                     sink on_gone, duration after)
  : where_{std::move(where)},
    looks_{std::move(looks)},
    on_gone_{std::move(on_gone)},
    thread_{[this, after](const std::stop_token& stop) { run(stop, after); }} {}

void look_loop::run(const std::stop_token& stop, duration after) {
  pass_time(after, stop);
  while (!stop.stop_requested()) {
    const auto on = where_->connect();
    const std::stop_callback end{stop, [&on] { on->interrupt(); }};
    if (const auto opened = on->open())
      look_through(*on, stop);
    else if (on_gone_)
      on_gone_(opened.error());
    pass_time(reconnect_after, stop);
  }
}

/// Until the session is lost.
void look_loop::look_through(connection& on, const std::stop_token& stop) {
  while (!on.is_lost()) {
    const auto which = budget_.next();
    const auto left = budget_.due(which) - std::chrono::steady_clock::now();
    if (!pass_time(std::chrono::ceil<duration>(left), stop))
      return;
    const auto begun = std::chrono::steady_clock::now();
    const auto went = looks_[which](on);
    const auto ended = std::chrono::steady_clock::now();
    went ? budget_.end(which, begun, ended) : budget_.fail(which, begun, ended);
  }
}

} // namespace inbox::actors
