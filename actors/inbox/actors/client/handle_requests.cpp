#include <deque>
#include <map>

#include "inbox/actors/client/client_actor.hpp"
#include "inbox/actors/client/request_lanes.hpp"
#include "inbox/actors/durable_handle.hpp"
#include "inbox/actors/notify/ended_jobs.hpp"

namespace inbox::detail {

namespace {

/// The part of a `durable_handle` that does not depend on its types. A reply
/// from this process may arrive before the writer has reported the send.
class handle_core {
public:
  handle_core(actors::client_actor& actor, const pool& source,
              actors::client_actor::shared_queue queue,
              const handle_settings& settings)
    : actor_{actor},
      database_{source.to.value_or(nullptr)},
      queue_{std::move(queue)},
      settings_{settings},
      lanes_{{.offer = std::bind_front(&handle_core::offer, this),
              .send = std::bind_front(&handle_core::send, this),
              .reply = std::bind_front(&handle_core::reply, this)}} {}

  caf::response_promise ask(expected<job_signal> request, reply_decoder decode,
                            actor_query query,
                            std::function<void()> on_stored) {
    if (lanes_.size() + open_.size() + open_queries_ >= settings_.max_requests)
      request = refuse(errc::overloaded,
                       std::to_string(settings_.max_requests)
                         + " requests wait for replies already; try again "
                           "later, or raise max_requests");
    return actor_.accept([&](actors::client_actor::request pending) {
      if (!request)
        return actor_.reply(pending, std::unexpected(request.error()));
      const caller sender{.pending = pending,
                          .decode = decode,
                          .on_stored = std::move(on_stored)};
      if (query.call)
        return read(std::move(*request), sender, std::move(query));
      add(std::move(*request), sender);
    });
  }

  /// Passes to the writer what waits for a direct turn.
  void store_all() {
    is_ending_ = true;
    for (const auto& [due, weak] : offers_)
      if (const auto offered = weak.lock())
        end_patience(offered, instant::max());
  }

private:
  struct caller {
    actors::client_actor::request pending;
    reply_decoder decode = nullptr;
    std::function<void()> on_stored{};
    instant since = instant::clock::now();
  };
  struct local_reply {
    store::stored_reply stored;
    bool is_certain = false;
  };
  using number = std::uint64_t;
  using lanes = actors::request_lanes<caller>;
  using address_index = std::multimap<store::request_address, number>;

  /// A request that goes by the mailbox, and has no reply yet.
  struct open_request {
    caller sender;
    address_index::iterator indexed;
    /// This process has written a reply that may be the request's.
    bool may_have_reply = false;
  };

  void read(job_signal request, const caller& sender, actor_query query) {
    ++open_queries_;
    auto key = request.key.value_or("");
    actor_.read_state(
      sender.pending, queue_, std::move(key),
      [this, request = std::move(request), sender,
       query = std::move(query)](const expected<stored_state>& stored) {
        --open_queries_;
        if (const auto reply = answer_query(query, stored))
          return actor_.reply(sender.pending, reply->and_then(sender.decode));
        add(request, sender);
      });
  }

  void add(job_signal request, const caller& sender) {
    sender.pending->is_message = true;
    auto address = store::make_request(request);
    lanes_.add({.message = std::move(request),
                .address = std::move(address),
                .caller = sender});
  }

  shared_offer offer(std::span<const lanes::request> requests) {
    for (const auto& next : requests)
      if (!queue_ || is_ending_
          || !actors::may_be_direct(*queue_, next.message))
        return nullptr;
    const auto place = std::make_shared<std::weak_ptr<request_offer>>();
    const auto on_result = [this, place](request_offer::result outcome) {
      if (const auto offered = place->lock())
        lanes_.on_result(*offered, std::move(outcome));
    };
    auto offered = std::make_shared<request_offer>(
      requests.front().address.actor_key,
      actor_.posting<request_offer::result>(on_result));
    *place = offered;
    for (const auto& next : requests)
      offered->add(next.message);
    if (!actors::offer_locally(database_.get(), *queue_, offered))
      return nullptr;
    watch(offered);
    return offered;
  }

  void watch(const shared_offer& offered) {
    offers_.emplace_back(
      instant::clock::now()
        + std::clamp<duration>(settings_.timeout, 1ms, direct_patience),
      offered);
    if (offers_.size() == 1)
      actor_.call_at(offers_.front().first, [this] { check_offers(); });
  }

  /// The first entry stays meanwhile, so that `watch` starts no second timer.
  void check_offers() {
    for (const auto now = instant::clock::now();
         offers_.front().first <= now;) {
      if (const auto offered = offers_.front().second.lock())
        end_patience(offered, now);
      offers_.pop_front();
      if (offers_.empty())
        return;
    }
    actor_.call_at(offers_.front().first, [this] { check_offers(); });
  }

  void end_patience(const shared_offer& offered, instant now) {
    const auto* oldest = lanes_.caller_of(*offered);
    if (oldest == nullptr || lanes_.withdraw(*offered))
      return;
    if (now - oldest->since
        < std::clamp<duration>(settings_.timeout, 2s, max_delay))
      return watch(offered);
    request_offer::result overdue;
    overdue.replies.assign(
      offered->requests().size(),
      std::unexpected(store::unconfirmed_turn("its commit is overdue")));
    lanes_.on_result(*offered, std::move(overdue));
  }

