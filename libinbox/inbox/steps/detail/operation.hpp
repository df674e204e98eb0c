#pragma once

#include <span>
#include <string>
#include <vector>

#include "inbox/job_queue.hpp"
#include "inbox/steps/coroutine.hpp"
#include "inbox/workflow/child.hpp"
#include "inbox/workflow/step_record.hpp"

namespace inbox::detail {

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

  step_kind kind;
  std::string name;
  std::optional<duration> timeout;
  std::string_view writes_in; ///< the database of a transactional step
  std::unique_ptr<expected<child_jobs>> children;
  bool reads_results = false; ///< of the children

private:
  steps* owner_;
};

/// An operation that yields a `T`.
template <class T>
class valued_operation : public operation {
public:
  using operation::operation;
  void accept(const nlohmann::json& stored) override {
    value_.emplace(stored.get<T>());
  }
  T await_resume() { return std::move(*value_); }

protected:
  std::optional<T> value_;
};

template <>
class valued_operation<void> : public operation {
public:
  using operation::operation;
  void await_resume() const noexcept {}
};

/// A wait for a signal that may time out.
template <class T>
class timed_signal : public valued_operation<T> {
public:
  using valued_operation<T>::valued_operation;
  std::optional<T> await_resume() { return std::move(this->value_); }
};

template <>
class timed_signal<void> : public operation {
public:
  using operation::operation;
  void accept(const nlohmann::json&) override { has_arrived_ = true; }
  bool await_resume() const noexcept { return has_arrived_; }

private:
  bool has_arrived_ = false;
};

template <class F>
using step_value = std::remove_cvref_t<typename call_of<F>::answer>;

template <class F>
class step_operation : public valued_operation<step_value<F>> {
public:
  step_operation(steps& owner, std::string called, F function)
    : valued_operation<step_value<F>>{owner, step_kind::step,
                                      std::move(called)},
      function_{std::move(function)} {
    this->writes_in = taken_from<parameters, transaction>;
  }

  nlohmann::json run(lent_client* writes_by) override {
    if constexpr (std::is_void_v<step_value<F>>)
      return call(writes_by), nlohmann::json{};
    else
      return nlohmann::json(call(writes_by));
  }

private:
  using parameters = typename call_of<F>::parameters;
  static_assert(
    std::tuple_size_v<parameters> < 2
      && std::tuple_size_v<parameters> == count_of<parameters, transaction>,
    "inbox: a step takes nothing, or inbox::transaction<Db>&");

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

template <class T>
class children_operation : public operation {
public:
  children_operation(steps& owner, std::string called,
                     expected<child_jobs> jobs)
    : operation{owner, step_kind::children, std::move(called)} {
    children = std::make_unique<expected<child_jobs>>(std::move(jobs));
    reads_results = !std::is_void_v<T>;
  }

  void accept_child(expected<std::string> child) override {
    if (!child)
      results_.emplace_back(tl::unexpect, std::move(child).error());
    else if constexpr (std::is_void_v<T>)
      results_.emplace_back();
    else if constexpr (std::is_same_v<T, std::string>)
      results_.emplace_back(std::move(*child));
    else
      results_.emplace_back(
        tl::in_place, parse_stored(child->empty() ? "null" : *child).get<T>());
  }

  std::vector<expected<T>> await_resume() { return std::move(results_); }

private:
  std::vector<expected<T>> results_;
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
