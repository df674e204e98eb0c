#pragma once

#include "inbox/steps/detail/operation.hpp"

namespace inbox {

class workflow_run;

/// Records the steps and waits of one workflow:
///
///   inbox::workflow<receipt> fulfil(order o, inbox::steps& s) {
///     auto paid = co_await s.step("charge", [&] { return charge(o); });
///     co_await s.sleep("cool off", 24h);
///     co_return receipt{paid};
///   }
///
/// After a wait, a retry or a crash the function runs again from its top, and
/// whatever is recorded returns its value at once. Code outside of steps must
/// therefore take the same path each time. Each name may be used once in a
/// workflow. After any `co_await` the function may be on another thread.
class steps {
public:
  steps(const steps&) = delete;
  steps& operator=(const steps&) = delete;

  /// Runs `function` unless the step is recorded, and yields its value, which
  /// is stored as JSON. The workflow goes on once the record has committed.
  ///
  /// A function that takes `transaction<Db>&` commits its writes with the
  /// record, exactly once. Any other runs at least once. An exception fails the
  /// job's attempt, and the workflow cannot catch it.
  template <class F>
  [[nodiscard]] auto step(std::string name, F&& function) {
#if defined(__GNUC__) && !defined(__clang__) && __GNUC__ < 13
    static_assert(
      std::is_lvalue_reference_v<F> || std::is_trivially_destructible_v<F>,
      "inbox: GCC 12 destroys a lambda's captured copies twice in a co_await "
      "expression; capture by reference, or put the lambda in a variable");
#endif
    return detail::step_operation<std::decay_t<F>>{*this, std::move(name),
                                                   std::forward<F>(function)};
  }

  /// Waits for `length`, counted from when the workflow first came here. A
  /// waiting workflow holds no thread, connection or lease.
  [[nodiscard]] auto sleep(std::string name, duration length) {
    return detail::valued_operation<void>{*this, step_kind::sleep,
                                          std::move(name), length};
  }

  /// Waits for the signal of that name, and yields its value; see
  /// `send_signal`. A signal that was sent earlier counts.
  template <class T = void>
  [[nodiscard]] auto signal(std::string name) {
    return detail::valued_operation<T>{*this, step_kind::signal,
                                       std::move(name)};
  }

  /// Waits for a signal for at most `timeout`. Yields `std::optional<T>`, or
  /// for `void` whether the signal came. A time-out is recorded and final.
  template <class T = void>
  [[nodiscard]] auto signal(std::string name, duration timeout) {
    return detail::timed_signal<T>{*this, step_kind::signal, std::move(name),
                                   timeout};
  }

  /// Adds `jobs` as children, once and in one transaction, and waits until all
  /// have ended. Yields a `std::vector<expected<T>>` in the order of `jobs`:
  /// each child's result, or `errc::job_failed` with the reason.
  template <class T = void, class Job>
  [[nodiscard]] auto all(std::string name, const job_queue<Job>& queue,
                         const std::vector<Job>& jobs) {
    return all<T>(std::move(name), queue, jobs, job_options{});
  }

  /// Adds and awaits children that each have these options.
  template <class T = void, class Job>
  [[nodiscard]] auto all(std::string name, const job_queue<Job>& queue,
                         const std::vector<Job>& jobs,
                         const job_options& options) {
    std::optional<child_jobs> added;
    const auto collected = queue.enqueue_many(added, jobs, options);
    return detail::children_operation<T>{
      *this, std::move(name),
      collected.map([&added](const auto&) { return std::move(*added); })};
  }

  /// Adds and awaits children in any table that has a `parent` column.
  template <class T = void>
  [[nodiscard]] auto all(std::string name, const subscription& queue,
                         const std::vector<new_row>& rows) {
    return detail::children_operation<T>{
      *this, std::move(name), child_jobs{.queue = queue, .jobs = rows}};
  }

  /// A key for the outside call that the running step makes: the same in every
  /// attempt, and different for every other step and job.
  /// @throws std::logic_error outside of a step's function, and
  ///         std::runtime_error if the database cannot be reached.
  std::string idempotency_key();

  /// The job's id, attempt and headers, its stop token and its progress.
  const context& job() const noexcept;

private:
  friend class workflow_run;
  friend class detail::operation;

  explicit steps(workflow_run& run) noexcept : run_(run) {}

  workflow_run& run_;
};

} // namespace inbox
