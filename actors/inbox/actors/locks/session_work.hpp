#pragma once

#include <atomic>
#include <mutex>
#include <span>

#include "inbox/actors/delivery_log.hpp"
#include "inbox/actors/lease/protocol.hpp"
#include "inbox/actors/lease/shared_policy.hpp"
#include "inbox/actors/locks/session_cursor.hpp"
#include "inbox/actors/workers/cancelled_calls.hpp"
#include "inbox/decisions/lock_book.hpp"
#include "inbox/decisions/low_water_mark.hpp"
#include "inbox/decisions/suspects.hpp"
#include "inbox/decisions/trouble_book.hpp"

namespace inbox::actors {

/// What the sessions of one queue know together. Any thread, which locks it.
struct work_book {
  /// @param by_partition see `lock_book`.
  explicit work_book(bool by_partition = false) : locks{by_partition} {}

  /// Whether the suspects allow a claim beside so many jobs. Takes `mutex`.
  [[nodiscard]] bool has_room_beside(std::size_t held, instant now) {
    const std::lock_guard guard{mutex};
    return held < suspects.claim_width(held, now);
  }

  /// Had from before a claim until its rows are in the book, where rows of one
  /// partition key keep their order (C-233).
  std::mutex turn;
  std::atomic<bool> is_paused{false}; ///< set by the lock registry
  std::shared_ptr<shared_policy> policy = std::make_shared<shared_policy>();
  std::mutex mutex; ///< of all that follows
  lock_book locks;
  trouble_book trouble;
  inbox::suspects suspects{suspects::evidence::history};
  low_water_mark mark;
  claim_cursor cursor;
  std::uint64_t claims = 0;  ///< numbers them for the mark
  std::uint32_t waiting = 0; ///< sessions whose rows are in work elsewhere
  std::uint32_t idle = 0;    ///< workers without a session
  delivery_number last = 0;  ///< numbers the deliveries
};

/// What the queue's actors have to hear of a session. Mostly it is empty.
struct session_news {
  using local = void;
  std::optional<claimed> first; ///< its first claim came back
  std::optional<claim_failed> failed;
  served_rows served;
  bool frees_keys = false; ///< rows that waited for one of its rows may run
  bool has_step = false;   ///< the policy may have one for the claimer

  bool empty() const noexcept {
    return !first && !failed && served.empty() && !frees_keys && !has_step;
  }
};

/// The rows of one session, which stays theirs from the claim to the commit:
/// each trip settles those that have ended and claims the next. It decides and
/// does nothing itself. Its owner runs the trips and calls the handlers: a
/// thread, or the lock registry while the rows wait or go back. One owner at a
/// time.
class session_work {
public:
  struct settings {
    shared_statements statements;
    std::uint32_t batch = 1; ///< rows of a claim
    std::shared_ptr<queue_counters> counters;
    std::shared_ptr<delivery_log> log;
    std::shared_ptr<work_book> book = std::make_shared<work_book>();
    std::shared_ptr<cancelled_calls> cancelled
      = std::make_shared<cancelled_calls>();
    /// Hears of rows that handlers have added to queues, once they are there.
    std::function<void(const added_rows&)> on_added{};
  };

  /// @param order the claimer's, answered by the first claim.
  session_work(std::shared_ptr<const settings> of, claim_order order, lent on,
               instant now);

  const lent& session() const noexcept { return session_; }

  /// Nothing was claimed yet, and the claimer waits to hear of it.
  bool is_fresh() const noexcept { return claims_ == 0; }

  /// When the session came.
  instant since() const noexcept { return since_; }

  /// Claimed rows are in hand, or have to go back.
  bool has_rows() const noexcept { return !rows_.empty() || rolls_back_; }

  /// Whether `begin` would take them now.
  bool may_begin() const;

  /// Its session is over, and with it the hold on its rows.
  bool has_ended() const {
    const auto on = session_.direct.lock();
    return on && on->has_ended();
  }

  /// Whether one of them waits for others of its partition key.
  bool is_behind() const;

  /// Whether it may keep them until they run. A row that waits for its
  /// partition key keeps its session as one that runs does, so that none
  /// overtakes it.
  bool may_wait(instant now) const {
    return !has_ended() && (may_claim(now) || is_behind());
  }

  /// Takes them into work. @returns false, and changes nothing, when none of
  /// them is free: then the session waits with its rows.
  bool begin();

  /// Those whose handler is to run; the others have ended already.
  const std::vector<shared_delivery>& calls() const noexcept { return calls_; }

  /// Takes out the rows of the next call; none when all have had theirs. Rows
  /// that share a commit have one call each, and go back when they would keep
  /// the others from it for too long.
  std::vector<shared_delivery> next_call(instant now);

  /// Whether handlers write in the transaction that ends their row.
  bool is_lent() const noexcept { return queue().transactional; }

