#pragma once

#include "inbox/actors/async_handler.hpp"
#include "inbox/actors/workers/call_ends.hpp"
#include "inbox/actors/workers/workers.hpp"

namespace inbox::actors {

/// A handler in another process, which takes a while to start. It never replies
/// from within `start`, so jobs can queue ahead of it.
class process_handler : public async_handler {
public:
  /// Whether a job would reach the process at once.
  [[nodiscard]] virtual bool is_ready() const = 0;
  /// `reply` gets an empty list whenever that changes.
  virtual void report_readiness(async_reply reply) = 0;
};

/// Workers that pass up to `concurrency` jobs at once to a handler that needs
/// no thread for each: an `async_handler`, an actor, or worker nodes.
class async_line : public worker_line {
public:
  async_line(std::shared_ptr<async_handler> handler, std::uint32_t concurrency,
             std::shared_ptr<call_ends> ends);
  ~async_line() override { async_line::close(); }

  /// Lets jobs wait here, so that an answer starts the next job without a round
  /// trip to the supervisor. Call it before `run`.
  /// @param now the supervisor's clock, by which the line measures its pace.
  /// @pre the handler never replies from within `start`.
  void queue_ahead(std::function<instant()> now);

  [[nodiscard]] bool has_process() const { return process_ != nullptr; }

  /// A run lasts from sending the job until its answer is read.
  void record_in(std::shared_ptr<const call_path> path) override;
  std::uint32_t room(std::uint32_t line) const override;
  [[nodiscard]] std::uint32_t idle() const override;
  void run(std::vector<shared_delivery> jobs) override;
  void on_end(delivery_number number) override;
  std::uint32_t pace(duration within) const override;
  bool gathers() const override;
  std::vector<delivery_number> take_back() override;
  std::vector<shared_delivery> running_jobs() const override;
  void stop(delivery_number number, stop_reason why) override;
  void stop_all(stop_reason why) override;
  std::vector<shared_delivery> abandon() override;
  void drain() override;
  void close() override;

protected:
  /// The jobs without an answer. With a time, only those that began by then
  /// and were not asked to stop.
  std::vector<shared_delivery> unanswered(std::optional<instant> by = {}) const;

private:
  struct state;

  std::shared_ptr<async_handler> handler_;
  process_handler* process_; ///< the same handler, or null
  std::shared_ptr<state>
    calls_; ///< shared with replies, which may outlive this
  async_reply reply_;
};

} // namespace inbox::actors
