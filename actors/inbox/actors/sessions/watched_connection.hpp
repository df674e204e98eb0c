#pragma once

#include <map>
#include <memory>
#include <mutex>

#include "inbox/actors/sessions/lock_pause.hpp"
#include "inbox/actors/sessions/schema_watch.hpp"
#include "inbox/actors/sessions/session_pool.hpp"
#include "inbox/actors/sessions/trouble_watch.hpp"

namespace inbox::actors {

/// What the connections of a pool know about one queue.
struct queue_watches {
  schema_watch schema;
  trouble_watch trouble;
  lock_pause pause;
};

/// The watches of all queues in a connection pool. Thread-safe.
class schema_watches {
public:
  /// `versions` is a part of `source`.
  schema_watches(shared_database source, const online_changes& versions,
                 log_sink log);

  /// Starts to watch a queue, unless it is watched already.
  void add(connection& database, const shared_statements& queue);

  /// Null for a queue that is not watched. Valid for as long as this is.
  queue_watches* find(const shared_statements& queue) const;

  const dialect& sql() const noexcept { return source_->speaks(); }

private:
  shared_database source_;
  const online_changes& versions_;
  log_sink log_;
  mutable std::mutex mutex_;
  std::map<shared_statements, std::unique_ptr<queue_watches>> watches_;
};

/// A connection that follows schema changes for each queue that any connection
/// of its pool has prepared. It checks the tables before a job moves to the
/// dead-letter table, and before a claim when the queue's watch is due. It also
/// keeps claims away from jobs that are locked or rejected.
class watched_connection final : public connection {
public:
  watched_connection(std::unique_ptr<connection> inner,
                     std::shared_ptr<schema_watches> watches)
    : inner_{std::move(inner)}, watches_{std::move(watches)} {}

  expected<void> prepare(const shared_statements& statements) override;
  trip_result run(const trip& request, time_point now) override;
  std::optional<std::vector<trip_result>>
  run_as_one(std::span<const trip* const> requests, time_point now) override;

  expected<server_facts> open() override { return inner_->open(); }
  expected<execution> execute_probe(std::string_view text,
                                    std::span<const value> values) override {
    return inner_->execute_probe(text, values);
  }
  expected<execution> execute(std::string_view text,
                              std::span<const value> values) override {
    return inner_->execute(text, values);
  }
  expected<void> begin() override { return inner_->begin(); }
  expected<void> begin_pipelined() override {
    return inner_->begin_pipelined();
  }
  expected<void> execute_pipelined(std::string_view text,
                                   std::span<const value> values) override {
    return inner_->execute_pipelined(text, values);
  }
  expected<void> read_pipelined(
    std::string_view text, std::span<const value> values,
    const std::function<void(const execution&)>& on_result) override {
    return inner_->read_pipelined(text, values, on_result);
  }
  expected<void> commit() override { return inner_->commit(); }
  void roll_back() noexcept override { inner_->roll_back(); }
  std::unique_ptr<lent_client> lend() override { return inner_->lend(); }
  std::unique_ptr<handler_client> serve_handlers() override {
    return inner_->serve_handlers();
  }
  expected<table_facts> examine(const subscription& queue,
                                const table_name& which) override {
    return inner_->examine(queue, which);
  }
  expected<time_point> clock() override { return inner_->clock(); }
  bool is_lost() const noexcept override { return inner_->is_lost(); }
  bool has_ended() const noexcept override { return inner_->has_ended(); }
  void interrupt() noexcept override { inner_->interrupt(); }
  bool resumes_claims() const noexcept override {
    return inner_->resumes_claims();
  }
  void limit_lock_waits(std::optional<duration> limit) override {
    inner_->limit_lock_waits(limit);
  }

private:
  void pass_over_conflicts(queue_watches& watch, const trip& request,
                           time_point now, trip_result& result);
  void pass_over_trouble(queue_watches& watch, const trip& request,
                         time_point now, trip_result& result);
  [[nodiscard]] bool must_test_table(const queue_watches& watch,
                                     const trip& request) const;
  void note_locks(queue_watches& watch, const trip& request,
                  const trip_result& result, instant begun);
  [[nodiscard]] bool has_waited_for_writer(instant begun) const;
  expected<void> wait_for_table(queue_watches& watch, const trip& request);
  void claim_again(queue_watches& watch, claim_order order, lock_rule locks,
                   time_point now, trip_result& result,
                   std::optional<duration> lock_wait = {});
  trip_result run_with(queue_watches& watch,
                       const shared_statements& statements, const trip& request,
                       time_point now);
  trip_result run_checked(queue_watches& watch, const trip& claim,
                          time_point now);
  trip_result check_before_claim(queue_watches& watch, trip request,
                                 time_point now);
  trip_result run_watched(queue_watches& watch, const trip& request,
                          time_point now);

  std::unique_ptr<connection> inner_;
  std::shared_ptr<schema_watches> watches_;
};

/// Makes connections that follow schema changes. Empty for a database without
/// tables, such as a broker.
connection_factory watch_schemas(const shared_database& source, log_sink log);

} // namespace inbox::actors
