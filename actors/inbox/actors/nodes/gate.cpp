#include "inbox/actors/nodes/gate.hpp"

#include <cstring>

#include "inbox/actors/nodes/front_desk.hpp"
#include "inbox/actors/nodes/proof.hpp"

namespace inbox::actors {

namespace {

/// A `tick` has the ticket of a node whose connection has closed, or zero when
/// a second has passed.
using gate = node_gate::extend_with<batch_gate, request_gate,
                                    interface<caf::result<void>(tick)>>;

/// CAF delivers any message of any peer to a published actor, and ends the
/// actor on an exit or an error. This one takes the gate's protocol only.
class gate_actor final : public filtered_actor<gate> {
public:
  gate_actor(caf::actor_config& config, gate_settings settings)
    : filtered_actor{config}, settings_{std::move(settings)} {}

  const char* name() const override { return "inbox.gate"; }

  behavior_type make_behavior() override {
    look_again();
    return {
      [this](const greeting& g) { return answer(g); },
      [this](const slot_offer& o) { return admit(o); },
      [this](const call_answer& a) { settings_.hub->on_answer(a); },
      [this](actors::alive a) {
        settings_.hub->on_alive(a.ticket, steady_now(this));
        tell_anonymously(settings_.desk, a);
      },
      [this](request_batch& b) {
        tell_anonymously(settings_.desk, std::move(b));
      },
      [this](retreat r) { settings_.hub->retreat(r.ticket); },
      [this](const answer_batch& b) { settings_.hub->on_batch(b); },
      [this](tick due) {
        if (due.timer != 0)
          return settings_.hub->lose(due.timer, "its connection closed");
        settings_.hub->look(steady_now(this) - settings_.lost_after);
        tell_anonymously(settings_.desk, tick{});
        check_handshakes();
        look_again();
      },
    };
  }

private:
  /// Nonces that were given and not used yet; older ones are forgotten.
  static constexpr std::size_t most_guests = 1000;
  /// The gate stores a greeting's nonce before the peer has proved anything.
  static constexpr std::size_t longest_nonce = 64;

  struct handshake {
    std::string node_nonce;
    instant deadline; ///< the maximum, once it has been reported
  };

  bool accepts(caf::mailbox_element& mail) const override {
    const auto& content = mail.content();
    if (content.match_elements<caf::exit_msg>())
      return *settings_.is_closing;
    if (content.match_elements<greeting>())
      return content.get_as<greeting>(0).nonce.size() <= longest_nonce;
    return content.match_elements<call_answer>()
           || content.match_elements<answer_batch>()
           || content.match_elements<request_batch>()
           || content.match_elements<actors::alive>()
           || content.match_elements<slot_offer>()
           || content.match_elements<retreat>()
           || content.match_elements<tick>();
  }

  /// A node with another secret sees that from the challenge, and sends no
  /// offer.
  void check_handshakes() {
    for (auto& [nonce, guest] : guests_)
      if (guest.deadline < steady_now(this)) {
        guest.deadline = instant::max();
        warn_of_refusal();
      }
  }

  /// At most once a minute, because a refused node keeps trying.
  void warn_of_refusal() {
    const auto now = steady_now(this);
    if (now < next_warning_)
      return;
    next_warning_ = now + std::chrono::minutes{1};
    settings_.log(
      {.level = log_level::warning,
       .text = "a node was refused: it did not prove that it has "
               "the service's secret; give both the same secret, unless "
               "one of them was frozen while they connected",
       .fields = {}});
  }

  void look_again() { tell_after(this, gate{this}, 1s, tick{}); }

  challenge answer(const greeting& g) {
    const auto ours = draw_nonce();
    if (guests_.size() >= most_guests)
      guests_.erase(guests_.begin());
    guests_[ours] = {.node_nonce = g.nonce,
                     .deadline = steady_now(this) + settings_.lost_after};
    return {ours, prove(settings_.secret, "port", g.nonce, ours)};
  }

  admission admit(const slot_offer& o) {
    const auto guest = guests_.extract(o.nonce);
    if (guest.empty()
        || !is_same(o.proof, prove(settings_.secret, "node",
                                   guest.mapped().node_nonce, o.nonce))) {
      warn_of_refusal();
      return {0, "the secret does not match the service's"};
    }
    const auto node = caf::actor_cast<node_link>(current_sender());
    node_ticket ticket = 0;
    while (ticket == 0) {
      const auto drawn = draw_nonce();
      std::memcpy(&ticket, drawn.data(), sizeof(ticket));
    }
    if (o.slots == 0 && o.queues.empty()) {
      tell_anonymously(settings_.desk,
                       front_joined{.ticket = ticket,
                                    .name = o.name,
                                    .node = caf::actor_cast<reply_link>(node)});
      return {ticket, std::string{requests_offered}};
    }
    settings_.hub->join(ticket, {.name = o.name,
                                 .queues = {o.queues.begin(), o.queues.end()},
                                 .offers = o.slots,
                                 .heard = steady_now(this),
                                 .link = node});
    monitor_node(node, ticket);
    return {ticket, std::string{batches_offered}};
  }

  /// The loss passes through the mailbox, so it follows the node's last
  /// answers. `on_down` would watch only one node with CAF 0.17.
  void monitor_node(const node_link& node, node_ticket ticket) {
    if (node)
      caf::actor_cast<caf::abstract_actor*>(node)->attach_functor(
        [me = address(), ticket] {
          if (const auto running = caf::actor_cast<gate>(me))
            tell_anonymously(running, tick{ticket});
        });
  }

  const gate_settings settings_;
  std::map<std::string, handshake> guests_; ///< by our nonce
  instant next_warning_{};
};

} // namespace

node_gate spawn_gate(caf::actor_system& sys, gate_settings settings) {
  return sys.spawn<gate_actor>(std::move(settings));
}

} // namespace inbox::actors
