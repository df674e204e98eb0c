#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <stop_token>
#include <string_view>
#include <type_traits>
#include <vector>

#include "inbox/statements/lent_client.hpp"
#include "inbox/values/headers.hpp"
#include "inbox/values/outcome.hpp"
#include "inbox/values/progress.hpp"
#include "inbox/values/row.hpp"

namespace inbox {

class delivery; // "inbox/delivery/delivery.hpp"

/// Why a handler is asked to end early.
enum class stop_reason : std::uint8_t {
  none,
  draining,   ///< The service stops and its drain time-out has passed.
  lease_lost, ///< Another claim may hold the row; the outcome is ignored.
  timed_out,  ///< The handler's own time-out has passed.
  cancelled,  ///< Somebody wants the row ended: it does not come back.
  /// A workflow is cancelled, and cleans up next; see `steps::handle_cancel`.
  cleaning_up,
};

/// Tells one handler call to end. Shared by the call and by who stops it; any
/// thread.
class stop_signal {
public:
  /// Asks the call to end; the first reason counts.
  void request(stop_reason why) noexcept;
  /// `none` while nobody asks.
  stop_reason why() const noexcept { return why_.load(); }
  /// What a handler waits by.
  std::stop_token token() const noexcept { return source_.get_token(); }
  /// Sets whether `request` accepts `cleaning_up`, which it ignores at first.
  void accept_cleanup(bool accepts) const noexcept {
    accepts_cleanup_ = accepts;
  }

private:
  std::stop_source source_;
  std::atomic<stop_reason> why_{stop_reason::none};
  mutable std::atomic<bool> accepts_cleanup_{false};
};

/// What a handler may ask about its delivery. Lent until the handler returns;
/// used by the handler's thread.
class context {
public:
  /// @param client the session in whose transaction the handler writes, if it
  ///        does.
  context(const delivery& d, std::shared_ptr<const stop_signal> signal,
          lent_client* client = nullptr)
    : delivery_(d), signal_{std::move(signal)}, client_{client} {}

  /// Deliveries of this row so far, this one included; 1 where none is counted.
  std::uint64_t attempt() const noexcept;
  /// Valid until the handler returns, as all views are.
  value_view id() const noexcept;
  /// For calls to other services; see `delivery::idempotency_key`.
  [[nodiscard]] std::string idempotency_key() const;
  /// The row's group; NULL where the table has none.
  value_view group() const noexcept;
  /// The row's partition key; NULL where the table has none.
  value_view partition_key() const noexcept;
  /// Read from the row when they are asked for first.
  /// @returns `errc::undecodable`.
  const expected<header_map>& headers() const;
  /// Every described column of the row.
  const row& columns() const noexcept;

  /// Set when the handler should end; `why` tells the reason.
  std::stop_token stopping() const noexcept { return signal_->token(); }
  /// Why the handler is asked to end; `none` while nobody asks.
  stop_reason why() const noexcept { return signal_->why(); }
  /// What `stopping` and `why` answer from, for whoever waits by it.
  const stop_signal& signal() const noexcept { return *signal_; }

  /// Leaves something to be done once the row's end is written, if it ends so;
  /// a row that failed, or is delivered again, ends as `retry`. It runs on a
  /// thread of the service's own, one after the other. A crash may lose it.
  void after(outcome::kind end, std::function<void()> run) const;

  /// Reports how far the job has come, for the table's `progress` column. It
  /// returns at once; of frequent reports only the latest is written.
  void report(job_progress progress) const;

  /// The delivery that this call is for.
  const delivery& job() const noexcept { return delivery_; }

  /// What a `transaction` writes by. Null where the handler takes none.
  lent_client* client() const noexcept { return client_; }

private:
  const delivery& delivery_;
  std::shared_ptr<const stop_signal> signal_;
  lent_client* client_;
  mutable std::optional<expected<header_map>> headers_{};
};

/// What came of one handler call: an outcome, or the failure that policy
/// settles (`errc::undecodable` or `errc::handler_failed`). One that could not
/// begin answers `errc::not_started`, after a pause: its row keeps its attempts
/// and is due at once.
using handled = expected<outcome>;

/// What a handler takes of a service beside its delivery.
struct handler_needs {
  /// The name of the database in whose transaction it writes by
  /// `context::client`; empty when it does not.
  std::string_view writes_in{};
  /// The one that it has a `client` of; empty when it has none.
  std::string_view asks{};
};

/// A kind of message, for documents about a service.
struct message_type {
  std::string_view name;     ///< as `inbox_message` returns it
  std::string_view schema{}; ///< JSON Schema; empty when it has none
};

/// What a handler's types say of its messages, for documents about a service.
/// Each is empty where nobody told.
struct handler_types {
  std::string_view schema{};       ///< JSON Schema of its input
  std::string_view replies{};      ///< the name of the messages it answers
  std::string_view reply_schema{}; ///< theirs
  std::span<const message_type> sends{}; ///< by its `publisher_of`
};

/// A handler of any kind behind one call. It blocks; never throws. Called on
/// the service's own threads, several at once. `adapt` (handler_adapt.hpp)
/// makes one from a function.
class handler {
public:
  handler() = default;
  /// An empty handler, as with `std::function`.
  handler(std::nullptr_t) noexcept {}

  /// @param needs what the service has to lend it.
  template <class F>
  requires(!std::is_same_v<std::remove_cvref_t<F>, handler>)
    && std::is_invocable_r_v<handled, F&, const delivery&, context&> handler(
      F&& call, handler_needs needs = {}, handler_types types = {})
    : call_{std::forward<F>(call)},
  needs_{needs}, types_{types} {}

  /// Calls it on this thread.
  handled operator()(const delivery& d, context& about) const {
    return call_(d, about);
  }
  /// Whether it holds a function.
  explicit operator bool() const noexcept { return call_ != nullptr; }
  friend bool operator==(const handler& h, std::nullptr_t) noexcept {
    return !h;
  }
  /// What the service has to lend it.
  const handler_needs& needs() const noexcept { return needs_; }
  /// What its types say of its messages.
  const handler_types& types() const noexcept { return types_; }

private:
  std::function<handled(const delivery&, context&)> call_;
  handler_needs needs_;
  handler_types types_;
};

/// The same for a handler that takes several deliveries in one call, in claim
/// order, and answers each at its place. `adapt` makes one from a function of
/// `inbox::batch<T>&` (batch.hpp).
struct batch_handler {
  /// What such a handler is.
  using call_type = std::function<std::vector<handled>(
    std::span<const std::shared_ptr<const delivery>>,
    const std::shared_ptr<const stop_signal>&)>;
  /// Called as `operator()` says.
  call_type call;
  /// The database that it has a `client` of; empty when it has none.
  std::string_view asks{};
  /// What its types say of its messages.
  handler_types types{};
  /// Optional. In the lease form, a job for which it returns true gets a batch
  /// of its own. It must be quick and thread-safe, and must not throw.
  std::function<bool(const delivery&)> runs_alone{};

  /// @returns an answer for each row; a row without one has failed.
  std::vector<handled>
  operator()(std::span<const std::shared_ptr<const delivery>> rows,
             const std::shared_ptr<const stop_signal>& signal) const;
};

} // namespace inbox
