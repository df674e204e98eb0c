#pragma once

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "inbox/actors/async_handler.hpp"
#include "inbox/decisions/suspects.hpp"

#include "program/worker_protocol.hpp"

namespace inboxctl {

/// How long a program has to answer a cancel line, or to exit when asked to.
inline constexpr inbox::duration program_grace = std::chrono::seconds{2};

/// Why the process of a long-running program ended.
struct process_loss {
  enum class cause : std::uint8_t {
    fault,      ///< It crashed or wrote an invalid line.
    timeout,    ///< It was killed to end a job that had reached its timeout.
    terminated, ///< It got SIGTERM, which may be the start of a shutdown.
    stop,       ///< It was killed to end a job that was asked to stop.
  };
  cause by = cause::fault;
  std::string reason;
};

/// Decides which jobs a long-running program gets, and which job caused a
/// crash. It does no I/O and is not thread-safe.
///
/// The jobs that were in flight in a crash run again, by the rule for suspects.
/// A job may end the process after its answer. So the next job is blamed only
/// if it was the one job that a process ever got.
class job_dispatch {
public:
  /// Answers that go to the same reply.
  struct answer_group {
    inbox::async_reply reply;
    std::vector<inbox::async_answer> answers;
  };

  explicit job_dispatch(std::uint32_t concurrency)
    : concurrency_{concurrency} {}

  void add(inbox::shared_delivery job, inbox::async_reply reply,
           inbox::instant now);
  void stop(const inbox::shared_delivery& job, inbox::stop_reason why,
            inbox::instant now);

  /// Starts the jobs that may start. @pre the program is ready.
  /// @returns the lines to write to it, including cancel lines.
  std::string take_lines(inbox::instant now);

  /// Whether that call was ever sent.
  bool is_known(call_id call) const { return call > 0 && call <= last_call_; }
  /// Null if that call is not in flight.
  const inbox::delivery* find(call_id call) const;
  /// Ignores a call that is not in flight.
  void on_answer(call_id call, inbox::handled answer, inbox::instant now);

  /// When `check_deadlines` has to be called.
  inbox::instant next_deadline() const {
    return std::min(next_deadline_, next_start_);
  }
  /// Cancels the calls that ran too long.
  /// @returns why the process has to be killed, if it has to.
  std::optional<process_loss> check_deadlines(inbox::instant now);

  /// The process is gone. Its jobs wait for the next one, or fail.
  void on_loss(const process_loss& loss);
  /// Returns all jobs that are not in flight, without using an attempt.
  void release_waiting(const inbox::failure& why);

  std::vector<answer_group> take_answers();
  std::size_t in_flight() const { return in_flight_.size(); }

private:
  struct entry {
    inbox::shared_delivery job;
    inbox::async_reply reply;
    inbox::instant added;
    inbox::duration timeout{}; ///< zero for none
    inbox::instant sent{};
    inbox::instant deadline = inbox::instant::max(); ///< to cancel or kill
    inbox::stop_reason asked = inbox::stop_reason::none;
    bool saw_sigterm = false;
    bool has_hung = false;
    int silent_timeouts = 0; ///< in processes that answered no job

    /// Whether it must not run again.
    bool is_stopped() const {
      return asked != inbox::stop_reason::none
             && asked != inbox::stop_reason::timed_out;
    }
  };

  void send(entry job, inbox::instant now);
  void cancel(call_id call, entry& job, inbox::stop_reason why,
              inbox::instant now);
  void set_deadline(entry& job, inbox::instant deadline);
  void stop_waiting(const inbox::shared_delivery& job, inbox::stop_reason why,
                    inbox::instant now);
  [[nodiscard]] bool has_hung(call_id call, const entry& job,
                              inbox::instant now) const;
  std::deque<entry> take_in_flight();
  /// @returns whether the first job is the cause of the crash.
  bool blame(std::deque<entry>& jobs, const process_loss& loss);
  void finish(const entry& job, inbox::handled answer);

  std::uint32_t concurrency_;
  std::deque<entry> waiting_;
  std::map<call_id, entry> in_flight_;
  inbox::suspects suspects_;
  call_id last_call_ = 0;
  call_id last_answered_ = 0;     ///< the highest such call
  inbox::instant oldest_since_{}; ///< the oldest call in flight has been that
  inbox::instant next_start_ = inbox::instant::max(); ///< behind a suspect
  std::uint64_t calls_of_process_ = 0;
  inbox::instant next_deadline_ = inbox::instant::max(); ///< or later
  std::string lines_;
  std::vector<answer_group> answers_;
};

} // namespace inboxctl
