#pragma once

#include <functional>
#include <mutex>

#include "inbox/admin/admin.hpp"
#include "inbox/monitor/looks/look_loop.hpp"
#include "inbox/monitor/looks/queue_look.hpp"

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

  /// Up to a hundred rows of a state.
  /// @param state "ready", "in-work", "delayed", "processed" or "dead"
  /// @returns `errc::invalid_setting` for another one.
  expected<page_json> rows(const subscription& queue, std::string_view state);

  /// One row with the described columns and its history. Long ones are cut.
  /// @returns `errc::invalid_setting` when it is gone.
  expected<page_json> row(const subscription& queue, const std::string& id,
                          bool is_dead);

  /// Like `row`, for a job in any state, and with its `job` as lists show it.
  /// @param prefers_dead picks the dead letter if a job has the same id.
  /// @returns `errc::no_such_job` when it is gone.
  expected<page_json> job(const subscription& queue, const std::string& id,
                          bool prefers_dead);

  /// Like `job`, for the durable actor with that key.
  [[nodiscard]] expected<page_json> actor(const subscription& queue,
                                          const std::string& key);

  /// One page of the jobs that match.
  expected<page_json> search(const subscription& queue,
                             const search_options& options);

  using question = std::function<expected<page_json>(admin&)>;
  /// Runs calls that only read, with a short deadline.
  expected<page_json> read(const question& calls);
  /// Like `read`, for statements that are no calls of `admin`.
  [[nodiscard]] expected<page_json>
  query(const std::function<expected<page_json>(connection&)>& statements) {
    return read([&](admin&) { return statements(*link_); });
  }
  /// Runs calls that change something, with a longer deadline.
  expected<page_json> change(const question& calls);

  /// Like `change`, for calls that cancel jobs of that queue.
  expected<page_json> cancel(const subscription& queue, const question& calls);

  /// Puts dead letters back into their queue. @pre `which` has ids.
  expected<page_json> redrive(const subscription& queue,
                              const redrive_options& which);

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
  [[nodiscard]] expected<page_json> read_job(admin& api,
                                             const subscription& queue,
                                             const value& id,
                                             bool prefers_dead);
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
