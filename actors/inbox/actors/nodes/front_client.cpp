#include "inbox/actors/nodes/front_client.hpp"

#include <caf/event_based_actor.hpp>

#include "inbox/actors/runtime/caf_lifetime.hpp"
#include "inbox/actors/runtime/spawn_function.hpp"
#include "inbox/store/workflows/steps.hpp"

namespace inbox::actors {

namespace {

class front_client {
public:
  front_client(const front_node_settings& settings,
               std::shared_ptr<private_system> seats)
    : system_{std::move(seats)},
      seats_(settings.services.size()),
      book_{{.addresses = settings.services,
             .node_id = store::new_run_id().substr(0, 16),
             .budget = {.max_requests = settings.max_requests,
                        .max_bytes = settings.max_bytes},
             .offer_wait = settings.lost_after}} {}

  caf::behavior start(caf::event_based_actor* self) {
    self_ = self;
    const auto on_exit = [this](const caf::error& reason) {
      book_.close();
      self_->quit(reason);
    };
    return trapping_exit<caf::behavior>(
      self, on_exit, [this](front_order& order) { return take(order); },
      [this](front_news& news) { on_news(news); },
      [this](tick due) { on_tick(static_cast<event>(due.timer)); },
      ignore_errors(self));
  }

private:
  enum class event : std::uint8_t { flush, timer };

  caf::response_promise take(front_order& order) {
    const auto& sender = self_->current_sender();
    auto name = sender ? std::to_string(sender->id()) : "";
    auto promise = self_->make_response_promise();
    add(std::move(order), std::move(name), promise);
    schedule();
    return promise;
  }

  void add(front_order order, std::string sender,
           caf::response_promise promise) {
    auto done = [this, promise, decode = std::move(order.decode),
                 next = std::move(order.next)](
                  const expected<std::string>& result) mutable {
      if (next)
        add(next(result), {}, promise);
      else if (auto response = decode(result))
        promise.deliver(std::move(*response));
      else
        promise.deliver(to_error(response.error()));
    };
    if (!order.request)
      return done(std::unexpected(order.request.error()));
    book_.add({.request = std::move(*order.request),
               .sender = order.is_ordered ? std::optional{std::move(sender)}
                                          : std::nullopt,
               .timeout = order.timeout,
               .done = std::move(done)},
              steady_now(self_));
  }

  void on_news(front_news& news) {
    seats_.at(news.server) = news.seat;
    if (news.batch)
      book_.on_batch(news.server, std::move(*news.batch), steady_now(self_));
    else
      book_.on_lost(news.server);
    schedule();
  }

  void on_tick(event what) {
    (what == event::flush ? has_flush_ : has_timer_) = false;
    if (what == event::timer)
      book_.on_tick(steady_now(self_));
    auto sends = book_.take_sends(steady_now(self_));
    for (std::size_t server = 0; server < sends.size(); ++server)
      send(seats_[server], sends[server]);
    schedule();
  }

  static void send(const request_gate& seat,
                   std::vector<front_request>& requests) {
    for (auto next = requests.begin(); next != requests.end();) {
      std::vector<front_request> batch;
      for (std::size_t bytes = 0;
           next != requests.end() && bytes < full_batch_bytes; ++next)
        bytes += size_of(batch.emplace_back(std::move(*next)));
      tell_anonymously(seat, request_batch{.requests = std::move(batch)});
    }
  }

  /// A flush follows the mail that waits already, whose requests join its
  /// batch.
  void schedule() {
    const caf::actor me{self_};
    if (book_.has_sends() && !std::exchange(has_flush_, true))
      tell(self_, me, tick{static_cast<std::uint64_t>(event::flush)});
    if (!book_.empty() && !std::exchange(has_timer_, true))
      tell_after(self_, me, 50ms,
                 tick{static_cast<std::uint64_t>(event::timer)});
  }

  caf::event_based_actor* self_ = nullptr;
  std::shared_ptr<private_system> system_;
  std::vector<request_gate> seats_; ///< each known from its first news on
  front_book book_;
  bool has_flush_ = false;
  bool has_timer_ = false;
};

} // namespace

caf::actor spawn_front_client(caf::actor_system& host,
                              const front_node_settings& settings,
                              std::shared_ptr<private_system> seats) {
  const auto client = std::make_shared<front_client>(settings,
                                                     std::move(seats));
  auto actor = spawn_function<caf::hidden>(
    host, [raw = client.get()](caf::event_based_actor* self) {
      return raw->start(self);
    });
  actor->attach_functor([client] {}); // keeps the state until the actor ends
  return actor;
}

} // namespace inbox::actors
