#pragma once

// The table inbox_messages. A transaction that changes a run's messages holds
// the lock on its job's row.
//
// A run that has messages, or waits for one, also has a record of the kind
// `mailbox` in inbox_steps. It counts the messages, and its result is
// the topic that the workflow waits for. A message of that topic makes the job
// due, and clears it; but see `signal_receiver::is_resting`.

#include <map>

#include "inbox/store/durable/replies.hpp"
#include "inbox/store/mail/mail_stamp.hpp"

namespace inbox::store {

/// The key of a message that was read is kept for so many further messages.
inline constexpr std::int64_t message_key_window = 10'000;

struct stored_message {
  std::int64_t ordinal = 0;
  std::string json{};
  std::string key{};                           ///< empty if it has none
  std::optional<stored_reply> earlier_reply{}; ///< of a repeated request
  mail_stamp stamp{};
};

using messages_by_run = std::map<std::string, std::vector<stored_message>>;

/// A message that a workflow has read.
struct read_message {
  std::string run_id{};
  std::string topic{};
  std::int64_t ordinal = 0;
  std::string kept_key{}; ///< to recognise a duplicate; may be empty
  bool is_open_request = false;
};

/// Up to `most` messages of a topic with an ordinal above `after`, in order.
/// Those of more than `max_bytes` come without their JSON.
expected<std::vector<stored_message>>
read_messages(const executor& tables, std::string_view run_id,
              std::string_view topic, std::int64_t after, std::size_t most,
              std::size_t max_bytes);

/// Reads the JSON of a message that came without it.
expected<void> read_body(const executor& tables, std::string_view run_id,
                         std::string_view topic, stored_message& message);

/// The messages in ranges of ordinals, in order and by run id. Those of more
/// than `max_bytes` come without their JSON.
/// @param ranges the run id, topic, first and last ordinal of each.
expected<messages_by_run> read_message_ranges(const executor& tables,
                                              std::span<const value> ranges,
                                              std::size_t max_bytes);

/// The same for the next `most` ordinals of typed actors on Postgres, which
/// finds their positions itself. It fills `found` as `executor::read` does.
expected<void> read_next_messages(const executor& tables,
                                  std::span<const value> run_ids,
                                  std::int64_t most, std::size_t max_bytes,
                                  messages_by_run& found);

/// Returns whether none of them has been set aside since it was read.
expected<bool> are_in_mailbox(const executor& tables, std::string_view run_id,
                              std::span<const read_message> read);

expected<void> remove_messages(const executor& tables,
                               std::span<const read_message> read);

/// Returns a message that was read, and whose request is open.
expected<void> put_back_message(const executor& tables, std::string_view run_id,
                                std::string_view topic,
                                const stored_message& message);

/// Forgets the key of a request that was read earlier, and now has its reply.
expected<void> close_request(const executor& tables, std::string_view run_id,
                             std::string_view request_key);

struct run_count {
  std::int64_t round = 0;        ///< its restarts
  std::int64_t last_ordinal = 0; ///< of its newest message
  std::string awaited_topic{};   ///< empty if no message wakes it
};
/// By run id. A run without such records is left out.
using run_counts = std::map<std::string, run_count, std::less<>>;

expected<run_counts> read_run_counts(const executor& tables,
                                     std::span<const value> run_ids);

/// Stores records as `insert_steps` does, over those that exist. Of a mailbox
/// record it changes only the topic whose next message wakes the job.
expected<void> overwrite_steps(const executor& tables,
                               std::span<const value> values);

/// Each topic that has unread messages, and their number.
expected<std::vector<row>> count_unread(const executor& tables,
                                        std::string_view run_id);

} // namespace inbox::store
