#pragma once

#include <deque>

#include "inbox/store/mail/batched_signal.hpp"
#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/store/mail/signal_receivers.hpp"

namespace inbox::store {

/// Takes queued mail to its receivers. A transaction that has locked a
/// receiver first moves what waits for it in `inbox.signals`. It may be that of
/// a router, a request, a sweep, or a worker that has a due deadline.
class mail_mover {
public:
  using signals = std::span<batched_signal* const>;

  mail_mover(const executor& tables, time_point now)
    : tables_(tables), now_{now} {}

  /// Asks which receivers have such mail, with the next statement.
  expected<void> look(signals own);

  /// @returns what to send, in order. It leaves out a message that was routed
  ///          meanwhile, or that has to stay behind other mail, and sets its
  ///          result.
  /// @pre the receivers are locked.
  expected<std::vector<batched_signal*>> merge(signals own,
                                               signal_receivers& receivers);

  /// Marks the messages that were sent ahead of the own ones.
  expected<void> finish();

private:
  using rows_by_range = std::map<std::string, std::vector<row>>;

  /// The mail of one receiver.
  struct line {
    const signal_receiver* job = nullptr; ///< null if it has to be started
    std::vector<batched_signal*> own{};
    /// Empty if its mail has an order only within each partition key.
    std::set<std::string> addresses{};
    std::set<std::string> partitions{};
    std::vector<mail_place> places{};
    std::map<std::int64_t, batched_signal*> by_id{};
  };

  struct moved_mail {
    job_signal signal;
    batched_signal sent{};
  };

  [[nodiscard]] std::set<std::string>
  addresses_of(const batched_signal& own, const signal_receiver* job) const;
  void add(batched_signal& own);
  expected<void> read_keys();
  bool note_keys(line& mail, std::span<const row> jobs,
                 std::size_t limit) const;
  expected<void>
  read_delayed(const std::multimap<std::string, line*>& by_prefix);
  expected<void> read_partitions();
  expected<rows_by_range> read(const run_query& query,
                               std::size_t column) const;
  expected<void> take(line& mail, std::span<const row> jobs, std::size_t limit,
                      bool is_addressed);
  expected<std::optional<std::string>> payload_of(const row& job);
  expected<void> lock(signals own);
  expected<void> emit(line& mail, std::vector<batched_signal*>& order);

  executor tables_;
  time_point now_;
  signal_receivers* receivers_ = nullptr;
  mail_check check_;
  std::map<std::string, line> lines_;
  std::map<const batched_signal*, line*> line_of_;
  std::deque<moved_mail> moved_;
  int large_payloads_ = 0;
};

} // namespace inbox::store
