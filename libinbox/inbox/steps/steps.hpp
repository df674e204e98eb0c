#pragma once

#include "inbox/steps/detail/operation.hpp"
#include "inbox/workflow/job_signal.hpp"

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
  /// job's attempt, and the workflow cannot catch it; see `attempt`.
  template <class F>
  [[nodiscard]] auto step(std::string name, F&& function) {
    return detail::step_operation<std::decay_t<F>>{*this, std::move(name),
                                                   std::forward<F>(function)};
  }

  /// A step with its own tries. A try fails if it throws, returns an error in
  /// an `inbox::expected`, or times out; its transaction is then rolled back.
  /// Yields an `expected` with the value or the last try's error, which is
  /// recorded too. Between tries the workflow waits, and the job spends no
  /// attempt.
  template <class F>
  [[nodiscard]] auto attempt(std::string name, const step_policy& policy,
                             F&& function) {
    detail::step_operation<std::decay_t<F>, true> tried{
      *this, std::move(name), std::forward<F>(function)};
    tried.policy = policy;
    return tried;
  }

  /// Waits for `length`, counted from when the workflow first came here. A
  /// waiting workflow holds no thread, connection or lease.
  [[nodiscard]] auto sleep(std::string name, duration length) {
    return detail::valued_operation<void>{*this, step_kind::sleep,
                                          std::move(name), length};
  }

  /// Waits until that instant.
  [[nodiscard]] auto sleep_until(std::string name,
                                 std::chrono::system_clock::time_point end) {
    auto wait = sleep(std::move(name), {});
    wait.until = std::chrono::ceil<duration>(end);
    return wait;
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

  /// Waits for the first of several signals, and yields a `first_signal`. The
  /// others stay unread, for a later wait.
  template <std::convertible_to<std::string>... Names>
  [[nodiscard]] auto any(std::string name, const Names&... signal_names) {
    detail::race_operation<first_signal> race{*this, step_kind::any,
                                              std::move(name)};
    race.signal_names = {std::string{signal_names}...};
    return race;
  }

  /// Waits for the first of several signals for at most `timeout`. Yields
  /// `std::optional<first_signal>`.
  template <std::convertible_to<std::string>... Names>
  [[nodiscard]] auto any(std::string name, duration timeout,
                         const Names&... signal_names) {
    detail::race_operation<std::optional<first_signal>> race{
      *this, step_kind::any, std::move(name), timeout};
    race.signal_names = {std::string{signal_names}...};
    return race;
  }

  /// Takes the oldest message of that topic from the workflow's mailbox, or
  /// waits for one, and yields its value; see `send_message`.
  template <class T = void>
  [[nodiscard]] auto receive(std::string name, std::string topic) {
    detail::valued_operation<T> wait{*this, step_kind::message,
                                     std::move(name)};
    wait.text = std::move(topic);
    return wait;
  }

  /// Waits for a message for at most `timeout`. Yields `std::optional<T>`, or
  /// for `void` whether one came. A later message stays in the mailbox.
  template <class T = void>
  [[nodiscard]] auto receive(std::string name, std::string topic,
                             duration timeout) {
    detail::timed_signal<T> wait{*this, step_kind::message, std::move(name),
                                 timeout};
    wait.text = std::move(topic);
    return wait;
  }

  /// Answers an `inbox::request` with a value, or with an `expected`. The reply
  /// commits with the next record, restart or successful end, and is dropped if
  /// the attempt fails first. A request keeps its first reply.
  /// @throws std::exception if the value cannot be stored as JSON.
  template <class Request, class T = std::nullptr_t>
  void reply(const Request& asked, const T& answer = nullptr) {
    static_assert(detail::is_request<Request>,
                  "inbox: reply takes what receive<inbox::request<T>> yields");
    add_reply(asked.key, detail::to_reply(answer));
  }

  /// Runs the workflow again from its top, with `job` as its payload and
  /// without records, so the `co_await` never returns. The id, the unique key
  /// and unread signals and messages stay. Children that still run go on
  /// without a parent. A `job` that cannot be read back is not stored, and
  /// `on_decode_failure` applies.
  template <class Job>
  [[nodiscard]] auto restart(const Job& job) {
    detail::valued_operation<void> next{*this, step_kind::restart, "restart"};
    next.text = detail::to_payload(job);
    return next;
  }

  /// From here on, a cancel that is not forced lets the workflow clean up:
  /// after its children have ended, its current or next wait throws
  /// `workflow_cancelled`, once. When the function then returns, the job ends
  /// as cancelled. A later call changes `points`.
  [[nodiscard]] auto handle_cancel(cancel_at points = cancel_at::waits) {
    detail::valued_operation<void> handled{*this, step_kind::cancel, "cancel"};
    handled.cancel_points = points;
    return handled;
  }

  /// Yields whether a cancel has come since `handle_cancel`, and records that.
  /// After true, no wait throws, and the job ends as cancelled.
  [[nodiscard]] auto is_cancelled(std::string name) {
    detail::valued_operation<bool> asked{*this, step_kind::step,
                                         std::move(name)};
    asked.asks = detail::question::is_cancelled;
    return asked;
  }

  /// Yields a `std::vector<expected<T>>` for the children of the earlier `all`
  /// or `child` of that name, once all have ended. It is empty if none were
  /// added. A clean-up learns from it what it has to undo.
  template <class T = void>
  [[nodiscard]] auto outcomes(std::string name) {
    detail::children_operation<T> asked{
      *this, std::move(name), refuse(errc::declaration, "it adds no children")};
    asked.asks = detail::question::outcomes;
    return asked;
  }

  /// Marks a change of the code. Yields false in a workflow that had passed
  /// this place before the change, and true in all others. Until a restart,
  /// every call with that name yields the same.
  [[nodiscard]] auto changed(const std::string& name) {
    detail::valued_operation<bool> asked{*this, step_kind::step,
                                         "changed: " + name};
    asked.asks = detail::question::changed;
    return asked;
  }

  /// Adds and awaits children that each have these options; see the next two.
  template <class T = void, class Job>
  [[nodiscard]] auto all(std::string name, const job_queue<Job>& queue,
                         const std::vector<Job>& jobs,
                         const job_options& options,
                         std::optional<duration> timeout = {}) {
    std::optional<child_jobs> added;
    const auto collected = queue.enqueue_many(added, jobs, options);
    return detail::children_operation<T>{
      *this, std::move(name),
      collected.transform([&added](const auto&) { return std::move(*added); }),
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

  /// Waits for at most `timeout`. A child that has not ended by then goes on,
  /// and its entry is `errc::timed_out`.
  template <class T = void, class Job, class Rep, class Period>
  [[nodiscard]] auto all(std::string name, const job_queue<Job>& queue,
                         const std::vector<Job>& jobs,
                         std::chrono::duration<Rep, Period> timeout) {
    return all<T>(std::move(name), queue, jobs, job_options{},
                  duration{timeout});
  }

  /// Adds and awaits children in any table that has a `parent` column.
  template <class T = void>
  [[nodiscard]] auto all(std::string name, const subscription& queue,
                         const std::vector<new_row>& rows,
                         std::optional<duration> timeout = {}) {
    return detail::children_operation<T>{
      *this, std::move(name), child_jobs{.queue = queue, .jobs = rows},
      timeout};
  }

  /// Adds and awaits one child. Yields `expected<T>`, as `all` does for each.
  template <class T = void, class Job>
  [[nodiscard]] auto child(std::string name, const job_queue<Job>& queue,
                           const std::type_identity_t<Job>& job,
                           std::optional<duration> timeout = {}) {
    return detail::child_operation<T>{all<T>(std::move(name), queue,
                                             std::vector<Job>(1, job),
                                             job_options{}, timeout)};
  }

  /// Sends a request to a durable actor, once, and waits for its reply. Yields
  /// an `expected` with the reply, the handler's error or `errc::timed_out`. A
  /// time-out does not take the request back. It needs a standard table.
  template <class Actors, class Message>
  [[nodiscard]] auto ask(std::string name, const Actors& actors,
                         std::string_view key, const Message& message,
                         duration timeout) {
    return await_reply<typename Actors::template reply_type<Message>>(
      std::move(name), actors.to_subscription(),
      actors.to_message(key, message), timeout);
  }

  /// Is set when the running step should end: at its time-out, or with
  /// `job().stopping()`.
  [[nodiscard]] std::stop_token stopping() const noexcept;

  /// A key for the outside call that the running step makes: the same in every
  /// attempt, and different for every other step, restart and job.
  /// @throws std::logic_error outside of a step's function, and
  ///         std::runtime_error if the database cannot be reached.
  std::string idempotency_key();

  /// The job's id, attempt and headers, its stop token and its progress.
  const context& job() const noexcept;

private:
  friend class workflow_run;
  friend class detail::operation;

  explicit steps(workflow_run& run) noexcept : run_(run) {}
  void add_reply(const std::string& request_key, expected<std::string> json);

  /// The request commits with the record of the running step.
  /// @returns the name of the signal that carries its reply.
  std::string add_request(const subscription& actors,
                          const job_signal& request);

  template <class Reply>
  workflow<expected<Reply>>
  await_reply(std::string name, expected<subscription> actors,
              expected<job_signal> request, duration timeout) {
    if (!request)
      co_return std::unexpected(request.error());
    const auto send = std::bind_front(&steps::add_request, this,
                                      std::cref(*actors), std::cref(*request));
    const std::function<std::string()> function{send};
    const std::string call = co_await step(name, function);
    const auto result = co_await signal<nlohmann::json>(call, timeout);
    if (result)
      co_return detail::read_result<Reply>(*result);
    co_return refuse(errc::timed_out,
                     "no reply has come in time; the request may still run");
  }

  workflow_run& run_;
};

} // namespace inbox
