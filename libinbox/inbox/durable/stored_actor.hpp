#pragma once

#include "inbox/commit/durable/actor_agenda.hpp"
#include "inbox/durable/mail_progress.hpp"
#include "inbox/replay/run_loader.hpp"

namespace inbox {

/// What the database has of a typed actor when its turn begins.
struct stored_actor {
  std::string run_id{};
  std::int64_t round = 0; ///< zero before its first commit
  std::string state{};
  header_map headers{};
  mail_progress progress{};
  std::string saved_progress{}; ///< the text that `progress` was read from
  actor_agenda agenda{};
  std::deque<store::stored_message> messages{}; ///< the first unread ones
  bool has_more = false;                        ///< than `messages`
  std::int64_t last_ordinal = 0; ///< of the mailbox, before those were read
  mail_delivery mail{};
  /// A process of 0.3.0 has left the records of a failed message.
  bool has_old_records = false;
  /// It has moved the first of `messages` from the mailbox into those records.
  bool has_received = false;
  /// The messages are not stored; see `direct_turn`.
  bool is_direct = false;

  /// Zero if the code that wrote the state has declared none.
  [[nodiscard]] std::uint32_t version() const;
};

/// Reads whatever `preloaded` lacks.
expected<stored_actor> load_actor(const workflow_environment& environment,
                                  const delivery& job,
                                  std::optional<loaded_run> preloaded);

} // namespace inbox
