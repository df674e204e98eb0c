#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <string>
#include <string_view>

#include "inbox/actors/time_histogram.hpp"
#include "inbox/values/actor_activity.hpp"

namespace inbox {

/// How many messages of one name have had one outcome.
struct message_count {
  std::string name{}; ///< "inbox.unknown" for all that the actors do not take
  /// "handled", "refused", "retried", "set_aside" or "repeated"
  std::string_view outcome{};
  std::uint64_t messages = 0; ///< whose turns have committed
};

/// What the durable actors of a queue have done since its start.
struct message_snapshot {
  std::vector<message_count> counts{}; ///< empty for a queue of jobs
  /// From a message's arrival, or a timer's due time, to the commit.
  time_histogram delays{};
  actor_activity activity{}; ///< at this moment
};

/// What a queue has done since its start, and what it holds: the figures that
/// `queue_figures` describes.
struct queue_snapshot {
  /// The queue's.
  std::string name;
  /// @{
  /// `queue_figures` says what it counts.
  std::uint64_t claimed = 0;
  std::uint64_t acked = 0;
  std::uint64_t retried = 0;
  std::uint64_t snoozed = 0;
  std::uint64_t dropped = 0;
  std::uint64_t dead_lettered = 0;
  std::uint64_t released = 0;
  std::uint64_t lost = 0;
  std::uint64_t failed = 0;
  std::uint64_t undecodable = 0;
  std::uint64_t claims = 0;
  std::uint64_t full_claims = 0;
  std::uint64_t empty_claims = 0;
  std::uint64_t failed_claims = 0;
  std::uint64_t in_work = 0;
  std::uint64_t held = 0;
  std::uint64_t overdue = 0;
  std::uint64_t extension_lateness = 0;
  std::uint64_t paused = 0;
  /// @}
  time_histogram waits{}; ///< from a row's due time to its handler's call
  time_histogram runs{};  ///< of the handlers' calls
  /// Jobs that were discarded because they did not start in time.
  std::uint64_t expired = 0;
  /// Why the queue has no handler actor and claims nothing; otherwise empty.
  std::string handler_problem{};
  /// The keys whose ready jobs this process passes over, because they are at a
  /// concurrency or rate limit. A table without keys counts as one key.
  std::uint64_t limited_keys = 0;
  message_snapshot messages{}; ///< of durable actors
};

/// One figure of a queue, for whoever shows or exports them all.
struct queue_figure {
  /// How the figure moves.
  enum class kind : std::uint8_t {
    total, ///< only grows
    level, ///< goes up and down
  };
  /// Where it stands.
  std::uint64_t queue_snapshot::*value;
  /// As logs and metrics call it.
  std::string_view name;
  /// What it counts.
  std::string_view unit;
  /// What it means, in a few words.
  std::string_view help;
  /// How it moves.
  kind is = kind::total;
};

/// Every figure, in the order of `queue_snapshot`.
inline constexpr std::array queue_figures{
  queue_figure{&queue_snapshot::claimed, "claimed", "rows", "Jobs claimed"},
  queue_figure{&queue_snapshot::acked, "acked", "rows", "Jobs completed"},
  queue_figure{&queue_snapshot::retried, "retried", "rows",
               "Jobs scheduled for a retry"},
  queue_figure{&queue_snapshot::snoozed, "snoozed", "rows",
               "Jobs snoozed without using an attempt"},
  queue_figure{&queue_snapshot::dropped, "dropped", "rows",
               "Jobs finished without success"},
  queue_figure{&queue_snapshot::dead_lettered, "dead_lettered", "rows",
               "Jobs that became dead letters"},
  queue_figure{&queue_snapshot::released, "released", "rows",
               "Jobs released unchanged: never started, or interrupted"},
  queue_figure{&queue_snapshot::lost, "lost", "rows",
               "Jobs settled too late, after another worker had claimed them"},
  queue_figure{&queue_snapshot::failed, "failed", "calls",
               "Handler calls that failed"},
  queue_figure{&queue_snapshot::undecodable, "undecodable", "rows",
               "Jobs that could not be decoded"},
  queue_figure{&queue_snapshot::claims, "claims", "claims", "Claims made"},
  queue_figure{&queue_snapshot::full_claims, "full_claims", "claims",
               "Claims that returned a full batch"},
  queue_figure{&queue_snapshot::empty_claims, "empty_claims", "claims",
               "Claims that found nothing"},
  queue_figure{&queue_snapshot::failed_claims, "failed_claims", "claims",
               "Claims that failed"},
  queue_figure{&queue_snapshot::in_work, "in_work", "rows",
               "Jobs running in handlers", queue_figure::kind::level},
  queue_figure{&queue_snapshot::held, "held", "rows",
               "Jobs claimed and not yet settled", queue_figure::kind::level},
  queue_figure{&queue_snapshot::overdue, "overdue", "calls",
               "Handler calls that exceeded their timeout",
               queue_figure::kind::level},
  queue_figure{&queue_snapshot::extension_lateness, "extension_lateness",
               "microseconds", "Longest delay of a lease extension",
               queue_figure::kind::level},
  queue_figure{&queue_snapshot::paused, "paused", "queues",
               "1 while the queue is paused", queue_figure::kind::level},
  queue_figure{&queue_snapshot::expired, "expired", "rows",
               "Jobs discarded because they did not start in time"},
  queue_figure{&queue_snapshot::limited_keys, "limited_keys", "keys",
               "Keys whose ready jobs wait for a concurrency or rate limit",
               queue_figure::kind::level},
};
static_assert(sizeof(queue_snapshot)
                == 2 * sizeof(std::string)
                     + queue_figures.size() * sizeof(std::uint64_t)
                     + 2 * sizeof(time_histogram) + sizeof(message_snapshot),
              "inbox: a metric of queue_snapshot is missing in queue_figures");

} // namespace inbox

