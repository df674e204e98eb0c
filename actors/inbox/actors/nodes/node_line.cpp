#include "inbox/actors/nodes/node_line.hpp"

#include "inbox/values/short_id.hpp"

namespace inbox::actors {

void node_line::run(std::vector<shared_delivery> rows) {
  const auto now = std::chrono::steady_clock::now();
  {
    const std::lock_guard lock{mutex_};
    for (const auto& d : rows)
      calls_[d->number()] = {d, now};
  }
  hub_->run(number_, rows);
}

void node_line::on_end(delivery_number d) {
  const std::lock_guard lock{mutex_};
  calls_.erase(d);
}

std::uint32_t node_line::running() const {
  const std::lock_guard lock{mutex_};
  return static_cast<std::uint32_t>(calls_.size());
}

bool node_line::runs(delivery_number d) const {
  const std::lock_guard lock{mutex_};
  return calls_.contains(d);
}

delivery_number node_line::find(std::string_view id) const {
  const std::lock_guard lock{mutex_};
  for (const auto& [d, c] : calls_)
    if (short_id(c.row->id()) == id)
      return d;
  return 0;
}

void node_line::stop(delivery_number d, stop_reason why) {
  hub_->stop(number_, d, why);
}

void node_line::stop_all(stop_reason why) {
  (void)stop_older(instant::max(), why);
}

std::vector<shared_delivery> node_line::stop_older(instant begun,
                                                   stop_reason why) {
  std::vector<shared_delivery> asked;
  {
    const std::lock_guard lock{mutex_};
    for (auto& [number, c] : calls_)
      if (c.since <= begun && !std::exchange(c.asked, true))
        asked.push_back(c.row);
  }
  for (const auto& d : asked)
    stop(d->number(), why);
  return asked;
}

std::vector<shared_delivery> node_line::abandon() {
  std::vector<shared_delivery> all;
  {
    const std::lock_guard lock{mutex_};
    for (const auto& [number, c] : calls_)
      all.push_back(c.row);
  }
  for (const auto& d : all)
    hub_->leave_alone(number_, *d);
  return all;
}

} // namespace inbox::actors
