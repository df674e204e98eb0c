#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <vector>

#include "inbox/actors/counters.hpp"
#include "inbox/actors/notify/lookout.hpp"
#include "inbox/actors/workers/cancelled_calls.hpp"
#include "inbox/actors/workers/workers.hpp"
#include "inbox/admin/control_reader.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

/// A queue as operators steer it. Any thread.
struct steered_queue {
  shared_statements statements;
  std::shared_ptr<queue_counters> counters; ///< say whether it is paused
  std::shared_ptr<cancelled_calls> cancelled;
  std::weak_ptr<workers> handlers;
  std::function<void()> wake;
  /// Ends a row that waits for a worker.
  std::function<void(std::string id)> end_waiting;
};

/// Does what the control tables say of a service's queues: pauses and resumes
/// them, and tells the handlers of rows that are cancelled. A database that
/// does not answer changes nothing. Any thread.
class control_watch : public std::enable_shared_from_this<control_watch> {
public:
  /// @param of whose database they lie in.
  control_watch(shared_database of, const std::vector<steered_queue>& queues,
                log_sink log);

  /// False for a broker, which keeps no tables.
  bool is_needed() const noexcept { return !places_.empty(); }

  /// Reads the tables, on the session's thread. Whoever is told of what they
  /// say may ask for another look.
  void look(connection& on);

  /// Looks again each time that `apart` has passed, for as long as the pool
  /// lives and no lookout keeps its posts. Where no session is free it takes
  /// its turn among settlements. Once, before `posts`.
  void keep_looking(session_pool by, duration apart);

  /// By these a lookout has it look only when there is something to read. None
  /// unless it keeps looking.
  std::vector<post> posts();

private:
  /// A control table, and the queues beside it.
  struct place {
    place(const dialect& speaks, const table_name& beside)
      : table{speaks, beside} {}

    control_reader table;
    /// The table's, for a lookout, which must not wait for the mutex.
    std::atomic<const statement*> probe{nullptr};
    std::vector<steered_queue> queues;
    bool is_refused = false; ///< which was told
  };

  /// What is to be told of a queue once nothing is locked any more.
  using news = std::vector<std::function<void()>>;

  /// Does nothing while a look is on its way.
  void look_after(duration wait);
  do_job next_look(loan_purpose purpose);
  news read(connection& on);
  void read(place& from, connection& on, news& into);
  void tell_refusal(const steered_queue& queue, const failure& why) const;
  void tell_pause(const steered_queue& queue,
                  const std::optional<std::string>& since) const;
  void cancel(const steered_queue& queue, const std::string& id) const;
  void tell(log_level level, std::string text, const steered_queue& of,
            std::string name, std::string value) const;

  shared_database of_;
  log_sink log_;
  session_pool by_;
  duration apart_{};
  std::shared_ptr<queue_watch> watch_ = std::make_shared<queue_watch>();
  std::atomic<bool> is_on_its_way_{false}; ///< a look, by the pool
  std::mutex mutex_;                       ///< of the places' readers
  std::map<std::string, place> places_;    ///< by schema
};

} // namespace inbox::actors
