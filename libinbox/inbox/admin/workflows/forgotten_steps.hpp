#pragma once

// The records of a workflow that a repair deletes, and the messages in them.

#include "inbox/store/durable/mail_owner.hpp"
#include "inbox/store/durable/set_aside.hpp"
#include "inbox/workflow/step_record.hpp"

namespace inbox {

/// Whether the record only adds a detail to another one.
bool is_companion(const step_record& record);

/// The step or wait of that name; null without one.
const step_record* find_reached_step(std::span<const step_record> records,
                                     const std::string& name);

/// The last `receive` that has a message; null without one.
const step_record* find_last_message(std::span<const step_record> records);

/// The last `most` messages in the records, in order, without their `job`.
std::vector<mail_item> received_messages(std::span<const step_record> records,
                                         std::size_t most);

/// What a second run from that step must not find.
/// @param first is one of `records`, or null.
std::vector<step_record> records_from(std::span<const step_record> records,
                                      const step_record* first);

expected<void> forget_records(const store::executor& tables,
                              const std::string& run_id,
                              std::span<const step_record> forgotten);

/// Sets the message of one of `records` aside, and forgets the steps after it.
expected<void> set_received_aside(const store::executor& tables,
                                  const store::mail_owner& job,
                                  std::span<const step_record> records,
                                  const step_record& receive,
                                  const std::string& reason);

} // namespace inbox