  /// A handler has added rows. They are told of once its row is acknowledged.
  void note(std::vector<added_rows> added) { added_ = std::move(added); }

  /// A handler answered. @returns true when it was the last one of the calls.
  bool answer(const call_end& end);

  /// The next trip gives the rows back as they were, although a handler of
  /// theirs may still run; those that have ended end as they should.
  void release();

  /// A handler that writes by the session does not end: nobody else may use the
  /// session, and what it held is free once it is closed.
  void abandon();

  /// Whether it may go on: nothing went wrong, the queue is not paused, and
  /// nobody waits for a session longer than is fair.
  bool may_claim(instant now) const;

  /// Whether claims of this queue come one after another, and the next trip
  /// would be one.
  bool claims_in_turn() const noexcept {
    return keeps_order() && conclusions_.empty();
  }

  /// Waits for the turn to claim, where there is one; to be kept until
  /// `on_trip` has the rows.
  std::unique_lock<std::mutex> wait_for_turn() const {
    return claims_in_turn() ? std::unique_lock{of_->book->turn}
                            : std::unique_lock<std::mutex>{};
  }

  /// Settles what has ended and, with `claims`, claims the next rows. Where
  /// claims come in turn, the next trip does that, so that commits need not.
  trip next_trip(bool claims, instant now);

  /// What came of it.
  /// @returns true when another trip is to follow: a claim from the low-water
  ///          mark on found nothing and there may be more below it, the claim
  ///          has still to come, or it took only rows that have to wait.
  bool on_trip(const trip& request, trip_result result, instant now);

  /// Takes out what is to be told.
  session_news news() { return std::exchange(news_, {}); }

  /// What the claimer hears when the worker is free again. Once; nothing when
  /// it was told before.
  std::optional<worker_free> free_worker();

  /// The session goes back. A stuck handler's thread may keep this object, but
  /// no session.
  end_loan end_session() {
    return {std::exchange(session_, {}).loan, !is_lost_};
  }

private:
  const subscription& queue() const noexcept { return of_->statements->of(); }
  bool keeps_order() const noexcept { return queue().settings.workers_by_key; }
  // With the book's mutex locked:
  bool is_ready() const;
  /// The queue's jobs that run, and those that this has let in so far.
  [[nodiscard]] std::size_t running() const;
  [[nodiscard]] bool has_room(const delivery& job) const;
  bool has_any_behind() const;
  bool is_free(const delivery& d) const;

  conclusion undone(std::size_t row, const failure& why) const;
  bool settles_again(const settled& went);
  void on_settled(const std::vector<settlement>& ends,
                  const std::vector<settled>& went, instant now);
  bool on_claim(const claim_order& order, expected<claimed_rows> came,
                bool freed_keys, instant now);
  void read(const claimed_rows& rows);
  void fail_claim(const failure& why);
  void note(std::size_t row);

  void count_finished(std::span<const settlement> ends);
  /// The next claim, if the policy has one. `ends` are written before it.
  std::optional<claim_order> plan_claim(std::span<const settlement> ends,
                                        instant now);
  void report_claim(const trip& request, const trip_result& result,
                    instant now);
  /// Reports the claimed rows to the cursor, and drops them if all must wait.
  /// @returns true when another trip has to follow.
  bool move_cursor(bool is_full, instant now);

  std::shared_ptr<const settings> of_;
  claim_order order_;
  lent session_;
  instant since_; ///< when the session came
  std::vector<shared_delivery> rows_;
  std::vector<conclusion> conclusions_; ///< one for each row that has begun
  std::vector<shared_delivery> calls_;
  std::uint32_t called_ = 0;      ///< of those, when each has a call of its own
  instant begun_;                 ///< when the first of them had its turn
  std::uint32_t share_;           ///< rows that the next claim takes
  std::vector<added_rows> added_; ///< by the handler, not committed yet
  std::size_t open_ = 0;          ///< calls that have not answered
  std::size_t apart_ = 0;         ///< claims to come that take one row
  std::uint64_t claims_ = 0;
  instant ordered_{};                   ///< when the last one left
  std::uint64_t marked_ = 0;            ///< the last one's number in the book
  std::optional<time_point> first_due_; ///< of the rows in hand
  session_news news_;
  bool rolls_back_ = false; ///< nothing of the claim can be delivered
  bool stops_ = false;      ///< a policy ends the service
  bool is_dry_ = false;     ///< the last claim found no more
  bool is_lost_ = false;
  bool claims_next_ = false; ///< the trip after this one claims
  bool is_told_ = false;     ///< the claimer knows that the worker is free
  std::optional<failure> trouble_; ///< the last claim failed
  bool uses_cursor_ = session_cursor::is_supported(*of_->statements, session_);
  session_cursor cursor_;
  bool skips_rows_ = false; ///< the next trip rolls the last claim back
};

} // namespace inbox::actors
