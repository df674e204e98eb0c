#pragma once

#include "inbox/commit/message_routes.hpp"

namespace inbox {

bool carries_follow_ups(const handled& answer);

/// Passes the messages among the follow-ups through these layers, which are
/// user code. @pre `carries_follow_ups(answer)`
void pass_publish_layers(handled& answer,
                         const std::vector<publish_layer>& layers);

/// Passes them, if there are any, through the layers of the queue's service.
void pass_publish_layers(handled& answer, const subscription& queue);

} // namespace inbox
