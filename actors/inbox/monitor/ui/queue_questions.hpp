#pragma once

#include <functional>
#include <mutex>

#include "inbox/admin/admin.hpp"
#include "inbox/monitor/looks/look_loop.hpp"
#include "inbox/monitor/looks/queue_look.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::actors {

/// Answers what somebody wants to know of a queue's rows, one after the other,
/// on a connection of the pool, and none for longer than a few seconds.
/// Any thread.
class queue_questions {
public:
  /// @param connections outlives this.
  queue_questions(pool over, const look_loop& connections)
    : over_{std::move(over)}, connections_{connections} {}

  duration logins_refused_for() const {
    return (*over_.to)->logins_refused_for();
  }

  using question = std::function<expected<page_json>(admin&)>;
  /// Runs calls that only read, with a short deadline.
  expected<page_json> read(const question& calls);
  using table_question
    = std::function<expected<page_json>(admin&, const store::executor&)>;
  /// Like `read`, also for statements that are no calls of `admin`.
  [[nodiscard]] expected<page_json> query(const subscription& queue,
                                          const table_question& calls) {
    return read([&](admin& api) {
      return calls(api, {*link_, (*over_.to)->speaks(), queue});
    });
  }
  /// Runs calls that change something, with a longer deadline.
  expected<page_json> change(const question& calls);

  /// Like `change`, for calls that cancel jobs of that queue.
  expected<page_json> cancel(const subscription& queue, const question& calls);

  /// Breaks off what is under way, and refuses what comes.
  void stop();

  /// Interrupts a request that is past its deadline. Call it several times a
  /// second; it may block.
  void check_deadline();

private:
  enum class connection_kind : std::uint8_t {
    pooled,
    temporary ///< closed before the response
  };

  expected<page_json> answer(const question& by, duration at_most,
                             connection_kind kind = connection_kind::pooled);
  expected<void> connect();
  expected<void> connect_temporarily();
  expected<void> use(std::shared_ptr<connection> database);

  pool over_;
  const look_loop& connections_;
  std::timed_mutex turn_;            ///< held by the running request
  std::mutex mutex_;                 ///< guards changes of the members below
  std::shared_ptr<connection> link_; ///< of the running request
  std::optional<instant> deadline_; ///< of the running request, until it passes
  bool is_stopped_ = false;
};

} // namespace inbox::actors
