#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "inbox/delivery/handler.hpp"
#include "inbox/values/short_id.hpp"

namespace inbox::actors {

class call_path;

/// Who runs a queue's handler: threads of the service, or actors of the host.
/// The supervisor bounds their calls; the service makes and closes them. Any
/// thread.
class workers {
public:
  virtual ~workers() = default;

  /// Why there are fewer workers than were asked for.
  virtual std::optional<failure> trouble() const { return {}; }

  /// Deliveries whose call runs.
  virtual std::vector<shared_delivery> running_jobs() const = 0;

  /// Whether this one's call runs.
  bool runs(delivery_number d) const {
    const auto jobs = running_jobs();
    return std::ranges::find(jobs, d, &delivery::number) != jobs.end();
  }

  /// The delivery of that row whose call runs; zero when none does.
  /// @param id as `short_id` writes it.
  delivery_number find(std::string_view id) const {
    for (const auto& job : running_jobs())
      if (short_id(job->id()) == id)
        return job->number();
    return 0;
  }

  /// Whether every worker has a call.
  virtual bool is_busy() const = 0;

  /// Whether no call runs, nor will before somebody claims.
  virtual bool is_idle() const { return running_jobs().empty(); }

  /// Workers that take their next row by themselves take none from now on.
  virtual void drain() {}

  // Where a handler can be told, these ask calls to end: one delivery's, all,
  // and those that began at `begun` or before.
  virtual void stop(delivery_number, stop_reason) {}
  virtual void stop_all(stop_reason) {}
  /// @returns the deliveries of the calls that had not been asked before.
  virtual std::vector<shared_delivery>
  stop_older([[maybe_unused]] instant begun, stop_reason) {
    return {};
  }

  /// Leaves every call to itself; none of them counts any more.
  /// @returns the deliveries of those calls.
  virtual std::vector<shared_delivery> abandon() = 0;

  /// Ends the workers and lets the handler go, on the thread that calls; the
  /// supervisor may keep this a little longer. Idempotent.
  virtual void close() {}
};

/// Workers that take deliveries from a line in front of them (lease form), and
/// report the ends of their calls through `call_ends`. Virtual, since a team of
/// threads is this and `thread_team`, which both are `workers`.
class worker_line : public virtual workers {
public:
  /// Lets workers that run elsewhere record their calls in the histograms.
  virtual void record_in(std::shared_ptr<const call_path>) {}

  /// How many deliveries more it takes now.
  /// @param line how many may wait in front of busy workers.
  virtual std::uint32_t room(std::uint32_t line) const = 0;

  /// How many deliveries would start at once.
  virtual std::uint32_t idle() const { return room(0); }

  /// How many calls run at once, where that changes as time goes by; none is
  /// claimed for while it is zero. `call_ends` is nudged at each change.
  virtual std::optional<std::uint32_t> places() const { return {}; }

  /// Runs deliveries, in this order. @pre there is room for them.
  virtual void run(std::vector<shared_delivery> rows) = 0;

  /// The supervisor has heard of the end of a delivery's call.
  virtual void on_end(delivery_number) {}

  /// Deliveries it finishes within so much time, by what calls took of late;
  /// zero when it cannot tell.
  virtual std::uint32_t pace([[maybe_unused]] duration within) const {
    return 0;
  }

  /// True while calls are so quick that ends are gathered and a single worker
  /// may be left to do it all: then `help` is to be called a moment later,
  /// lest a call that takes its time keeps anything back.
  virtual bool gathers() const { return false; }

  /// Wakes an idle worker for what still waits, when nothing began since the
  /// last time.
  virtual void help() {}

  /// Takes back those whose call has not begun.
  virtual std::vector<delivery_number> take_back() { return {}; }

  /// When it wants `on_time`, while it has deliveries.
  virtual instant next_check() const { return instant::max(); }
  /// @returns the deliveries whose calls have begun to hang.
  virtual std::vector<shared_delivery> on_time(instant) { return {}; }

  /// All workers are stuck. Ends the calls that are paused and wait for one.
  virtual void on_stall() {}

  bool is_busy() const override { return room(0) == 0; }
};

} // namespace inbox::actors
