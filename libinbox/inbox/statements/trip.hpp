#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "inbox/statements/statement_set.hpp"
#include "inbox/values/row.hpp"

namespace inbox {

/// Numbers a delivery within its process; never reused. Zero means none.
using delivery_number = std::uint64_t;

/// What the row must still hold for a write to be ours. Empty in the row lock
/// form, where the open transaction holds the row.
struct token {
  /// The lease end exactly as the column stores it.
  time_point locked_until;
  /// The attempt the row stores while it is held, where the table counts any:
  /// a lease end can repeat within one second, the pair cannot.
  std::optional<std::int64_t> attempt;

  friend bool operator==(const token&, const token&) = default;
};

struct job_writes; // "inbox/commit/job_writes.hpp"

/// A decided end of one delivery, ready to be written.
struct settlement {
  event what = event::ack;      ///< how it ends
  delivery_number delivery = 0; ///< its number
  value id;                     ///< the row's
  std::optional<token> held;    ///< Present in the lease form.
  duration delay{};             ///< of a delayed event, from the trip's now
  /// Why the delivery failed, for the table's `last_error` and `history`; may
  /// be empty.
  std::string error{};
  /// What commits with it, such as a result; null for a plain job.
  std::shared_ptr<const job_writes> writes{};

  friend bool operator==(const settlement&, const settlement&) = default;
};

/// A delivery whose lease goes on.
struct extension {
  delivery_number delivery = 0; ///< its number
  value id;                     ///< the row's
  token held;                   ///< what it holds now
  /// Always null: such writes travel as a `checkpoint`.
  std::shared_ptr<const job_writes> writes{};

  friend bool operator==(const extension&, const extension&) = default;
};

/// Writes of a running job that commit only while it holds its lease.
struct checkpoint {
  delivery_number delivery = 0;             ///< its number
  value id;                                 ///< the row's
  token held;                               ///< what it holds now
  std::shared_ptr<const job_writes> writes; ///< never null
};

struct key_turn; // "inbox/statements/key_turn.hpp"
class claim_start;

/// A claim to make.
struct claim_order {
  std::uint64_t number = 0; ///< The claimer's; comes back with the rows.
  std::uint32_t limit = 1;  ///< rows at most
  /// Rows due before this instant may be left for a later claim; see
  /// `low_water_mark`. Of no effect where the claim has no such text.
  std::optional<time_point> since = std::nullopt;
  /// Takes jobs of these keys only; see `statement_set::turns`. May be null.
  std::shared_ptr<const std::vector<key_turn>> turns{};
  /// The marks of a standard table. Null is the start of the table.
  std::shared_ptr<const claim_start> start{};
  /// Takes rows with a higher id only, where rows are locked in id order.
  std::optional<value> after{};
  /// With `ordered_by_key`: does not search for jobs without a key behind jobs
  /// that are held back.
  bool skips_keyless = false;
  /// The jobs to leave out; see `table::with_skip_condition`. May be null.
  std::shared_ptr<const std::string> skipped{};
  /// On SQLite: leaves out jobs whose lease ended less than this long ago.
  duration lease_grace{};

  friend bool operator==(const claim_order&, const claim_order&) = default;
};

/// What a trip does when another transaction holds a lock that it needs.
enum class lock_rule : std::uint8_t {
  wait, ///< It waits, up to the connection's limit.
  /// It waits for a moment, and then fails with `errc::busy`. Settlements with
  /// `writes` skip the jobs whose rows are locked.
  brief,
  skip, ///< Like `brief`, but all settlements skip locked jobs.
};

/// One request to a session: settle, extend, claim, in this order and in as
/// few round trips as the database allows. Each part has its own result and
/// each row its own. In the row lock form a claim leaves its transaction open
/// when it found a row, and a settlement commits it; in the advisory form a
/// claim leaves its rows' keys locked, and a settlement unlocks them.
struct trip {
  shared_statements statements;        ///< of the queue, each written once
  std::vector<settlement> settlements; ///< deliveries that end
  std::vector<extension> extensions;   ///< deliveries whose leases go on
  /// Settlements whose outcome is unknown: read back by id and token, locking
  /// the row, and answered `done` when the token is gone, `held` when not.
  std::vector<settlement> read_backs;
  std::optional<claim_order> claim; ///< asks for more rows
  /// Give the rows back without settling: the row lock form ends its open
  /// transaction, the advisory form unlocks its keys.
  bool roll_back = false;
  std::vector<checkpoint>
    checkpoints{};                   ///< A trip with these has nothing else.
  lock_rule locks = lock_rule::wait; ///< Only leases allow another rule.
  /// Replaces the usual moment for which those rules wait.
  std::optional<duration> lock_wait{};
  /// All extensions have failed before, so a failure of their shared statement
  /// need not be traced to its row.
  bool expects_failure = false;

  /// Whether there is nothing to do.
  bool empty() const noexcept {
    return settlements.empty() && extensions.empty() && read_backs.empty()
           && !claim && !roll_back && checkpoints.empty();
  }
};

/// How one settlement, extension or read-back went.
struct settled {
  /// What became of it.
  enum class how : std::uint8_t {
    done,    ///< Written and committed.
    lost,    ///< The row no longer holds the token; nothing was changed.
    held,    ///< The row still holds the token: a read-back found it, or
             ///< the row could not be written because it was locked or
             ///< rejected.
    failed,  ///< Definitely not written; `why` says why.
    unknown, ///< The session ended in the commit; `why` says how.
  };

  delivery_number delivery = 0; ///< its number
  how went = how::done;         ///< what became of it
  std::optional<failure> why{}; ///< of `failed` and `unknown`
  /// The token after an extension that is `done`.
  std::optional<token> now_held{};
  /// A settlement has failed because its own row is locked. It has not waited,
  /// and has not affected the others.
  bool was_skipped = false;
};

/// Rows a claim took, in claim order, with the values from before the claim
/// in the columns of the description, at the same positions.
struct claimed_rows {
  std::uint64_t number = 0; ///< The order's.
  std::uint32_t asked = 0;  ///< The limit that was really asked for.
  shared_rows rows;         ///< Never null; may be empty.
  time_point claimed_at;    ///< The instant bound as now.
  /// The lease end written; nothing in the row lock form.
  std::optional<time_point> locked_until;
  /// Positions of rows of which a fetch found nothing but their ids.
  std::vector<std::size_t> missing{};
  /// The rows' rendered lock keys, in the advisory form.
  std::vector<std::string> keys{};
};

/// What came of a trip, each part in the order of the request.
struct trip_result {
  std::vector<settled> settlements; ///< how each went
  std::vector<settled> extensions;  ///< how each went
  std::vector<settled> read_backs;  ///< how each went
  /// Present when a claim was asked for.
  std::optional<expected<claimed_rows>> claim;
  /// Present when the session is no longer usable; the parts say what it
  /// meant for them.
  std::optional<failure> session_lost;
  std::vector<settled> checkpoints{}; ///< how each went
};

/// The result of a trip of which nothing was done.
trip_result all_failed(const trip& request, const failure& why);

} // namespace inbox
