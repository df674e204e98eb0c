#pragma once

#include <functional>
#include <vector>

#include "inbox/statements/pool.hpp"
#include "inbox/table/new_row.hpp"
#include "inbox/table/subscription.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox::actors {

class batch_writer;
struct recorded_message;

/// What a published message becomes: a job, an outbox record or a call. Nothing
/// has been written or sent yet.
struct staged_message {
  /// Where `row` goes. Null if the message goes to a function or a broker.
  std::shared_ptr<const subscription> queue{};
  new_row row{};
  shared_database database{}; ///< of `queue`; an outbox may have its own
  /// Set in place of `queue`. It runs user code, and may block.
  std::function<expected<void>()> send{};
  /// The outbox's writer, if the row is a record.
  std::shared_ptr<const batch_writer> record_writer{};
  /// Set for a record: its id, from the result of its insert.
  std::function<expected<value>(expected<std::vector<row_id>>)> record_id{};
  /// Set for a record that its publisher sends after the commit, because the
  /// outbox has no sink. It takes the record's id, and may block.
  std::function<recorded_message(const value& id)> forward{};
};

/// A message whose record is committed.
struct recorded_message {
  expected<staged_message> next; ///< where it goes now
  /// Takes the result of that write or call, and marks the record or has it
  /// sent again. @returns the result for the publisher.
  std::function<expected<void>(expected<void>)> conclude;
};

/// Finds what a message becomes after the custom layers. It runs no user code
/// and does no I/O. Thread-safe.
using message_stager = std::function<expected<staged_message>(const outgoing&)>;

} // namespace inbox::actors
