#include "inbox/actors/nodes/link.hpp"

#include "inbox/actors/nodes/pending_progress.hpp"
#include "inbox/actors/nodes/proof.hpp"
#include "inbox/actors/nodes/received_rows.hpp"
#include "inbox/values/in_words.hpp"
#include "inbox/values/text/lists.hpp"

namespace inbox::actors {

namespace {

class link_state {
public:
  using interface_type = link;
  static inline const char* name = "inbox.link";

  explicit link_state(link::pointer self) : self_{self} {}

  link::behavior_type start(link_settings settings, node_gate gate) {
    settings_ = std::move(settings);
    gate_ = std::move(gate);
    on_down(self_, gate_, [this](const auto&) {
      end(failure{errc::connection_lost, "the connection closed"});
    });
    return {
      [this](const call_order& o) {
        on_orders({&o, 1});
      },
      [this](stop_order s) {
        if (is_ours(s.ticket))
          line_->stop(s.call, static_cast<stop_reason>(s.why));
      },
      [this](alive a) {
        if (is_ours(a.ticket))
          heard_ = steady_now(self_);
      },
      [this](reply_batch& b) { on_replies(b); },
      [this](request_batch& b) {
        b.ticket = ticket_;
        if (settings_.on_replies && ticket_ != 0)
          tell(self_, caf::actor_cast<request_gate>(gate_), std::move(b));
      },
      [this](const order_batch& b) { on_batch(b); },
      [this](begin_work& b) { on_begin(b); },
      [this](work_ended) { on_ended(); },
      [this](leave_service) { on_leave(); },
      [this](tick) { on_timer(); },
    };
  }

private:
  bool is_ours(node_ticket t) const { return line_ && t != 0 && t == ticket_; }

  // -- joining ----------------------------------------------------------------

  void on_begin(begin_work& b) {
    line_ = std::move(b.line);
    ends_ = std::move(b.ends);
    rows_ = received_rows{[pending = progress_, ends = ends_](
                            const delivery& job, job_progress progress) {
      pending->put(job.number(), std::move(progress));
      std::vector<call_end> none;
      ends->put(none, 0);
    }};
    nonce_ = draw_nonce();
    ask(self_, gate_, settings_.lost_after, greeting{nonce_})
      .then([this](const challenge& c) { answer(c); },
            [this](const caf::error&) { end(no_answer()); });
  }

  void answer(const challenge& c) {
    if (!is_same(c.proof, prove(settings_.secret, "port", nonce_, c.nonce)))
      return end(failure{errc::login_refused,
                         "the service does not know this node's "
                         "secret; give both the same secret"});
    ask(self_, gate_, settings_.lost_after,
        slot_offer{settings_.name, settings_.queues, settings_.slots, c.nonce,
                   prove(settings_.secret, "node", nonce_, c.nonce)})
      .then([this](const admission& a) { on_admission(a); },
            [this](const caf::error&) { end(no_answer()); });
  }

  void on_admission(const admission& a) {
    if (a.ticket == 0)
      return end(failure{errc::login_refused, a.why});
    if (settings_.on_replies && a.why != requests_offered)
      return end(failure{errc::server_too_old,
                         "the service takes no front nodes; upgrade it to "
                         "libinbox 0.5.0"});
    ticket_ = a.ticket;
    if (a.why == batches_offered) {
      batch_gate_ = caf::actor_cast<batch_gate>(gate_);
      tell(self_, batch_gate_, answer_batch{ticket_});
    }
    heard_ = steady_now(self_);
    log_entry joined{
      log_level::info, "joined the service at " + settings_.service, {}};
    if (!settings_.on_replies)
      joined.fields = {{"slots", std::to_string(settings_.slots)},
                       {"queues", comma_list(settings_.queues)}};
    settings_.log(joined);
    if (leaving_)
      return on_leave();
    on_timer();
  }

  void on_replies(reply_batch& batch) {
    if (!settings_.on_replies || ticket_ == 0 || batch.ticket != ticket_)
      return;
    if (batch.is_last)
      return end(failure{errc::connection_lost,
                         "the service has not heard from this node in time"});
    heard_ = steady_now(self_);
    settings_.on_replies(std::move(batch));
  }

