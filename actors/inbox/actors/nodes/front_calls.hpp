#pragma once

// Turns each kind of call into a `front_request` and back, and its result into
// text and back. No I/O.

#include "inbox/actors/nodes/front_wire.hpp"
#include "inbox/actors/offered_queue.hpp"
#include "inbox/actors/queue_messages.hpp"

namespace inbox::actors {

front_request ask_request(job_signal message);
/// @param rows at least one, which differ only in their payloads.
front_request put_request(std::vector<new_row> rows);
expected<front_request> signal_request(job_signal signal);

/// One sender's requests with the same such key keep their order. Empty for a
/// request that has no order.
std::string order_key(const front_request& request);

/// Whether a repeat is safe only under a request key.
bool needs_request_key(const front_request& request);

struct actor_request {
  job_signal message;
  inbox::detail::actor_query query{};
};

expected<actor_request> read_ask(const front_request& request,
                                 const inbox::detail::offered_queue& actors);
expected<std::vector<new_row>> read_put(const front_request& request,
                                        const subscription& queue);
expected<job_signal> read_signal(const front_request& request);

std::string to_text(const std::vector<enqueued_job>& jobs);
expected<std::vector<row_id>> to_job_ids(std::size_t count,
                                         const std::string& text);

} // namespace inbox::actors
