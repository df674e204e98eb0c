#pragma once

#include <coroutine>
#include <functional>
#include <memory>

#include "inbox/delivery/context.hpp"
#include "inbox/delivery/signature.hpp"

namespace inbox {

// "inbox/workflow.hpp"
template <class T>
class workflow;
class steps;

namespace detail {

class actor_type; // of `durable`

/// One call of a workflow function. Owns its input and its coroutine.
class workflow_call {
public:
  virtual ~workflow_call() = default;
  virtual std::coroutine_handle<> coroutine() const noexcept = 0;
  /// Throws what the function threw. @pre the coroutine is done.
  virtual outcome finish() = 0;
};

template <class T>
inline constexpr bool is_workflow = false;
template <class T>
inline constexpr bool is_workflow<workflow<T>> = true;

template <class F>
concept workflow_function
  = has_one_signature<F> && is_workflow<typename call_of<F>::answer>;

template <class F>
class workflow_starter; // "inbox/steps/coroutine.hpp"

} // namespace detail

/// A workflow function of any type. `service::serve` makes one from a function
/// that takes a job and `inbox::steps&`, and returns an `inbox::workflow<T>`.
class workflow_handler {
public:
  /// Keeps the function for as long as any copy of this lives.
  template <detail::workflow_function F>
  workflow_handler(F function)
    : start_{detail::workflow_starter<F>{std::move(function)}} {}

  /// @cond
  explicit workflow_handler(std::shared_ptr<const detail::actor_type> actors)
    : actors_{std::move(actors)} {}
  /// Null unless this serves typed actors.
  [[nodiscard]] const detail::actor_type* actor_type() const noexcept {
    return actors_.get();
  }
  /// @endcond

  /// Decodes the job and calls the function, which does not run yet.
  /// @returns `errc::undecodable`.
  expected<std::unique_ptr<detail::workflow_call>>
  start(const delivery& job, steps& recorder) const {
    if (!start_)
      return refuse(errc::declaration, "only a service can run typed actors");
    return start_(job, recorder);
  }

private:
  std::function<expected<std::unique_ptr<detail::workflow_call>>(
    const delivery&, steps&)>
    start_;
  std::shared_ptr<const detail::actor_type> actors_;
};

} // namespace inbox
