#include "progress.hpp"

#include <algorithm>
#include <format>

#include <unistd.h>

namespace inboxctl {

namespace {

using namespace std::chrono_literals;

constexpr int bar_width = 40;

std::string bar(std::uint64_t done, std::uint64_t total,
                const std::string& what) {
  if (total == 0)
    return std::format("\r{} {}", done, what);
  const auto filled = static_cast<int>(bar_width
                                       * std::min(1.0, double(done) / total));
  return std::format("\r[{:#<{}}{:-<{}}] {}/{} {}", "", filled, "",
                     bar_width - filled, done, total, what);
}

} // namespace

progress::progress(const reporter& tell, std::string what, std::uint64_t total)
  : tell_{tell},
    what_{std::move(what)},
    total_{total},
    on_terminal_{isatty(STDERR_FILENO) == 1},
    next_{steady::now() + 1s} {}

progress::~progress() {
  if (drawn_ && on_terminal_)
    tell_.draw("\r\x1b[K");
}

void progress::at(std::uint64_t done, steady::time_point now) {
  if (now < next_)
    return;
  next_ = now + (on_terminal_ ? 100ms : 3000ms);
  drawn_ = true;
  draw(done);
}

void progress::draw(std::uint64_t done) const {
  if (on_terminal_)
    tell_.draw(bar(done, total_, what_));
  else if (total_ == 0)
    tell_.say(std::format("{} {}", done, what_));
  else
    tell_.say(std::format("{} of {} {}", done, total_, what_));
}

} // namespace inboxctl
