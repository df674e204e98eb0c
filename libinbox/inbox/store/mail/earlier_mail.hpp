#pragma once

#include <deque>

#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/store/mail/signal_batch.hpp"
#include "inbox/store/mail/signal_receivers.hpp"

namespace inbox::store {

/// Gives mail one order. Whoever has locked a receiver first moves the messages
/// that wait for it in `inbox.signals`, oldest first. For a router, those are
/// the runs behind the heads that it has claimed.
class earlier_mail {
public:
  using signals = std::span<batched_signal* const>;

  earlier_mail(const executor& tables, time_point now)
    : tables_(tables), now_{now} {}

  /// Asks which receivers have such mail, with the next statement.
  expected<void> look(signals own);

  /// @returns what to send, in order. It leaves out a message that was routed
  ///          meanwhile, or that has more before it than one transaction moves,
  ///          and sets its result.
  /// @pre the receivers are locked.
  expected<std::vector<batched_signal*>> merge(signals own,
                                               signal_receivers& receivers);

  /// Marks the messages that were sent ahead of the own ones.
  expected<void> finish();

private:
  /// A waiting message, or the place of an own one among those.
  struct waiting {
    job_signal message{};
    batched_signal sent{};
    batched_signal* own = nullptr;
  };

  struct receiver {
    const signal_receiver* job = nullptr; ///< null if it has to be started
    std::vector<batched_signal*> own{};
    std::set<std::string> partitions{};
    std::map<std::int64_t, waiting> run{}; ///< by id
    /// There may be waiting mail with a higher id that is not in the run.
    std::int64_t complete_through = INT64_MAX;
    bool has_left_mail = false; ///< that the next transaction could move
  };

  [[nodiscard]] bool is_for_typed_actor(const batched_signal& signal) const;
  [[nodiscard]] std::size_t run_length(std::size_t runs) const;
  void group(signals own, signal_receivers& receivers);
  expected<void> find_pairs();
  expected<void> read_partitions(signal_receivers& receivers);
  void take_run(receiver& target, std::span<const row> jobs, bool is_cut,
                signal_receivers& receivers) const;
  expected<void> lock_runs();
  expected<void> emit(receiver& target, std::vector<batched_signal*>& order);

  executor tables_;
  time_point now_;
  mail_check check_;
  bool moves_large_mail_ = false;
  std::deque<receiver> receivers_;
  std::map<const batched_signal*, receiver*> by_signal_;
};

} // namespace inbox::store
