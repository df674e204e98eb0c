#pragma once

// Decides why the ready jobs of a queue wait. It does no I/O.

#include "inbox/admin/process_status.hpp"
#include "inbox/admin/wait_report.hpp"
#include "inbox/values/value.hpp"

namespace inbox {

/// Keys that have the same numbers of jobs. A FIFO group, or a table without
/// keys, counts as one key.
struct key_class {
  std::uint64_t keys = 1;
  std::uint64_t ready = 0;   ///< of each key
  std::uint64_t running = 0; ///< of each key
  bool has_key = true;       ///< Jobs without a key have no limit or order.
  bool is_first_delayed = false;
  bool is_late = true; ///< A job has been ready for a minute.
  value first_job{};   ///< of one of the keys, if they are ordered
};

struct wait_facts {
  queue_backlog backlog{};
  bool is_paused = false;
  bool has_heartbeats = true;    ///< Otherwise an idle service cannot be seen.
  queue_capacity capacity{};     ///< of all processes together
  std::vector<key_class> keys{}; ///< Empty if no limit or order applies.
};

struct wait_decision {
  wait_reason reason = wait_reason::none;
  std::uint64_t runnable = 0; ///< See `wait_report`.
  key_class held_back{}; ///< The keys that have that limit or blocking job.
};

/// A limit or a blocking job is the reason only while a service runs, and has
/// enough workers for the jobs that may start.
wait_decision decide_wait(const wait_facts& facts);

} // namespace inbox
