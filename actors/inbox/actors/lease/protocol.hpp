#pragma once

// What the actors of a running queue say to one another, in the order a row
// meets them. Sessions speak by session_protocol.hpp, and what keeps rows with
// their sessions by lock_registry.hpp. No message leaves its process.

#include <memory>
#include <vector>

#include "inbox/actors/notify/queue_watch.hpp"
#include "inbox/actors/sessions/session_protocol.hpp"
#include "inbox/actors/workers/call_ends.hpp"
#include "inbox/actors/workers/workers.hpp"
#include "inbox/claims/steps.hpp"

namespace inbox::actors {

// -- 1. demand: what the claimer hears --------------------------------------

/// That many more rows may be claimed.
struct credit {
  using local = void;
  std::uint32_t rows = 0;
};

/// The claimer has no credit left, and the rows of all its claims have arrived.
struct repaid {
  using local = void;
};

/// Whoever gives credit: the supervisor.
using creditor = interface<caf::result<void>(repaid)>;

/// All credit is taken back.
struct recall {
  using local = void;
  creditor asks;
};

/// Somebody announced new rows, and every process that listens heard of it.
/// Look for them, but let those go first that find more.
struct announced {
  using local = void;
};

/// One of the claimer's timers has passed.
struct poll {
  using local = void;
  enum class timer : std::uint8_t {
    sleep,     ///< of a queue that is quiet, or rests
    announced, ///< others have had their chance
    below,     ///< a look below the mark is due
    turn,      ///< a lookout's, which has found rows or could not ask
    step,      ///< the policy's next step is due
    worker,    ///< a worker's own claim may have given the policy a step
    offers,    ///< no timer: requests wait for idle actors
    patience,  ///< those have waited for credit
  } which;
};

/// Claim nothing more.
struct drain {
  using local = void;
};

/// The queue is paused or resumed.
struct set_paused {
  using local = void;
  bool paused = false;
  /// The sender learns that every receiver has obeyed when this is released.
  std::shared_ptr<void> receipt{};
  /// The cause is a missing handler actor, and not an operator.
  bool is_for_handler = false;
};

/// A queue claims only while neither cause of a pause applies.
struct pause_causes {
  bool by_operator = false;
  bool for_handler = false;

  /// @returns whether the queue is paused now.
  bool apply(const set_paused& order) noexcept {
    (order.is_for_handler ? for_handler : by_operator) = order.paused;
    return by_operator || for_handler;
  }
};

/// An actor that claims.
using pausable = interface<caf::result<void>(set_paused)>;

/// A claim came back.
struct claimed {
  using local = void;
  claim_order order{};
  std::uint32_t asked = 0;
  /// In the lease form, rows that went to the supervisor. Where rows keep their
  /// session: 1 for the worker that has it now, or 0 when there were none.
  std::uint32_t rows = 0;
  std::optional<time_point> first_due{}; ///< see `low_water_mark`
  bool is_last = false; ///< there are no more, although it got all it asked for
  instant since{};      ///< when a session took the claim up, if that is known
  shared_rows jobs{};   ///< in the lease form; may be null
  bool is_poll = false; ///< its round trip settled nothing
  bool is_direct = false; ///< It was for idle actors; only `rows` is set.
};

/// What the policy had asked to read.
struct surveyed {
  using local = void;
  claims::survey_answer answer;
};

/// A key has met its limit, or keys have room again; in that order.
struct limits_changed {
  using local = void;
  std::optional<claims::refused_job> refused;
  std::vector<claims::key_room> rooms;
};

/// A claim failed; its rows, if it locked any, are back in the table.
struct claim_failed {
  using local = void;
  claim_order order;
  failure why{errc::closed, {}};
};

/// A worker that kept a session, and claimed on it by itself, gave it back.
struct worker_free {
  using local = void;
  bool is_dry = false;        ///< its last claim found no more rows
  std::optional<failure> why; ///< its last claim failed
};

/// Takes due rows of one table into work, never more than there is credit.
using claimer
  = interface<caf::result<void>(credit), caf::result<void>(recall),
              caf::result<void>(wake), caf::result<void>(announced),
              caf::result<void>(poll), caf::result<void>(drain),
              caf::result<void>(claimed), caf::result<void>(claim_failed),
              caf::result<void>(worker_free), caf::result<void>(set_paused),
              caf::result<void>(surveyed), caf::result<void>(limits_changed)>;

/// A claim to make, and who waits for its count.
struct want {
  using local = void;
  claim_order order;
  claimer asks;
};

/// Whoever carries claims to the database: the settler, or the lock registry.
using claim_carrier
  = interface<caf::result<void>(want), caf::result<void>(drain)>;

// -- 2. rows: what the supervisor hears --------------------------------------

/// Handler calls ended; `call_ends` has them.
struct calls_ended {
  using local = void;
};

/// Settlements came back, each with its event.
struct settled_rows {
  using local = void;
  std::vector<settlement> ends;
  std::vector<settled> results; ///< one for each, in the same order
  /// They are not stored yet, and are tried again while their leases go on.
  bool are_delayed = false;
};

/// What is to be done about rows that were served on a session of their own.
struct served_rows {
  using local = void;
  std::vector<settlement> back; ///< they are in the queue again
  /// Their calls ended past the time-out.
  std::vector<delivery_number> overdue;
  std::optional<failure> stopped_by; ///< a policy ends the service with it

