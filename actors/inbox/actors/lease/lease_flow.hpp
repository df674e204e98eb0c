#pragma once

#include "inbox/actors/lease/claim_credit.hpp"
#include "inbox/actors/lease/endings.hpp"
#include "inbox/actors/lease/protocol.hpp"
#include "inbox/actors/workers/call_timeouts.hpp"
#include "inbox/actors/workers/key_limits.hpp"
#include "inbox/decisions/claim_restraint.hpp"

namespace inbox::actors {

/// The rows of a queue in the lease form, from their claim until their end is
/// written: feeds the workers, hears what they answer, and knows what the
/// leaseholder and the claimer are to be told. Kept by the supervisor alone.
class lease_flow {
public:
  lease_flow(shared_statements of, delivery_log& log, call_timeouts& timeouts,
             std::shared_ptr<cancelled_calls> cancelled,
             std::function<void(const failure&)> stop, clock_source clock,
             std::shared_ptr<key_limits> limits);

  /// From now on rows run there, and end here.
  void begin(std::shared_ptr<worker_line> line,
             std::shared_ptr<call_ends> ends);
  bool has_begun() const noexcept { return line_ != nullptr; }

  /// A claim's rows. @returns what the leaseholder has to hold.
  hold on_arrived(const arrived& claim, instant now);

  /// Takes in what the workers have answered.
  void collect(instant now);

  /// Starts what may start. @returns whether any call began.
  bool start(instant now);

  /// The database answered how rows ended.
  /// @returns whether one of them has no other row of its key behind it here.
  bool on_settled(const settled_rows& s, instant now);

  /// Leases ended or were taken over. A running handler is told; a row that has
  /// not started never will.
  void on_lost(const std::vector<delivery_number>& deliveries);

  /// Somebody cancelled a row. One that has not started is finished; a handler
  /// is told by whoever knows of it.
  void on_cancelled(std::string_view id);

  /// Nothing starts any more; what has not begun goes back.
  void on_drain();

  /// Rows wait beyond the prefetch, since the handlers became slow.
  bool is_over_ceiling() const { return credit_.excess(in_hand()) > 0; }
  void release_excess() { release_newest(credit_.excess(in_hand())); }

  /// Settlements for the leaseholder, tokens not filled in; once.
  std::vector<settlement> take_ends();
  /// Rows that the claimer may take beside those it was told of.
  std::uint32_t take_credit();
  /// Whether the claimer's credit has to be recalled now. It would claim the
  /// rows again that were just released.
  bool take_recall() {
    return (std::exchange(needs_recall_, false)
            || credit_.exceeds(rows_.claim_room()))
           && credit_.recall();
  }
  void on_repaid() noexcept { credit_.on_repaid(); }

  /// When rows may start although nothing is reported; `instant::max()` if
  /// none.
  instant next_due() const;
  void on_time(instant now);

  std::size_t held() const noexcept { return rows_.size(); }
  std::size_t with_workers() const noexcept { return with_workers_; }

private:
  void fit();
  hold take(const arrived& claim);
  void release_newest(std::size_t count);
  std::size_t in_hand() const;
  bool start_some(instant now, bool& began);
  void put_off(const delivery& job);
  void take_back();
  void release_behind(const delivery& head);
  void supersede_turn(const delivery& claimed);
  void release_unsafe();

  shared_statements of_;
  bool has_runs_; ///< see `store::claims_runs`
  lock_book locks_;
  in_work rows_;
  instant released_{};       ///< when the last rows had gone back unrun
  delivery_number last_ = 0; ///< numbers the deliveries
  endings endings_;
  claim_credit credit_;
  claim_restraint restraint_;
  bool needs_recall_ = false;
  /// Nothing starts until the jobs that a crash would harm have gone back.
  bool is_returning_ = false;
  std::shared_ptr<key_limits> limits_; ///< null where there are none
  bool has_put_off_ = false;           ///< since the last release was written
  delivery_log& log_;
  call_timeouts& timeouts_;
  std::shared_ptr<worker_line> line_;
  std::shared_ptr<call_ends> calls_;
  std::vector<call_end> ended_;  ///< kept for its room
  std::size_t with_workers_ = 0; ///< deliveries the workers have
};

} // namespace inbox::actors
