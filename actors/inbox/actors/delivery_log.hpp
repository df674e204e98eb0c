#pragma once

#include <mutex>
#include <set>

#include "inbox/actors/counters.hpp"
#include "inbox/actors/workers/after_calls.hpp"
#include "inbox/decisions/conclusion.hpp"
#include "inbox/values/burst.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

/// Counts what becomes of a queue's deliveries and tells what is worth telling:
/// the log, and what handlers left to be done after a row's end. Any thread.
class delivery_log {
public:
  /// @param after what handlers left to be done; null where they leave nothing.
  delivery_log(shared_statements of, log_sink to,
               std::shared_ptr<queue_counters> counters,
               std::shared_ptr<after_calls> after = nullptr);

  void cannot_settle(const failure& why);
  void concluded(const delivery& d, const conclusion& c);
  /// Before a handler had it.
  void cancelled(const delivery& d);
  void cancelled_while_running(const std::string& id);
  void lost_while_running(const delivery& d);
  /// Its handler runs past its time-out.
  void overdue(const delivery& d);
  /// Every worker has such a handler, or does so no more.
  void stands_still(bool does);
  void abandoned(const delivery& d);

  /// Of settlements that fail in an outage because their sessions were lost,
  /// the first is an error and the others are told at `debug`.
  void settled(const settlement& end, const inbox::settled& result,
               instant now);
  /// An error for each job and cause. Repeats are logged at `debug`.
  void refused(const settlement& end, const failure& why);

private:
  void failed(const settlement& end, const std::optional<failure>& why,
              instant now);
  void expired(const delivery& job);
  void count(event what);
  /// Whether a job's trouble, which returns until it is fixed, is new.
  bool is_first(std::string key);
  void tell_row(std::string text, const delivery& d,
                const std::optional<failure>& why = {},
                log_level level = log_level::warning);
  void tell_end(log_level level, std::string text, const settlement& end,
                const std::optional<failure>& why = {});
  void tell(log_entry e, const std::optional<failure>& why);

  shared_statements of_;
  log_sink to_;
  std::shared_ptr<queue_counters> counters_;
  std::shared_ptr<after_calls> after_;
  std::mutex mutex_; ///< of what follows
  burst losses_;     ///< of sessions with settlements on them
  instant next_expiry_line_{};
  std::set<std::string> logged_; ///< the keys that `is_first` has seen
};

} // namespace inbox::actors
