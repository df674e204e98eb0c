#pragma once

#include <span>
#include <string>
#include <vector>

#include "inbox/job_queue.hpp"
#include "inbox/steps/coroutine.hpp"
#include "inbox/steps/detail/stored_value.hpp"
#include "inbox/steps/step_options.hpp"
#include "inbox/workflow/child.hpp"
#include "inbox/workflow/step_record.hpp"

namespace inbox::detail {

/// The functions of `steps` whose value the library provides.
enum class question : std::uint8_t { none, is_cancelled, changed, outcomes };

template <class T>
inline constexpr bool is_request = false; // "inbox/steps/request.hpp"

/// A reply as JSON. Throws if it cannot be written, or is too large.
std::string reply_json(const nlohmann::json& reply);

template <class T>
expected<std::string> to_reply(const T& reply) {
  return reply_json(stored_value<T>::write(reply));
}

template <class T>
expected<std::string> to_reply(const expected<T>& reply) {
  if constexpr (std::is_void_v<T>)
    return reply.transform([] { return std::string{"null"}; });
  else
    return reply.and_then([](const T& given) { return to_reply(given); });
}

/// What a workflow awaits. It only describes a step or a wait: `workflow_run`
/// carries it out while the coroutine is suspended, so neither a wait nor a
/// step's exception passes through the workflow's code.
class operation : public workflow_awaitable {
public:
  operation(steps& owner, step_kind what, std::string called,
            std::optional<duration> longest = {})
    : kind{what}, name{std::move(called)}, timeout{longest}, owner_{&owner} {}
  operation(operation&&) noexcept = default;
  virtual ~operation() = default;

  bool await_ready() const noexcept { return false; }
  void await_suspend(std::coroutine_handle<> suspended) noexcept;

  /// Runs a step. @param writes_by null unless `writes_in` names a database.
  virtual nlohmann::json run([[maybe_unused]] lent_client* writes_by) {
    return {};
  }
  /// Takes the value of a step or a signal. Throws if it does not decode.
  virtual void accept(const nlohmann::json&) {}
  /// Takes the result or the failure of the next child. Throws as `accept`
  /// does.
  virtual void accept_child(expected<std::string>) {}
  /// Takes the final failure of a step that has a `policy`.
  virtual void accept_failure(failure) {}

  /// Whether a `receive` yields an `inbox::request`.
  [[nodiscard]] virtual bool takes_requests() const noexcept { return false; }

  step_kind kind;
  std::string name;
  std::optional<duration> timeout;
  std::string_view writes_in; ///< the database of a transactional step
  std::unique_ptr<expected<child_jobs>> children;
  bool reads_results = false; ///< of the children
  std::optional<time_point>
    until; ///< the end of a sleep, in place of `timeout`
  std::optional<step_policy> policy;
  std::optional<failure> returned_error; ///< by the last try of such a step
  std::vector<std::string> signal_names; ///< of a race
  std::string text; ///< the topic of a message, or the payload of a restart
  std::string request_key;
  bool is_cancelled = false;
  question asks = question::none;
  cancel_at cancel_points = cancel_at::waits; ///< of `handle_cancel`

protected:
  void throw_if_cancelled() const {
    if (is_cancelled)
      throw workflow_cancelled{};
  }

private:
  steps* owner_;
};

/// An operation that yields a `T`.
template <class T>
class valued_operation : public operation {
public:
  using operation::operation;
  void accept(const nlohmann::json& stored) override {
    static_assert(
      stored_value<T>::is_possible,
      "inbox: a value of a step, signal or message needs to_json and "
      "from_json, as NLOHMANN_DEFINE_TYPE_INTRUSIVE defines them");
    if constexpr (stored_value<T>::is_possible)
      value_.emplace(stored_value<T>::read(stored));
    if constexpr (is_request<T>)
      value_->key = request_key;
  }
  [[nodiscard]] bool takes_requests() const noexcept override {
    return is_request<T>;
  }
  T await_resume() { return throw_if_cancelled(), std::move(*value_); }

protected:
  std::optional<T> value_;
};

template <>
class valued_operation<void> : public operation {
public:
  using operation::operation;
  void await_resume() const { throw_if_cancelled(); }
};

/// A wait for a signal or a message that may time out.
template <class T>
class timed_signal : public valued_operation<T> {
public:
  using valued_operation<T>::valued_operation;
  std::optional<T> await_resume() {
    this->throw_if_cancelled();
    return std::move(this->value_);
  }
};

template <>
class timed_signal<void> : public operation {
public:
  using operation::operation;
  void accept(const nlohmann::json&) override { has_arrived_ = true; }
  bool await_resume() const { return throw_if_cancelled(), has_arrived_; }

private:
  bool has_arrived_ = false;
};

template <class F>
using step_value = std::remove_cvref_t<typename call_of<F>::answer>;

template <class T>
struct tried {
  using type = expected<T>;
};
template <class T>
struct tried<expected<T>> : tried<T> {};

/// @tparam HasPolicy yields an `expected`, whose error is the final failure.
template <
  class F, bool HasPolicy = false,
  class Yielded = typename std::conditional_t<
    HasPolicy, tried<step_value<F>>, std::type_identity<step_value<F>>>::type>
class step_operation : public valued_operation<Yielded> {
public:
  step_operation(steps& owner, std::string called, F function)
    : valued_operation<Yielded>{owner, step_kind::step, std::move(called)},
      function_{std::move(function)} {
    this->writes_in = taken_from<parameters, transaction>;
  }