  // -- rows -------------------------------------------------------------------

  void on_batch(const order_batch& batch) {
    for (const auto& queue : batch.unserved)
      settings_.log({log_level::warning,
                     "the service at " + settings_.service + " has no queue \""
                       + queue + "\" for worker nodes; check the queue's name",
                     {{"service_queues", comma_list(batch.served)}}});
    on_orders(batch.orders);
  }

  void on_orders(std::span<const call_order> orders) {
    std::vector<shared_delivery> jobs;
    for (const auto& o : orders) {
      if (!is_ours(o.ticket))
        continue;
      ++open_;
      if (auto d = rows_.read(o))
        jobs.push_back(std::move(*d));
      else
        ends_->put({o.call, std::unexpected(d.error()), stop_reason::none});
    }
    if (!jobs.empty())
      line_->run(std::move(jobs));
  }

  void on_ended() {
    std::vector<call_end> ended;
    ends_->take(ended);
    answer_batch batch{ticket_, progress_->take()};
    for (const auto& e : ended) {
      line_->on_end(e.delivery);
      --open_;
      batch.answers.push_back(
        call_answer::of(ticket_, e.delivery, e.answer, e.asked));
    }
    send_offer_changes();
    send(std::move(batch));
    line_->help(); // a slot of the node may have become free
    if (leaving_ && open_ == 0)
      end(std::nullopt);
  }

  /// The service sends no jobs of a queue while its handler actor is missing.
  void send_offer_changes() {
    for (const auto& [queue, is_open] : line_->take_offer_changes())
      send({ticket_, {{offer_change, {.done = is_open, .message = queue}}}});
  }

  /// A service of an earlier release takes single answers, and no progress.
  void send(answer_batch batch) {
    if (batch_gate_)
      return tell(self_, batch_gate_, std::move(batch));
    for (auto& single : batch.answers)
      tell(self_, gate_, std::move(single));
  }

  // -- staying and leaving ----------------------------------------------------

  void on_timer() {
    const auto left = heard_ + settings_.lost_after - steady_now(self_);
    if (left <= duration::zero())
      return end(no_answer());
    if (line_)
      send_offer_changes();
    tell(self_, gate_, alive{ticket_});
    // A worker node's lost_after may be shorter than a heartbeat's interval.
    tell_after(self_, link{self_},
               line_ ? 1s : std::min<instant::duration>(left, 1s), tick{});
  }

  failure no_answer() const {
    return {errc::connection_lost, "the service has been silent for "
                                     + in_words(settings_.lost_after)};
  }

  void on_leave() {
    leaving_ = true;
    if (ticket_ == 0)
      return end(std::nullopt);
    tell(self_, gate_, retreat{ticket_});
    if (open_ == 0)
      end(std::nullopt);
  }

  void end(std::optional<failure> why) {
    if (std::exchange(has_ended_, true))
      return;
    // Somebody else has its rows, or will.
    if (why && line_)
      line_->stop_all(stop_reason::lease_lost);
    line_.reset();
    settings_.on_end(std::move(why));
    self_->quit();
  }

  link::pointer self_;
  link_settings settings_;
  node_gate gate_;
  batch_gate batch_gate_; ///< null unless the service takes batches
  std::shared_ptr<pending_progress> progress_
    = std::make_shared<pending_progress>();
  std::shared_ptr<node_workers> line_;
  std::shared_ptr<call_ends> ends_;
  std::string nonce_;
  node_ticket ticket_ = 0; ///< 0 until the service has let it in
  received_rows rows_;
  instant heard_{};      ///< when the service said something last
  std::size_t open_ = 0; ///< rows without an answer
  bool leaving_ = false;
  bool has_ended_ = false;
};

} // namespace

link spawn_link(caf::actor_system& sys, link_settings settings,
                node_gate gate) {
  return spawn_state<link_state>(sys, std::move(settings), std::move(gate));
}

} // namespace inbox::actors