  void send(lanes::request request) {
    if (queue_ && !listener_)
      listen();
    const auto id = ++last_;
    open_[id] = {
      .sender = request.caller,
      .indexed = by_address_.emplace(std::move(request.address), id)};
    actor_.send(
      request.caller.pending, queue_, std::move(request.message),
      std::bind_front(&handle_core::on_sent, this, id, request.may_have_run),
      time_left(id));
  }

  void on_sent(number id, bool may_have_run,
               const expected<signal_result>& sent) {
    if (!sent)
      return finish(
        id, std::unexpected(may_have_run
                              ? store::unconfirmed_turn(sent.error().message())
                              : store::as_unsent(sent.error())));
    const auto found = open_.find(id);
    if (found == open_.end())
      return;
    const auto& open = found->second;
    if (open.sender.on_stored)
      open.sender.on_stored();
    if (*sent == signal_result::too_late || open.may_have_reply
        || remote_score_ > 0 || !actors::local_server::exists(queue_->name))
      return poll(id);
    unpolled_[id] = instant::clock::now()
                    + std::min(
                      {settings_.poll_after, time_left(id), max_delay});
    if (!has_timer_)
      start_due_polls();
  }

  void start_due_polls() {
    const auto now = instant::clock::now();
    while (!unpolled_.empty() && unpolled_.begin()->second <= now)
      poll(unpolled_.extract(unpolled_.begin()).key());
    has_timer_ = !unpolled_.empty();
    if (has_timer_)
      actor_.call_at(unpolled_.begin()->second, [this] { start_due_polls(); });
  }

  /// Never zero, for which the watcher would return an unfinished request.
  [[nodiscard]] duration time_left(number id) const {
    const auto passed = std::chrono::floor<duration>(
      instant::clock::now() - open_.at(id).sender.since);
    return std::max<duration>(settings_.timeout - passed, 1us);
  }

  [[nodiscard]] const store::request_address& address_of(number id) const {
    return open_.at(id).indexed->first;
  }

  void poll(number id) {
    const auto done = [this, id](const expected<store::request_status>& last) {
      if (open_.contains(id)) {
        remote_score_ = std::min(remote_score_ + 10, 1000);
        finish(id, store::final_reply(last, address_of(id), settings_.timeout));
      }
    };
    const auto left = time_left(id);
    actor_.wait(queue_, {.id = address_of(id),
                         .timeout = left,
                         .done = done,
                         .waited = std::max(settings_.timeout - left, {})});
  }

  /// The listener runs on a service's thread, and passes on one call a commit.
  void listen() {
    const auto pass_on = actor_.posting<std::vector<local_reply>>(
      [this](const auto& replies) {
        for (const auto& reply : replies)
          on_local_reply(reply);
      });
    listener_.emplace(
      queue_->name, [this, pass_on](const actors::committed_replies& batch) {
        std::vector<local_reply> replies;
        for (const auto& reply : batch.replies)
          replies.push_back(
            {.stored = reply,
             .is_certain = batch.is_certain(reply, database_.get(), *queue_)});
        pass_on(std::move(replies));
      });
  }

  /// A request and its repeats have one address.
  void on_local_reply(const local_reply& reply) {
    for (auto [at, end] = by_address_.equal_range(reply.stored.to); at != end;)
      if (const auto id = at++->second; reply.is_certain) {
        remote_score_ = std::max(remote_score_ - 1, 0);
        finish(id, store::reply_for(address_of(id), reply.stored));
      } else if (unpolled_.erase(id) > 0) {
        poll(id);
      } else {
        open_.at(id).may_have_reply = true;
      }
  }

  void reply(const caller& sender, const expected<std::string>& json) {
    actor_.reply(sender.pending, json.and_then(sender.decode));
  }

  void finish(number id, const expected<std::string>& json) {
    if (const auto ended = open_.extract(id)) {
      lanes_.on_answered(ended.mapped().indexed->first.actor_key);
      by_address_.erase(ended.mapped().indexed);
      unpolled_.erase(id);
      reply(ended.mapped().sender, json);
    }
    if (open_.empty()) // an idle actor would not run the posted calls
      listener_.reset();
  }

  actors::client_actor& actor_;
  shared_database database_;
  actors::client_actor::shared_queue queue_; ///< null if it is invalid
  handle_settings settings_;
  lanes lanes_;
  /// The offers, and when each is withdrawn.
  std::deque<std::pair<instant, std::weak_ptr<request_offer>>> offers_;
  std::map<number, open_request> open_;
  address_index by_address_;
  std::map<number, instant> unpolled_; ///< when the first poll of each is due
  number last_ = 0;
  /// Positive if other processes wrote more than a tenth of the recent replies.
  int remote_score_ = 0;
  std::size_t open_queries_ = 0;
  bool has_timer_ = false;
  bool is_ending_ = false;
  std::optional<actors::local_replies> listener_;
};

} // namespace

caf::actor spawn_handle_actor(
  caf::actor_system& host, const pool& database, expected<subscription> queue,
  const handle_settings& settings,
  const std::function<caf::message_handler(request_sender)>& handlers) {
  const auto [actor, shared] = actors::client_actor::for_queue(
    database, std::move(queue));
  const auto core = std::make_shared<handle_core>(*actor, database, shared,
                                                  settings);
  actor->before_exit([weak = std::weak_ptr{core}] {
    if (const auto running = weak.lock())
      running->store_all();
  });
  return actor->spawn(host, handlers(std::bind_front(&handle_core::ask, core)));
}

} // namespace inbox::detail
