#include "virtual_line.hpp"

#include <algorithm>

namespace inbox::simulation {

std::vector<shared_delivery> virtual_line::running_jobs() const {
  std::vector<shared_delivery> all;
  for (const auto& [d, c] : calls_)
    all.push_back(c.row);
  return all;
}

std::uint32_t virtual_line::room(std::uint32_t line) const {
  const auto busy = static_cast<std::uint32_t>(calls_.size());
  const auto most = workers_ - std::min(workers_, busy) + line;
  return most - std::min(most, static_cast<std::uint32_t>(line_.size()));
}

void virtual_line::run(std::vector<shared_delivery> rows) {
  std::ranges::move(rows, std::back_inserter(line_));
  begin();
}

void virtual_line::begin() {
  while (!line_.empty() && calls_.size() < workers_) {
    const auto row = std::move(line_.front());
    line_.pop_front();
    const auto d = row->number();
    calls_[d] = {row, in_.time.steady()};
    const auto me = shared_from_this();
    handler_->call(
      row,
      [me, d] {
        const auto at = me->calls_.find(d);
        return at == me->calls_.end() ? stop_reason::draining
                                      : at->second.asked;
      },
      [me](actors::call_end e) { me->end(std::move(e)); });
  }
}

void virtual_line::end(actors::call_end with) {
  if (calls_.erase(with.delivery) == 0)
    return; // it was left to itself
  out_->put(std::move(with));
  begin();
}

std::vector<delivery_number> virtual_line::take_back() {
  std::vector<delivery_number> all;
  for (const auto& d : std::exchange(line_, {}))
    all.push_back(d->number());
  return all;
}

void virtual_line::stop(delivery_number d, stop_reason why) {
  if (const auto at = calls_.find(d);
      at != calls_.end() && at->second.asked == stop_reason::none)
    at->second.asked = why;
}

void virtual_line::stop_all(stop_reason why) {
  for (const auto& [d, c] : calls_)
    stop(d, why);
}

std::vector<shared_delivery> virtual_line::stop_older(instant begun,
                                                      stop_reason why) {
  std::vector<shared_delivery> asked;
  for (auto& [d, c] : calls_)
    if (c.since <= begun && c.asked == stop_reason::none) {
      c.asked = why;
      asked.push_back(c.row);
    }
  return asked;
}

std::vector<shared_delivery> virtual_line::abandon() {
  std::vector<shared_delivery> left;
  for (const auto& [d, c] : std::exchange(calls_, {})) {
    left.push_back(c.row);
    out_->put(actors::left_alone(*c.row));
  }
  return left;
}

} // namespace inbox::simulation