  bool empty() const noexcept {
    return back.empty() && overdue.empty() && !stopped_by;
  }
};

/// Deliveries whose lease ended, or whose row somebody else has taken.
struct leases_lost {
  using local = void;
  std::vector<delivery_number> deliveries;
};

/// An operator has cancelled a job.
struct row_cancelled {
  using local = void;
  std::string id; ///< as `short_id` writes it
};

/// The part of the supervisor that the control actor sees.
using job_canceller = interface<caf::result<void>(row_cancelled)>;

/// The supervisor's own timer; `stage` says what it was armed for.
struct supervise {
  using local = void;
  enum class stage : std::uint8_t {
    calls_begin,   ///< handlers run on sessions of their own
    timeouts,      ///< look for handlers that run too long
    gathered,      ///< take what ended, and help with what still waits
    waits,         ///< rows may start, or delayed retries are due
    ceiling,       ///< release what is beyond the prefetch
    drain_timeout, ///< ask the handlers to end
    grace,         ///< abandon those that did not
    source_ended,  ///< no rows come any more
  } what;
};

/// Stop claiming, finish what runs, settle, end. `at_once` as if the drain
/// time-out had passed already.
struct drain_work {
  using local = void;
  bool at_once = false;
};

/// Tells the supervisor who its neighbours are. They are started after it,
/// since each of them is given the supervisor.
struct begin;

/// Owns the deliveries in work and the workers.
using supervisor
  = interface<caf::result<void>(begin), caf::result<void>(arrived),
              caf::result<void>(repaid), caf::result<void>(calls_ended),
              caf::result<void>(settled_rows), caf::result<void>(served_rows),
              caf::result<void>(leases_lost), caf::result<void>(row_cancelled),
              caf::result<void>(supervise), caf::result<void>(drain_work)>;

// -- 3. the end of a delivery -------------------------------------------------

/// A delivery that starts to be held.
struct held_row {
  delivery_number delivery = 0;
  value id;
  std::optional<token> held;
};

/// The deliveries of one claim, before any of them can end.
struct hold {
  using local = void;
  std::vector<held_row> rows;
  instant since;
};

/// Deliveries that end. Their settlements have no tokens yet.
struct finish {
  using local = void;
  std::vector<settlement> ends;
};

/// What the supervisor says to the leaseholder.
/// After `drain_work` it gives up outcomes that are rejected, and with
/// `at_once` also those that meet a lock.
using holder = interface<caf::result<void>(hold), caf::result<void>(finish),
                         caf::result<void>(drain_work)>;

struct begin {
  using local = void;
  actors::claimer claimer;
  caf::actor source; ///< once it has ended, no more deliveries come
  std::shared_ptr<actors::workers> workers;

  // In the lease form alone, whose rows come to the supervisor itself.
  holder leaseholder{};
  std::shared_ptr<worker_line> line{}; ///< the same as `workers`
  std::shared_ptr<call_ends> ends{};   ///< what the workers answered
};

// -- 4. the keepers -----------------------------------------------------------

/// The part of the leaseholder that takes back delayed settlements.
using outcome_keeper = interface<caf::result<void>(settled_rows)>;

/// Settlements to write, each with the token that its row holds now.
struct settle_now {
  using local = void;
  std::vector<settlement> ends;
  /// Gets those that meet a lock or are rejected. If null, they just fail.
  outcome_keeper keeper{};
  bool are_unknown = false; ///< They may be stored, and are read back first.
};

/// The settler tells itself to send what it has gathered.
struct leave {
  using local = void;
};

/// Gathers settlements while a trip runs, and sends them with the next claim.
using settler
  = interface<caf::result<void>(want), caf::result<void>(drain),
              caf::result<void>(settle_now), caf::result<void>(lent),
              caf::result<void>(not_lent), caf::result<void>(trip_done),
              caf::result<void>(tick), caf::result<void>(leave)>;

/// The only owner of tokens, which it extends. It also repeats the settlements
/// that were set aside.
using leaseholder
  = interface<caf::result<void>(hold), caf::result<void>(finish),
              caf::result<void>(drain_work), caf::result<void>(settled_rows),
              caf::result<void>(lent), caf::result<void>(not_lent),
              caf::result<void>(trip_done), caf::result<void>(tick)>;

} // namespace inbox::actors
