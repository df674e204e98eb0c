#pragma once

#include <deque>
#include <functional>
#include <memory_resource>
#include <optional>
#include <set>
#include <unordered_map>
#include <vector>

#include "inbox/decisions/lock_book.hpp"
#include "inbox/decisions/suspects.hpp"

namespace inbox {

/// The deliveries a subscription holds, from the claim until the row's
/// settlement is written, and which of them starts when. Not thread-safe;
/// kept by the supervisor alone.
///
/// Deliveries start in claim order, with three exceptions. A row that is in
/// work already and was claimed again waits until the first delivery ends
/// (C-133). Where rows of one partition key keep their order, a row waits until
/// those before it are settled, and keeps no other key out (C-235). A job whose
/// turn comes under a suspect's width starts only when the queue holds no more
/// jobs than that, because a crash costs each of them an attempt.
///
/// A delivery handed to the workers counts as running, though it may still
/// wait in their line; `put_back` takes it out of there again.
class in_work {
public:
  struct step {
    enum class kind : std::uint8_t {
      start,   ///< Hand it to the workers, or settle it unrun.
      release, ///< Settle it with `release`; `finish` it when written.
      put_off, ///< The gate has refused it; settle and `finish` it likewise.
    };
    kind what;
    delivery_number number;

    friend bool operator==(const step&, const step&) = default;
  };

  /// How a delivery ended, as far as its next one is concerned.
  enum class ending : std::uint8_t {
    gone,    ///< Finished, released, lost or unknown.
    retried, ///< Back in the queue because its handler's outcome said so.
    snoozed, ///< The same, and the delivery does not count.
  };

  /// @param locks outlives it.
  explicit in_work(lock_book& locks) : locks_{locks} {}

  enum class admission : std::uint8_t {
    granted,
    soon,  ///< It keeps its place, and a worker stays free for it.
    later, ///< Others may pass it.
    refused,
  };
  /// From now on, a delivery whose turn has come starts only if `gate` agrees.
  void admit_by(std::function<admission(const delivery&)> gate) {
    gate_ = std::move(gate);
  }

  /// A claimed row, in claim order.
  void add(shared_delivery d);

  /// What to do now, when the workers take `room` more; every step is taken.
  /// @param coming jobs that claims may still bring.
  std::vector<step> next(std::uint32_t room, instant now,
                         std::size_t coming = 0);

  /// See `suspects::judge`.
  [[nodiscard]] std::optional<handled> judge(const delivery& job,
                                             const handled& answer) {
    return suspects_.judge(job, answer, running_);
  }

  /// The workers had not started it and gave it back; it waits again, in its
  /// place. One that does not run is ignored.
  void put_back(delivery_number number);

  /// The newest `count` of those that wait will not run: give each back and
  /// `finish` it when that is written.
  std::vector<delivery_number> release_newest(std::size_t count);

  /// The same for those behind a delivery in the line of its partition key.
  std::vector<delivery_number> release_behind(const delivery& d);
  /// Whether any wait there.
  bool has_behind(const delivery& d) const;

  /// How many of the newest waiting jobs have to go back, so that none which
  /// `must_start_at_once` waits for a worker, and none overtakes it.
  std::size_t count_unsafe(std::size_t free_workers) const;

  /// Some releases are not written yet.
  bool has_leaving() const noexcept { return leaving_ > 0; }

  /// The row with this id, as `short_id` writes it, will not run:
  /// end it and `finish` it when that is written. Null when none waits.
  shared_delivery take_out(std::string_view id);

  /// When `next` will have something although nothing was reported.
  [[nodiscard]] instant next_due() const noexcept { return next_due_; }

  /// How many more jobs the suspects allow to be claimed.
  [[nodiscard]] std::size_t claim_room() const noexcept;

  /// False while no row should be claimed: rows that are released must not be
  /// overtaken by others of their partition key.
  bool may_claim() const noexcept {
    return !draining_ && (leaving_ == 0 || !locks_.by_partition());
  }

  /// A delivery's settlement is written, or will never be. In any state; one
  /// that is not held is ignored.
  /// @param not_before its row must not start again here until then.
  void finish(delivery_number number, ending how,
              std::optional<instant> not_before = {});

  /// The delivery's settlement is delayed. It stays until `finish`, but counts
  /// neither as running nor as leaving, so that it holds up no other job.
  /// @param may_cancel lets `take_rejected` find it.
  void set_aside(delivery_number number, bool may_cancel);
  bool is_set_aside(delivery_number number) const noexcept;

  /// The job with this id, if the database rejects its outcome; once.
  shared_delivery take_rejected(std::string_view id);

  /// From now on nothing starts; all that waits is released.
  void on_drain() noexcept { draining_ = true; }

  /// True while it neither runs nor leaves.
  bool is_waiting(delivery_number number) const noexcept;

  /// Null when it is not held.
  shared_delivery find(delivery_number number) const noexcept;

  std::size_t waiting() const noexcept { return waiting_.size() + behind(); }
  /// Of those, the rows that wait for others of their partition key.
  std::size_t behind() const noexcept { return behind_.size(); }
  /// And those that wait for an earlier delivery of their id.
  std::size_t blocked() const;
  std::size_t running() const noexcept { return running_; }
  std::size_t size() const noexcept { return held_.size(); }

private:
  enum class state : std::uint8_t {
    behind,
    waiting,
    running,
    leaving,
    delayed,
    rejected
  };
  struct entry {
    shared_delivery row;
    state is = state::waiting;
  };
  using held_rows = std::pmr::unordered_map<delivery_number, entry>;

  void start(held_rows::iterator at, instant now, std::vector<step>& steps);
  void leave(held_rows::iterator at);
  void wait_in_place(delivery_number number);
  /// Lets the next one in of the same partition key.
  void follow(const delivery& d);
  /// Releases all that waits but `stays`; none stays for 0.
  void release_all_but(delivery_number stays, std::vector<step>& steps);

  lock_book& locks_; ///< has the rows that run or leave
  std::function<admission(const delivery&)> gate_; ///< may be empty
  std::pmr::unsynchronized_pool_resource nodes_;   ///< a node a row, reused
  held_rows held_{&nodes_};
  std::deque<delivery_number> waiting_; ///< in claim order
  std::set<delivery_number> behind_;    ///< others of their partition key
  std::size_t running_ = 0;
  std::size_t leaving_ = 0;
  suspects suspects_{suspects::evidence::any};
  /// How many jobs to hold at most; zero while one waits for room.
  std::size_t claim_width_ = suspects::any_width;
  instant next_due_ = instant::max();
  bool draining_ = false;
};

} // namespace inbox
