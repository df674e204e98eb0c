#pragma once

#include "inbox/sql/answers.hpp"
#include "inbox/sql/batch_write.hpp"

namespace inbox::sql {

/// What a request of the row lock form does, in this order.
struct locked_plan {
  bool settles = false; ///< Writes the held rows and commits.
  bool rolls_back = false;
  bool claims = false; ///< Begins a transaction and claims in it.
};

/// Runs a request of the row lock form: ends the transaction that holds the
/// last claim's rows, then begins the next one. The port does the I/O:
///
///   start(plan)  Rolls back if planned. A pipeline sends the whole plan here.
///   settle()     Each row's result, or the error that concerns all of them.
///   claim()      The claimed rows, which the open transaction holds.
///   release()    Ends a transaction that holds no rows.
template <class Port>
trip_result run_locked(Port&& port, const trip& request, bool in_transaction) {
  const bool has_rows = !request.settlements.empty();
  const bool stays_open = in_transaction && !has_rows && !request.roll_back;
  const locked_plan plan{.settles = in_transaction && has_rows,
                         .rolls_back = in_transaction && !has_rows
                                       && request.roll_back,
                         .claims = request.claim && !stays_open};
  trip_result result;
  refuse_leases(request, result);
  port.start(plan);
  if (has_rows) {
    auto all = plan.settles ? port.settle()
                            : refuse(errc::connection_lost,
                                     "the transaction that held the jobs has "
                                     "ended; they are back in the queue");
    result.settlements = all ? std::move(*all)
                             : all_ended(request, ended_by(all.error()),
                                         all.error());
  }
  bool holds_rows = false;
  if (request.claim) {
    auto rows = plan.claims ? port.claim()
                            : refuse(errc::statement,
                                     "the connection still holds claimed jobs; "
                                     "settle them or roll back first");
    holds_rows = stays_open || (rows && rows->rows->size() > 0);
    result.claim = std::move(rows).transform_error([&](const failure& why) {
      return of_event(why, *request.statements, event::claim);
    });
  }
  if (!holds_rows)
    port.release();
  return result;
}

} // namespace inbox::sql
