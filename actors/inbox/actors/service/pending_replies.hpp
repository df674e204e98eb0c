#pragma once

#include <list>

#include <caf/response_promise.hpp>

#include "inbox/actors/runtime/reply.hpp"
#include "inbox/actors/service/path_order.hpp"
#include "inbox/actors/writer/posted_calls.hpp"
#include "inbox/actors/writer/write_budget.hpp"

namespace inbox::actors {

/// The write requests that the service actor has accepted and not answered.
/// Only that actor may touch their promises, so results from other threads are
/// collected, and one wake-up delivers many of them.
class pending_replies {
public:
  struct request {
    std::string queue;
    std::size_t bytes = 0;
    bool is_direct = true; ///< see `path_order`
  };

  /// @param owner calls `deliver` for each `tick`. `close` releases it.
  pending_replies(write_budget budget, caf::actor owner) : budget_{budget} {
    results_->send_to(std::move(owner));
  }

  /// Accepts the actor's current message, unless that exceeds the budget.
  /// @param start takes a callback for the `expected` that `Reply` holds.
  template <class Reply, class Self, class Start>
  caf::result<Reply> accept(Self* self, request accepted, Start start) {
    if (auto room = budget_.acquire(accepted.bytes); !room)
      return Reply{std::unexpected(std::move(room.error()))};
    const auto fail = [](const failure& why) {
      return caf::make_message(Reply{std::unexpected(why)});
    };
    const auto at = entries_.insert(
      entries_.end(), entry{.about = std::move(accepted),
                            .promise = self->make_response_promise(),
                            .fail = fail});
    order_.enter(at->about.queue, at->about.is_direct,
                 [this, at, start = std::move(start)]() mutable {
                   start([this, results = results_, at](auto result) {
                     results->post(std::bind_front(
                       &pending_replies::answer, this, at,
                       caf::make_message(Reply{std::move(result)})));
                   });
                 });
    return caf::delegated<Reply>{};
  }

  /// @returns whether there was a result to deliver.
  bool deliver() { return results_->run(); }

  /// Answers all requests, with `why` if they have no result. The last call.
  void close(const failure& why) {
    while (deliver()) {
    }
    results_->close();
    for (auto& left : std::exchange(entries_, {}))
      left.promise.deliver(left.fail(why));
  }

  bool empty() const noexcept { return entries_.empty(); }

private:
  struct entry {
    request about;
    caf::response_promise promise;
    caf::message (*fail)(const failure&);
  };
  using position = std::list<entry>::iterator;

  void answer(position at, caf::message reply) {
    at->promise.deliver(std::move(reply));
    budget_.release(at->about.bytes);
    order_.leave(at->about.queue);
    entries_.erase(at);
  }

  write_budget budget_;
  path_order order_;
  std::list<entry> entries_;
  std::shared_ptr<posted_calls> results_ = std::make_shared<posted_calls>();
};

} // namespace inbox::actors
