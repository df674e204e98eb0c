#pragma once

#include <algorithm>
#include <map>

#include "inbox/store/durable/replies.hpp"

namespace inbox::actors {

/// The requests of a handle that have no reply yet. Decides from when each is
/// polled. No I/O and no clock.
template <class Caller>
class open_requests {
public:
  using number = std::uint64_t;

  number add(store::request_address address, Caller caller) {
    const auto indexed = by_address_.emplace(std::move(address), ++last_);
    entries_.emplace(last_, entry{.caller = caller, .indexed = indexed});
    return last_;
  }

  /// Nothing if the request has ended already.
  std::optional<Caller> remove(number request) {
    const auto node = entries_.extract(request);
    if (!node)
      return std::nullopt;
    by_address_.erase(node.mapped().indexed);
    unpolled_.erase(request);
    return node.mapped().caller;
  }

  /// A request and its repeats, oldest first.
  std::vector<number> find(const store::request_address& address) const {
    std::vector<number> found;
    for (auto [at, end] = by_address_.equal_range(address); at != end; ++at)
      found.push_back(at->second);
    return found;
  }

  /// Null if the request has ended.
  const store::request_address* address_of(number request) const {
    const auto found = entries_.find(request);
    return found == entries_.end() ? nullptr : &found->second.indexed->first;
  }

  /// @pre the request has not ended.
  const Caller& caller_of(number request) const {
    return entries_.at(request).caller;
  }

  void poll_at(number request, instant due) { unpolled_[request] = due; }
  /// @returns whether the request was waiting for its first poll.
  bool take_unpolled(number request) { return unpolled_.erase(request) > 0; }
  /// The oldest request that waits for its first poll, and when that is due.
  std::optional<std::pair<number, instant>> next_unpolled() const {
    if (unpolled_.empty())
      return std::nullopt;
    return *unpolled_.begin();
  }

  /// This process has written a reply that may be the request's.
  void note_reply(number request) {
    entries_.at(request).may_have_reply = true;
  }
  bool may_have_reply(number request) const {
    return entries_.at(request).may_have_reply;
  }

  void count_local_reply() { remote_score_ = std::max(remote_score_ - 1, 0); }
  void count_polled_reply() {
    remote_score_ = std::min(remote_score_ + 10, 1000);
  }
  /// Whether other processes wrote more than a tenth of the recent replies.
  bool expects_remote_replies() const noexcept { return remote_score_ > 0; }

  std::size_t size() const noexcept { return entries_.size(); }

private:
  using address_index = std::multimap<store::request_address, number>;

  struct entry {
    Caller caller;
    address_index::iterator indexed;
    bool may_have_reply = false;
  };

  std::map<number, entry> entries_;
  address_index by_address_;
  std::map<number, instant> unpolled_;
  number last_ = 0;
  int remote_score_ = 0;
};

} // namespace inbox::actors