  nlohmann::json run(lent_client* writes_by) override {
    if constexpr (!stored_value<Yielded>::is_possible)
      return {};
    else if constexpr (HasPolicy)
      return run_try(writes_by);
    else if constexpr (std::is_void_v<Yielded>)
      return call(writes_by), nlohmann::json{};
    else
      return stored_value<Yielded>::write(call(writes_by));
  }

  void accept_failure([[maybe_unused]] failure why) override {
    if constexpr (HasPolicy)
      this->value_.emplace(std::unexpect, std::move(why));
  }

private:
  using parameters = typename call_of<F>::parameters;
  static_assert(
    std::tuple_size_v<parameters> < 2
      && std::tuple_size_v<parameters> == count_of<parameters, transaction>,
    "inbox: a step takes nothing, or inbox::transaction<Db>&");

  nlohmann::json run_try(lent_client* writes_by) {
    const auto result = [&]() -> Yielded {
      if constexpr (std::is_void_v<step_value<F>>)
        return call(writes_by), Yielded{};
      else
        return call(writes_by);
    }();
    if (!result)
      this->returned_error = result.error();
    return result ? stored_value<Yielded>::write(result) : nlohmann::json{};
  }

  step_value<F> call([[maybe_unused]] lent_client* writes_by) {
    if constexpr (std::tuple_size_v<parameters> == 0) {
      return function_();
    } else {
      std::remove_cvref_t<std::tuple_element_t<0, parameters>> lent{*writes_by};
      return function_(lent);
    }
  }

  F function_;
};

/// Parses stored JSON. Throws if it is invalid or nested too deeply.
nlohmann::json parse_stored(std::string_view text);

/// Reads a reply that has come as mail: an `expected` as `stored_value` writes
/// it, or the "text" of a job's result.
template <class T>
expected<T> read_result(const nlohmann::json& result) {
  try {
    const auto text = result.find("text");
    if (text == result.end())
      return stored_value<expected<T>>::read(result);
    const auto& stored = text->get_ref<const std::string&>();
    if constexpr (std::is_void_v<T>)
      return {};
    else if constexpr (std::is_same_v<T, std::string>)
      return stored;
    else
      return expected<T>{std::in_place, stored_value<T>::read(parse_stored(
                                          stored.empty() ? "null" : stored))};
  } catch (...) {
    return std::unexpected(
      exception_failure(errc::undecodable,
                        "the request has run, but its reply cannot be read: "));
  }
}

template <class T>
class children_operation : public operation {
public:
  children_operation(steps& owner, std::string called,
                     expected<child_jobs> jobs,
                     std::optional<duration> longest = {})
    : operation{owner, step_kind::children, std::move(called), longest} {
    children = std::make_unique<expected<child_jobs>>(std::move(jobs));
    reads_results = !std::is_void_v<T>;
  }

  void accept_child(expected<std::string> child) override {
    if (!child)
      results_.emplace_back(std::unexpect, std::move(child).error());
    else if constexpr (std::is_void_v<T>)
      results_.emplace_back();
    else if constexpr (std::is_same_v<T, std::string>)
      results_.emplace_back(std::move(*child));
    else
      results_.emplace_back(
        std::in_place, parse_stored(child->empty() ? "null" : *child).get<T>());
  }

  std::vector<expected<T>> await_resume() {
    return throw_if_cancelled(), std::move(results_);
  }

private:
  std::vector<expected<T>> results_;
};

template <class T>
class child_operation : public children_operation<T> {
public:
  explicit child_operation(children_operation<T> all)
    : children_operation<T>{std::move(all)} {}
  expected<T> await_resume() {
    return std::move(children_operation<T>::await_resume().at(0));
  }
};

/// @tparam Yielded `first_signal`, or an optional one where it may time out.
template <class Yielded>
class race_operation : public operation {
public:
  using operation::operation;
  void accept(const nlohmann::json& stored) override {
    first_ = first_signal{.name = stored.at(0).get<std::string>(),
                          .value = stored.at(1)};
  }
  Yielded await_resume() { return throw_if_cancelled(), std::move(first_); }

private:
  Yielded first_{};
};

} // namespace inbox::detail

/// Collects jobs without writing them.
template <>
struct inbox::job_target<std::optional<inbox::child_jobs>> {
  static expected<std::vector<row_id>> add(std::optional<child_jobs>& collected,
                                           const subscription& queue,
                                           std::span<const new_row> rows,
                                           const job_options&) {
    collected = child_jobs{.queue = queue, .jobs = {rows.begin(), rows.end()}};
    return std::vector<row_id>{};
  }
};
