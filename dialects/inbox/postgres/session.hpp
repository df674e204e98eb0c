#pragma once

#include "inbox/postgres/deferred_steps.hpp"
#include "inbox/postgres/partitioned_claims.hpp"
#include "inbox/postgres/pipeline.hpp"
#include "inbox/sql/conflict_retries.hpp"
#include "inbox/sql/keyed_trip.hpp"
#include "inbox/sql/row_writes.hpp"
#include "inbox/statements/bindings.hpp"
#include "inbox/statements/driver.hpp"

namespace inbox::postgres {

/// Behind a pooler by transaction, lets the open transaction outlast its
/// handler. Other connections lift these limits once, when they open.
inline constexpr std::string_view lift_transaction_limits
  = "SELECT set_config(name, '0', true) FROM (VALUES "
    "('idle_in_transaction_session_timeout'), ('transaction_timeout')) AS "
    "limits(name) WHERE current_setting(name, true) <> '0'";

/// What a trip needs of its session. Used by one thread.
struct session {
  static constexpr sql::conflict_policy conflicts{6, 2500us, 5ms};

  link on;
  prepared_statements statements{on, lock_limit};
  session_settings settings;
  std::minstd_rand random{std::random_device{}()};
  partitioned_claims partitions;
  std::vector<sql::keyed_row> keyed;  ///< rows whose keys it has locked
  inbox::connection* owner = nullptr; ///< lent to the table's functions
  bool is_utf8 = true;                ///< The database stores any character.
  /// The claims that begin after an id, by the text that they replace.
  std::map<std::string, statement> resumed_claims;
  /// The claims that wait for locks, by the text that they replace.
  std::map<std::string, statement> waiting_claims;
  deferred_steps deferred; ///< see `connection::begin_pipelined`
  /// Each transaction begins with this statement, unless it is empty.
  std::string lock_limit;
  bool is_lock_limit_brief = false; ///< Only such texts are prepared.

  bool in_transaction() const noexcept {
    return on.raw() && PQtransactionStatus(on.raw()) != PQTRANS_IDLE;
  }
  deadline until() const { return within(settings.statement_timeout); }

  /// Ends the open transaction, if any. A session that cannot do so is lost.
  void roll_back() { on.roll_back(until()); }

  /// Runs one segment, in one round trip.
  segment_result run(const segment& steps) {
    if (!deferred.empty())
      return deferred.run_before(steps, on, statements, until());
    return std::move(run_segments(on, std::span{&steps, 1}, until()).front());
  }

  /// The prepared form of a text, which is prepared now if it is not yet.
  expected<const prepared*> known(std::string_view text);

  /// A text without values, such as COMMIT, by its name if it has one.
  step command(std::string_view text) const {
    return {text, statements.find(text)};
  }

  /// The step that applies `lock_limit`. @pre that is not empty.
  step limiting_step() {
    return {lock_limit, is_lock_limit_brief
                          ? known(lock_limit).value_or(nullptr)
                          : nullptr};
  }

  /// Adds that step to a transaction, if there is a limit.
  void limit_lock_waits(segment& steps) {
    if (!lock_limit.empty())
      steps.push_back(limiting_step());
  }
};

/// The step that due times are rounded up to, as the type of their column says
/// in the result of a claim. The smallest step for events that write no due
/// time. An error may have aborted the open transaction.
expected<duration> due_step(session& on, const statement_set& set, event what);

/// Retries conflicts, and statements that have to be prepared again.
class conflict_retries {
public:
  explicit conflict_retries(session& on) : on_{on}, conflicts_{on} {}

  /// Whether a refused segment may run again; it has waited when it may. A
  /// stale statement may run again once, and is prepared anew for it.
  bool allow(const segment& steps, const segment_result& refused);

private:
  bool forget(const segment& steps);

  session& on_;
  sql::conflict_retries<session> conflicts_;
  std::vector<std::string_view> forgotten_;
};

/// Adds a statement with its values to a segment. They use the segment's
/// memory.
expected<void> add_step(segment& to, session& on, const statement& s,
                        const bindings& with);
expected<void> add_steps(segment& to, session& on,
                         std::span<const statement> texts,
                         const bindings& with);

/// Adds the statements of an event for rows that have the values of `lead`.
expected<void> add_event(segment& to, session& on, const statement_set& set,
                         event what, const sql::row_write& lead,
                         std::span<const value_view> ids, time_point now);

/// Adds the statements that write these rows, batch by batch.
expected<void> add_writes(segment& to, session& on, const statement_set& set,
                          const sql::commit_unit& rows, time_point now);

/// The result of a segment that commits: `errc::outcome_unknown` if it was sent
/// and the server's reply did not arrive.
expected<void> commit_result(const segment_result& came);

/// The statement that carries out an order.
const statement& claim_text(session& on, const statement_set& set,
                            const claim_order& order);

/// The claim that a trip orders, with a text of the size that fits best.
/// @param opened_by is sent before the claim; empty for nothing.
/// @param room holds the steps, and outlives them.
expected<segment>
claim_steps(session& on, const trip& request, time_point now,
            std::string_view opened_by = {},
            std::pmr::memory_resource* room = std::pmr::get_default_resource());

/// Reads the rows that a claim's statement returned.
expected<claimed_rows> read_claim(const trip& request, time_point now,
                                  const PGresult* result);

/// Reads the rows whose ids a claim took, in the transaction that took them.
/// @returns a refusal, after which the transaction has to be rolled back.
expected<claimed_rows> fetch_rows(session& on, const statement_set& set,
                                  time_point now, claimed_rows taken);

/// Writes an event of a row in the open transaction.
/// @param opened_by begins that transaction; empty for nothing.
/// @returns whether the row was still held.
expected<bool> write_row(session& on, const statement_set& set,
                         const settlement& s, time_point now,
                         std::string_view opened_by = {});

/// Runs a trip of the lease form. @pre its statements are of that form.
trip_result run_lease(session& on, const trip& request, time_point now);

/// See `sql::lent_steps::commit_and_claim`. @pre as for `run_lease`.
expected<trip_result> commit_and_claim(session& on, const trip& request,
                                       time_point now);

/// Runs trips of the lease form in one commit; see `connection::run_as_one`.
std::optional<std::vector<trip_result>>
run_leases_as_one(session& on, std::span<const trip* const> requests,
                  time_point now);

/// Runs a trip of the row lock form.
trip_result run_row_lock(session& on, const trip& request, time_point now);

/// Runs a trip of the advisory form.
trip_result run_advisory(session& on, const trip& request, time_point now);

} // namespace inbox::postgres
