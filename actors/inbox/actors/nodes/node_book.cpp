#include "inbox/actors/nodes/node_book.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace inbox::actors {

namespace {

std::uint32_t free_of(const node_book::node& n) noexcept {
  return n.slots - std::min(n.slots, n.busy);
}

/// The node with the lowest rank gets the queue's next job.
auto rank_of(const node_book::node& candidate, line_number line) {
  const auto returned = candidate.returned.find(line);
  const std::int64_t free_slots = free_of(candidate);
  return std::tuple{free_slots == 0,
                    returned == candidate.returned.end() ? call_number{0}
                                                         : returned->second,
                    -free_slots};
}

} // namespace

node_book::node* node_book::find(node_ticket ticket) noexcept {
  const auto found = nodes_.find(ticket);
  return found == nodes_.end() ? nullptr : &found->second;
}

bool node_book::on_alive(node_ticket ticket, instant now) {
  const auto found = nodes_.find(ticket);
  if (found == nodes_.end())
    return false;
  auto& n = found->second;
  n.heard = now;
  if (std::exchange(n.is_ready, true))
    return false;
  n.slots = n.offers;
  return true;
}

std::uint32_t node_book::slots(std::string_view queue,
                               bool free) const noexcept {
  std::uint32_t all = 0;
  for (const auto& [ticket, n] : nodes_)
    if (n.queues.contains(queue))
      all += free ? free_of(n) : n.slots;
  return all;
}

std::optional<std::pair<call_number, node_ticket>>
node_book::begin(std::string_view queue, line_number line,
                 const shared_delivery& job) {
  auto best = nodes_.end();
  for (auto at = nodes_.begin(); at != nodes_.end(); ++at)
    if (at->second.slots > 0 && at->second.queues.contains(queue)
        && (best == nodes_.end()
            || rank_of(at->second, line) < rank_of(best->second, line)))
      best = at;
  if (best == nodes_.end())
    return std::nullopt;
  ++best->second.busy;
  calls_[++last_] = {best->first, line, job->number(), job};
  return std::pair{last_, best->first};
}

shared_delivery node_book::job_of(node_ticket ticket,
                                  call_number number) const {
  const auto found = calls_.find(number);
  const bool has_it = found != calls_.end() && found->second.by == ticket;
  return has_it ? found->second.job.lock() : nullptr;
}

std::optional<node_book::call> node_book::end(node_ticket ticket,
                                              call_number number) {
  const auto found = calls_.find(number);
  if (found == calls_.end() || found->second.by != ticket)
    return std::nullopt;
  const auto ended = found->second;
  calls_.erase(found);
  --nodes_[ticket].busy;
  return ended;
}

void node_book::on_ran(const call& ended) {
  nodes_.at(ended.by).returned.erase(ended.line);
}

bool node_book::on_returned(const call& ended) {
  auto& by = nodes_.at(ended.by);
  return by.returned.insert_or_assign(ended.line, last_).second && by.slots > 0;
}

std::optional<std::pair<call_number, node_ticket>>
node_book::find(line_number line, delivery_number row) const noexcept {
  const auto found = std::ranges::find_if(calls_, [&](const auto& c) {
    return c.second.line == line && c.second.row == row;
  });
  if (found == calls_.end())
    return std::nullopt;
  return std::pair{found->first, found->second.by};
}

void node_book::retreat(node_ticket ticket) {
  if (const auto found = nodes_.find(ticket); found != nodes_.end()) {
    found->second.slots = 0;
    found->second.is_ready = true;
  }
}

bool node_book::set_offer(node_ticket ticket, const std::string& queue,
                          bool is_open) {
  const auto found = nodes_.find(ticket);
  if (found == nodes_.end())
    return false;
  auto& queues = found->second.queues;
  if (!is_open)
    return queues.erase(queue) > 0;
  found->second.returned.clear();
  return queues.insert(queue).second;
}

std::vector<node_book::call> node_book::remove(node_ticket ticket) {
  std::vector<call> had;
  for (const auto& [number, c] : calls_)
    if (c.by == ticket)
      had.push_back(c);
  std::erase_if(calls_,
                [ticket](const auto& c) { return c.second.by == ticket; });
  nodes_.erase(ticket);
  return had;
}

void node_book::close(line_number line) {
  for (auto& [ticket, n] : nodes_)
    n.returned.erase(line);
  for (auto at = calls_.begin(); at != calls_.end();)
    if (at->second.line == line) {
      --nodes_[at->second.by].busy;
      at = calls_.erase(at);
    } else {
      ++at;
    }
}

} // namespace inbox::actors