namespace inbox::actors {

/// The figures of a queue that runs: `counters->add<&queue_snapshot::acked>()`.
/// Any thread.
class queue_counters {
public:
  /// One of them.
  using figure = std::uint64_t queue_snapshot::*;

  /// Counts up.
  template <figure Which>
  void add(std::uint64_t count = 1) noexcept {
    cells_[index_of(Which)].fetch_add(count, std::memory_order_relaxed);
  }
  /// Counts down; for levels.
  template <figure Which>
  void subtract(std::uint64_t count) noexcept {
    cells_[index_of(Which)].fetch_sub(count, std::memory_order_relaxed);
  }
  /// Says what a level is now.
  template <figure Which>
  void set(std::uint64_t level) noexcept {
    cells_[index_of(Which)].store(level, std::memory_order_relaxed);
  }
  /// What it is now.
  template <figure Which>
  std::uint64_t get() const noexcept {
    return cells_[index_of(Which)].load(std::memory_order_relaxed);
  }

  /// Whether nobody may claim. Who claims obeys the figure that is shown.
  bool is_paused() const noexcept {
    return get<&queue_snapshot::paused>() != 0;
  }

  /// A claim came back with so many rows of those it asked for.
  void on_claim(std::uint64_t rows, std::uint64_t asked) noexcept {
    add<&queue_snapshot::claims>();
    if (rows > 0 && rows >= asked)
      add<&queue_snapshot::full_claims>();
    if (rows == 0)
      add<&queue_snapshot::empty_claims>();
    else
      add<&queue_snapshot::claimed>(rows);
  }

  /// From a row's due time to its handler's call.
  time_counter waits;
  /// Of the handlers' calls.
  time_counter runs;

  /// Fills in the figures; they are read one after the other.
  void copy_to(queue_snapshot& to) const noexcept {
    to.waits = waits.seen();
    to.runs = runs.seen();
    for (std::size_t i = 0; i < cells_.size(); ++i)
      to.*queue_figures[i].value = cells_[i].load(std::memory_order_relaxed);
  }

private:
  static consteval std::size_t index_of(figure which) {
    std::size_t i = 0;
    while (queue_figures[i].value != which)
      ++i;
    return i;
  }

  std::array<std::atomic<std::uint64_t>, queue_figures.size()> cells_{};
};

} // namespace inbox::actors
