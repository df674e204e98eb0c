#pragma once

// Messages of typed actors, as follow-ups for `inbox.signals`. A request there
// takes no lock on the actor that it is for.

#include "inbox/steps/detail/typed_actor.hpp"
#include "inbox/store/actor_messages.hpp"

namespace inbox {

/// Throws if the message is too large.
/// @param address the request's "id", or its "key" and "start".
void add_actor_mail(outcome& added, const subscription& actors,
                    const nlohmann::json& message, nlohmann::json address,
                    new_row job);

/// The follow-up that calls `on_failed` of a message's sender. Throws if the
/// sender's address is not valid, or the notice would be too large.
/// @param actors, unique_key the message's receiver.
/// @param from the id of the job that adds it. Its notices keep their order.
outcome failure_notice(const subscription& actors, std::string_view unique_key,
                       value_view from, const store::actor_message& message,
                       const failure& why, bool was_refused);

} // namespace inbox
