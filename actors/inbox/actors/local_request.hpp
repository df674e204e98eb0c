#pragma once

#include "inbox/actors/caf_error.hpp"

namespace inbox {

namespace actors {

/// A request that is served only within its process. CAF 1.x silently drops a
/// message that it cannot serialize. So this one reaches another node without
/// its content and with `is_remote` set, and the receiver refuses it.
template <class T>
concept local_request = local_message<T> && requires(T request) {
  request.is_remote;
};

/// The reply to such a request from another node.
inline caf::error remote_request_error() {
  return to_error({errc::declaration,
                   "this request works only within one process; for other "
                   "nodes, publish an actor from inbox::spawn_queue"});
}

} // namespace actors

/// Serializes none of the request's content.
template <class Inspector, actors::local_request Request>
auto inspect(Inspector& f, [[maybe_unused]] Request& request) {
  if constexpr (requires { requires Inspector::is_loading; })
    request.is_remote = true;
  return inspect_fields(f, "inbox::local_request");
}

} // namespace inbox

/// Makes CAF use that `inspect`.
template <inbox::actors::local_request T>
struct caf::allowed_unsafe_message_type<T> : std::false_type {};
