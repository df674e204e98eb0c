#pragma once

#include <coroutine>
#include <exception>
#include <optional>
#include <utility>

#include "inbox/json.hpp"
#include "inbox/workflow/workflow_handler.hpp"

namespace inbox {

namespace detail {

/// The base of everything that a workflow may await.
struct workflow_awaitable {};

struct promise_base {
  struct return_to_caller : std::suspend_always {
    template <class Promise>
    std::coroutine_handle<>
    await_suspend(std::coroutine_handle<Promise> ended) const noexcept {
      return ended.promise().caller;
    }
  };

  std::suspend_always initial_suspend() const noexcept { return {}; }
  return_to_caller final_suspend() const noexcept { return {}; }
  void unhandled_exception() noexcept { thrown = std::current_exception(); }

  /// Anything else could resume the coroutine after a wait has destroyed it.
  template <class Awaited>
  Awaited await_transform(Awaited&& awaited) const {
    static_assert(std::is_base_of_v<workflow_awaitable, Awaited>,
                  "inbox: a workflow can only co_await a call of inbox::steps, "
                  "or a call of a function that returns inbox::workflow<T>");
    return std::forward<Awaited>(awaited);
  }

  std::coroutine_handle<> caller = std::noop_coroutine();
  std::exception_ptr thrown;
};

template <class T>
struct returning_promise : promise_base {
  void return_value(T value) { returned.emplace(std::move(value)); }
  T take() { return std::move(*returned); }
  std::optional<T> returned;
};

template <>
struct returning_promise<void> : promise_base {
  void return_void() const noexcept {}
  void take() const noexcept {}
};

/// A value that JSON cannot hold must not fail a workflow that has finished.
inline outcome ack_with_json(const nlohmann::json& result) {
  try {
    return ack_with(result.dump());
  } catch (const nlohmann::json::exception& error) {
    return ack_without_result(error.what());
  }
}

template <class Input, class T>
class typed_workflow_call;

} // namespace detail

/// What a workflow function returns; see `steps`. The value of `co_return`
/// becomes the job's result: a `std::string` as it is, any other type as JSON.
/// A `workflow<outcome>` settles its job with that outcome.
///
/// A workflow can `co_await` another such function, which then runs as a part
/// of it and shares its step names.
template <class T = void>
class [[nodiscard]] workflow : public detail::workflow_awaitable {
public:
  /// Used by the compiler.
  struct promise_type : detail::returning_promise<T> {
    /// Called when the function is.
    workflow get_return_object() noexcept {
      return workflow{std::coroutine_handle<promise_type>::from_promise(*this)};
    }
  };

  /// Takes the coroutine over.
  workflow(workflow&& other) noexcept
    : coroutine_{std::exchange(other.coroutine_, nullptr)} {}
  ~workflow() {
    if (coroutine_)
      coroutine_.destroy();
  }

  /// @{
  /// Used by `co_await`.
  bool await_ready() const noexcept { return false; }
  std::coroutine_handle<>
  await_suspend(std::coroutine_handle<> caller) noexcept {
    coroutine_.promise().caller = caller;
    return coroutine_;
  }
  T await_resume() {
    if (const auto& thrown = coroutine_.promise().thrown)
      std::rethrow_exception(thrown);
    return coroutine_.promise().take();
  }
  /// @}

private:
  template <class, class>
  friend class detail::typed_workflow_call;

  explicit workflow(std::coroutine_handle<promise_type> coroutine) noexcept
    : coroutine_{coroutine} {}

  std::coroutine_handle<promise_type> coroutine_;
};

namespace detail {

template <class Input, class T>
class typed_workflow_call final : public workflow_call {
public:
  template <class F>
  typed_workflow_call(F& function, Input input, steps& recorder)
    : input_(std::move(input)),
      running_{function(std::move(input_), recorder)} {}

  std::coroutine_handle<> coroutine() const noexcept override {
    return running_.coroutine_;
  }

  outcome finish() override {
    if constexpr (std::is_void_v<T>)
      return running_.await_resume(), ack();
    else if constexpr (std::is_same_v<T, outcome>)
      return running_.await_resume();
    else if constexpr (std::is_same_v<T, std::string>)
      return ack_with(running_.await_resume());
    else
      return ack_with_json(nlohmann::json(running_.await_resume()));
  }

private:
  Input input_; ///< the coroutine may hold a reference to it
  workflow<T> running_;
};

template <class F>
class workflow_starter {
public:
  explicit workflow_starter(F function)
    : function_{share_function(std::move(function))} {}

  expected<std::unique_ptr<workflow_call>> operator()(const delivery& job,
                                                      steps& recorder) const {
    auto read = input_of<input>::read(job);
    if (!read)
      return std::unexpected(std::move(read).error());
    return std::unique_ptr<workflow_call>{
      new typed_workflow_call<input, result>(*function_, std::move(*read),
                                             recorder)};
  }

private:
  using parameters = typename call_of<F>::parameters;
  using input = std::remove_cvref_t<std::tuple_element_t<0, parameters>>;
  using result
    = decltype(std::declval<typename call_of<F>::answer>().await_resume());
  static_assert(std::is_invocable_v<F&, input, steps&>,
                "inbox: a workflow takes its job, by value or by const "
                "reference, and then inbox::steps&");

  decltype(share_function(std::declval<F>())) function_;
};

} // namespace detail

} // namespace inbox
