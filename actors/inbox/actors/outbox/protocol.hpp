#pragma once

// What the outbox actor receives, in the order a message meets it. It never
// blocks: statements run on its pool's connections, and publishers, which are
// user code, on the caller's thread or on a sender thread.

#include "inbox/actors/outbox/delivery_book.hpp"
#include "inbox/actors/outbox/mark_queue.hpp"
#include "inbox/actors/outbox/resend_task.hpp"
#include "inbox/actors/runtime/reply.hpp"
#include "inbox/actors/sessions/session_protocol.hpp"

namespace inbox::actors {

// -- 1. publishing ------------------------------------------------------------

/// The first attempt to send failed, or an earlier process left records: send
/// them in the background.
struct resend_later {
  using local = void;
  std::shared_ptr<resend_task> task;
  duration delay{};
  std::optional<failure> cause{}; ///< of the failed attempt
};

/// From the sender thread: one step of the current task has ended.
struct resend_step_ended {
  using local = void;
  resend_report report;
};

// -- 2. handling --------------------------------------------------------------

/// A job that names a record is about to run. Send this before looking the
/// record up: a mark that the lookup misses is then still known to the actor.
struct check_record {
  using local = void;
  record_key record;
  std::string job;          ///< its queue and id
  std::uint64_t ticket = 0; ///< identifies this delivery
  /// Whether another job has the record: it runs, or its mark is pending.
  reply<bool> is_copy;
};

/// The record was looked up for a job that is no copy.
struct record_checked {
  using local = void;
  record_key record;
  std::uint64_t ticket = 0;
  bool is_waiting = false; ///< the delivery holds the record from now on
};

/// The delivery is over, and has not processed its record.
struct release_record {
  using local = void;
  record_key record;
  std::uint64_t ticket = 0;
};

// -- 3. marking ---------------------------------------------------------------

/// Write these marks soon, together with others.
struct mark_records {
  using local = void;
  mark_batch marks;
};

/// From a connection.
struct marks_written {
  using local = void;
  mark_batch marks;
  expected<void> result;
};

/// Resend nothing more. The reply comes once the pending marks are written.
struct close_outbox {
  using local = void;
  reply<void> done;
};

using outbox_actor = interface<
  caf::result<void>(resend_later), caf::result<void>(resend_step_ended),
  caf::result<void>(check_record), caf::result<void>(record_checked),
  caf::result<void>(release_record), caf::result<void>(mark_records),
  caf::result<void>(marks_written), caf::result<void>(close_outbox),
  caf::result<void>(tick)>;

} // namespace inbox::actors
