#pragma once

// What a worker node and the process whose rows it works on say to each other.

#include "inbox/actors/message.hpp"
#include "inbox/actors/nodes/front_wire.hpp"
#include "inbox/delivery/context.hpp"

namespace inbox::actors {

/// Numbers a node's calls over all queues of a process.
using call_number = std::uint64_t;

/// Shows that a message comes from whom it claims to. Drawn at random for each
/// node that joins.
using node_ticket = std::uint64_t;

/// A node asks for a nonce to prove itself by.
struct greeting {
  std::string nonce;

  template <class Inspector>
  friend auto inspect(Inspector& f, greeting& m) {
    return inspect_fields(f, "inbox::greeting", m.nonce);
  }
};

struct challenge {
  std::string nonce;
  std::string proof; ///< of the process, which the node checks first

  template <class Inspector>
  friend auto inspect(Inspector& f, challenge& m) {
    return inspect_fields(f, "inbox::challenge", m.nonce, m.proof);
  }
};

/// So many rows at once of these queues. A front node offers no slots.
struct slot_offer {
  std::string name; ///< the node's, for people
  std::vector<std::string> queues;
  std::uint32_t slots = 0;
  std::string nonce; ///< the challenge's
  std::string proof;

  template <class Inspector>
  friend auto inspect(Inspector& f, slot_offer& m) {
    return inspect_fields(f, "inbox::slot_offer", m.name, m.queues, m.slots,
                          m.nonce, m.proof);
  }
};

struct admission {
  node_ticket ticket = 0; ///< 0: refused
  std::string why{};

  template <class Inspector>
  friend auto inspect(Inspector& f, admission& m) {
    return inspect_fields(f, "inbox::admission", m.ticket, m.why);
  }
};

/// A row to handle.
struct call_order {
  node_ticket ticket = 0;
  call_number call = 0;
  std::string queue;
  std::vector<message_column> row;

  template <class Inspector>
  friend auto inspect(Inspector& f, call_order& m) {
    return inspect_fields(f, "inbox::call_order", m.ticket, m.call, m.queue,
                          m.row);
  }
};

/// The call is to end early, for a `stop_reason`.
struct stop_order {
  node_ticket ticket = 0;
  call_number call = 0;
  std::uint8_t why = 0;

  template <class Inspector>
  friend auto inspect(Inspector& f, stop_order& m) {
    return inspect_fields(f, "inbox::stop_order", m.ticket, m.call, m.why);
  }
};

/// What the handler answered: an outcome, or why there is none.
struct call_answer {
  node_ticket ticket = 0;
  call_number call = 0;
  bool has_outcome = false;
  /// Without an outcome, its reason holds the types of the exception. A field
  /// for them would break nodes and services of earlier releases.
  outcome answer;
  std::uint8_t error = 0; ///< an `errc`
  std::string why;
  std::uint8_t asked = 0; ///< a `stop_reason`

  static call_answer of(node_ticket ticket, call_number call,
                        const handled& came, stop_reason asked);
  handled read() const;

  template <class Inspector>
  friend auto inspect(Inspector& f, call_answer& m) {
    return inspect_fields(f, "inbox::call_answer", m.ticket, m.call,
                          m.has_outcome, m.answer, m.error, m.why, m.asked);
  }
};

/// A service that takes batches puts this into `admission::why`, which nodes of
/// earlier releases ignore. A node accepts by sending an empty `answer_batch`.
inline constexpr std::string_view batches_offered = "batches";

/// Several jobs in one message.
struct order_batch {
  std::vector<call_order> orders;
  /// Sent once after a node joins, if it offers queues that the service lacks.
  std::vector<std::string> unserved{};
  std::vector<std::string> served{}; ///< the service's queues, with `unserved`

  template <class Inspector>
  friend auto inspect(Inspector& f, order_batch& m) {
    return inspect_fields(f, "inbox::order_batch", m.orders, m.unserved,
                          m.served);
  }
};

/// The latest progress of a running call.
struct call_progress {
  call_number call = 0;
  job_progress progress;

  template <class Inspector>
  friend auto inspect(Inspector& f, call_progress& m) {
    return inspect_fields(f, "inbox::call_progress", m.call, m.progress.done,
                          m.progress.total, m.progress.message);
  }
};

/// No call has this number. A report for it withdraws (`done` is 0) or renews
/// the node's offer for the queue in its `message`. Services of earlier
/// releases ignore it.
inline constexpr call_number offer_change = 0;

/// Several reports and answers in one message.
struct answer_batch {
  node_ticket ticket = 0;
  std::vector<call_progress> progress{};
  std::vector<call_answer> answers{};

  template <class Inspector>
  friend auto inspect(Inspector& f, answer_batch& m) {
    return inspect_fields(f, "inbox::answer_batch", m.ticket, m.progress,
                          m.answers);
  }
};

/// Said each second, by both.
struct alive {
  node_ticket ticket = 0;

  template <class Inspector>
  friend auto inspect(Inspector& f, alive& m) {
    return inspect_fields(f, "inbox::alive", m.ticket);
  }
};

/// The node takes no more rows, and answers what it has.
struct retreat {
  node_ticket ticket = 0;

  template <class Inspector>
  friend auto inspect(Inspector& f, retreat& m) {
    return inspect_fields(f, "inbox::retreat", m.ticket);
  }
};

/// What a process publishes: here nodes join, and answer.
using node_gate = interface<
  caf::result<challenge>(greeting), caf::result<admission>(slot_offer),
  caf::result<void>(call_answer), caf::result<void>(alive),
  caf::result<void>(retreat)>;

/// What the gate also takes if it has offered batches. It is not part of
/// `node_gate`, so that a node still finds a service of an earlier release.
using batch_gate = interface<caf::result<void>(answer_batch)>;

/// Where a node is given work.
using node_link
  = interface<caf::result<void>(call_order), caf::result<void>(stop_order),
              caf::result<void>(alive), caf::result<void>(order_batch)>;

/// Registers the type ids of these messages, for a system that loads no module.
void make_node_messages_known();

/// Makes all of this known to a configuration, before its system exists.
void add_wire_types(caf::actor_system_config& to);

} // namespace inbox::actors
