#pragma once

#include <algorithm>
#include <unordered_map>

#include "inbox/durable/request_offer.hpp"
#include "inbox/replay/run_loader.hpp"
#include "inbox/store/durable/request_status.hpp"

namespace inbox::actors {

/// Keeps a handle's requests to each actor in order, between the two entrances.
/// While some are offered for a direct turn, later ones wait here. Once one has
/// gone to the mailbox, later ones follow it until all are answered. No I/O and
/// no clock.
template <class Caller>
class request_lanes {
public:
  struct request {
    job_signal message;
    store::request_address address;
    Caller caller;
    bool may_have_run = false; ///< in a direct turn
  };

  /// None of these may call back, except `send`, which may call `on_answered`.
  struct port {
    /// @returns null if the requests have to go to the mailbox.
    std::function<shared_offer(std::span<const request>)> offer;
    std::function<void(request)> send;
    std::function<void(const Caller&, const expected<std::string>&)> reply;
  };

  explicit request_lanes(port to) : port_{std::move(to)} {}

  void add(request next) {
    const auto at = lanes_.try_emplace(next.address.actor_key).first;
    at->second.waiting.push_back(std::move(next));
    ++size_;
    if (!at->second.offer)
      advance(at, false);
  }

  /// The oldest caller of an offer that is still open; otherwise null.
  [[nodiscard]] const Caller* caller_of(const request_offer& offer) const {
    const auto at = lanes_.find(offer.actor_key());
    return at != lanes_.end() && at->second.offer.get() == &offer
             ? &at->second.waiting.front().caller
             : nullptr;
  }

  void on_result(const request_offer& offer, request_offer::result outcome) {
    if (caller_of(offer) == nullptr)
      return;
    const auto at = lanes_.find(offer.actor_key());
    auto& waiting = at->second.waiting;
    outcome.replies.resize(offer.requests().size());
    auto kept = waiting.begin();
    auto next = waiting.begin();
    for (const auto& reply : outcome.replies) {
      next->may_have_run = outcome.may_have_run;
      if (reply)
        port_.reply(next->caller, *reply);
      else
        std::iter_swap(kept++, next);
      ++next;
    }
    const bool needs_mailbox = kept != waiting.begin();
    size_ -= static_cast<std::size_t>(next - kept);
    waiting.erase(kept, next);
    at->second.offer = nullptr;
    advance(at, needs_mailbox);
  }

  /// Sends the requests of an open offer to the mailbox.
  /// @returns false if their turn is over, and only its commit is missing.
  bool withdraw(request_offer& offer) {
    const auto result = offer.withdraw();
    if (result == request_offer::withdrawal::too_late)
      return false;
    const bool is_running = result == request_offer::withdrawal::running;
    auto& waiting = lanes_.at(offer.actor_key()).waiting;
    for (auto& next :
         std::span{waiting}.first(is_running ? offer.requests().size() : 0)) {
      make_late(next.message);
      next.address = store::make_request(next.message);
    }
    on_result(offer, {.may_have_run = is_running});
    return true;
  }

  /// A request that `send` has received has ended.
  void on_answered(const std::string& actor_key) {
    const auto at = lanes_.find(actor_key);
    if (--at->second.in_mailbox == 0)
      lanes_.erase(at);
  }

  /// Those that are offered, or wait here.
  [[nodiscard]] std::size_t size() const noexcept { return size_; }

private:
  /// It has either an offer, for the first that wait, or some in the mailbox.
  struct lane {
    std::vector<request> waiting;
    shared_offer offer;
    std::size_t in_mailbox = 0;
  };
  using lanes = std::unordered_map<std::string, lane>;

  void advance(typename lanes::iterator at, bool needs_mailbox) {
    auto& [waiting, offer, in_mailbox] = at->second;
    if (waiting.empty()) {
      lanes_.erase(at);
      return;
    }
    if (!needs_mailbox && in_mailbox == 0)
      offer = port_.offer(std::span<const request>{waiting}.first(
        std::min<std::size_t>(waiting.size(), messages_per_claim)));
    if (offer)
      return;
    in_mailbox += waiting.size();
    size_ -= waiting.size();
    for (auto& next : std::exchange(waiting, {}))
      port_.send(std::move(next));
  }

  port port_;
  lanes lanes_;
  std::size_t size_ = 0;
};

} // namespace inbox::actors
