#pragma once

// What sessions, their pool and their borrowers say to one another.

#include <atomic>
#include <functional>
#include <optional>
#include <vector>

#include "inbox/actors/caf.hpp"
#include "inbox/actors/sessions/pool_watches.hpp"
#include "inbox/decisions/session_book.hpp"
#include "inbox/statements/driver.hpp"

namespace inbox {
class direct_turn;
} // namespace inbox

namespace inbox::actors {

/// The rows of one claim, from the session that took them. They come one-way:
/// an answer can be dropped, and must never be the only owner of rows.
struct arrived {
  using local = void;
  claimed_rows rows;
  instant since; ///< steady time when the claim read its clock
  std::shared_ptr<const std::vector<key_turn>> turns{}; ///< of the order
  /// One for each row, if idle actors were leased for their requests.
  std::vector<std::shared_ptr<direct_turn>> direct{};
  /// So many of the last rows wait behind others of their key. They have taken
  /// no credit.
  std::uint32_t followers = 0;
};

/// Whoever takes rows: the supervisor.
using row_sink = interface<caf::result<void>(arrived)>;

struct run_trip;

/// What a trip's sender hears when it is over.
struct trip_done {
  using local = void;
  loan_number loan = 0;
  std::vector<settlement> ends;
  std::vector<settlement> read_back;
  trip_result result; ///< the claim's rows went to the sink already
  std::optional<claim_order> claim;
  std::uint32_t claim_asked = 0;
  std::uint32_t claim_rows = 0;
  std::optional<time_point> first_due; ///< of the claim's rows
  instant since; ///< steady time when the trip read its clock
  /// Of `run_trips`: nothing was done of these, which cannot share a commit.
  std::vector<run_trip> refused;
  bool is_well = true;   ///< of `run_trips`: the database refused nothing
  shared_rows claimed{}; ///< the rows that went to the sink
};

/// A session is lent; see `loan_number`.
struct lent;

/// No session can be had now.
struct not_lent {
  using local = void;
  std::uint64_t ticket = 0;
  failure why{errc::closed, {}};
};

/// Whoever borrows sessions and sends trips.
using borrower = interface<caf::result<void>(lent), caf::result<void>(not_lent),
                           caf::result<void>(trip_done)>;

/// One trip to run. Claimed rows go to `sink`, where there is one; the rest to
/// `asks`.
struct run_trip {
  using local = void;
  loan_number loan = 0;
  trip request;
  borrower asks;
  row_sink sink{};
  /// If it is set, a claim also takes the records behind its heads.
  shared_database leases_runs{};
};

/// Whoever runs trips: a session, or one that many share.
using trip_runner = interface<caf::result<void>(run_trip)>;

/// Trips of several queues, to run in one commit. Each is answered to its own
/// sender, and `asks` hears of the end of all.
struct run_trips {
  using local = void;
  loan_number loan = 0;
  std::vector<run_trip> trips;
  borrower asks;
  bool waits = false; ///< it is one trip, which waits for locks as any does
};

/// Work of somebody's own on a session; called exactly once, with the
/// connection or with why there is none.
using session_job = std::function<void(connection*, const failure*)>;

struct run_job {
  using local = void;
  loan_number loan = 0;
  session_job job;
  bool is_paced = false; ///< see `do_job`
};

/// Connect and log in.
struct open_session {
  using local = void;
};

/// Close the connection and end.
struct close_session {
  using local = void;
};

/// One database connection on its own thread: the only actor that blocks.
using session
  = interface<caf::result<void>(open_session), caf::result<void>(run_trip),
              caf::result<void>(run_trips), caf::result<void>(run_job),
              caf::result<void>(close_session)>;

struct lent {
  using local = void;
  std::uint64_t ticket = 0; ///< the borrower's
  loan_number loan = 0;
  trip_runner on;
  /// For who blocks in it himself. One whose handler is stuck keeps nothing.
  std::weak_ptr<connection> direct{};
  /// Requests that wait for a session.
  std::shared_ptr<const std::atomic<std::uint32_t>> waiting{};
  std::shared_ptr<const pool_watches> watches{}; ///< for trips on `direct`
};

/// Asks for a session. `ticket` is the borrower's own number.
struct borrow {
  using local = void;
  std::uint64_t ticket = 0;
  loan_purpose purpose = loan_purpose::other;
  borrower asks;
};

/// Withdraws a request; answered with `not_lent` unless it is lent already.
struct withdraw {
  using local = void;
  std::uint64_t ticket = 0;
  borrower asks;
};

/// Ends a loan. A session that is not usable is closed and replaced.
struct end_loan {
  using local = void;
  loan_number loan = 0;
  bool usable = true;
};

/// Whoever lends sessions to those that send trips.
using lender = interface<caf::result<void>(borrow), caf::result<void>(withdraw),
                         caf::result<void>(end_loan)>;

/// A connection that is lent to a thread, which makes the blocking calls
/// itself.
struct connection_loan {
  loan_number number = 0;
  std::shared_ptr<connection> database;
};

/// Work to run on any session.
struct do_job {
  using local = void;
  session_job job;
  loan_purpose purpose = loan_purpose::other;
  /// The sender limits its own rate, so a connection that the job finds closed
  /// is replaced without a backoff.
  bool is_paced = false;
  /// If set, it receives the connection, and `job` only receives a refusal.
  /// Returns false if the connection is no longer needed. Must not block.
  std::function<bool(connection_loan)> lend_to{};
};

/// From a session to its pool: connected, or not.
struct session_opened {
  using local = void;
  std::uint32_t slot = 0;
  expected<server_facts> facts;
};

/// The pool's own timer.
struct pool_tick {
  using local = void;
};

/// Close every session, refuse every request, end.
struct close_pool {
  using local = void;
};

/// Lends sessions, opens, closes and replaces them.
using session_pool
  = interface<caf::result<void>(borrow), caf::result<void>(withdraw),
              caf::result<void>(end_loan), caf::result<void>(do_job),
              caf::result<void>(session_opened), caf::result<void>(pool_tick),
              caf::result<void>(close_pool)>;

/// The part of the pool that a session sees.
using session_owner
  = interface<caf::result<void>(session_opened), caf::result<void>(end_loan)>;

} // namespace inbox::actors
