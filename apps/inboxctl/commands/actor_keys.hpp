#pragma once

// Finds durable actors by the keys that their programs use.

#include "inbox/admin/admin.hpp"

namespace inboxctl {

/// Whether it is a message with the only topic that durable actors read.
bool has_actor_topic(const inbox::job_signal& mail);

/// Whether a unique key has the form "QUEUE/KEY".
bool is_actor_key(const inbox::subscription& queue,
                  std::string_view unique_key);

/// A unique key without its "QUEUE/".
std::string bare_key(const inbox::subscription& queue, std::string unique_key);

/// The id of the job with that unique key, or else of the typed actor with that
/// key, whose unique key is "QUEUE/KEY".
inbox::expected<inbox::value> find_actor(inbox::admin& admin,
                                         const inbox::subscription& queue,
                                         const std::string& key);

/// The id of the durable actor with exactly that key.
inbox::expected<inbox::value> find_typed_actor(inbox::admin& admin,
                                               const inbox::subscription& queue,
                                               const std::string& key);

/// See `admin::holds_actors`; false after an error.
bool holds_actors(inbox::admin& admin, const inbox::subscription& queue);

/// Also true for an actor that has not run yet, which looks like a workflow
/// with such a key and topic.
bool may_hold_actors(inbox::admin& admin, const inbox::subscription& queue);

/// The unique key that the user means. In a queue of actors, that has the
/// queue's name in front, which the user may leave out.
std::string to_unique_key(inbox::admin& admin, const inbox::subscription& queue,
                          const std::string& key);

/// Suggests --by-key if the error is about an id that is no number.
inbox::failure with_key_hint(inbox::failure why, const std::string& id,
                             bool is_by_key);

/// By the `id_text` of their jobs.
using actors_by_id = std::map<std::string, inbox::actor_summary>;

/// The actors among the jobs; none if the user cannot read their records.
actors_by_id read_actors(inbox::admin& admin, const inbox::subscription& queue,
                         std::span<const inbox::value> ids);

} // namespace inboxctl
