#pragma once

#include "inbox/admin/admin.hpp"

#include "json_text.hpp"

namespace inboxctl {

/// The id of the job with that unique key, or else of the typed actor with that
/// key, whose unique key is "QUEUE/KEY".
inbox::expected<inbox::value> find_actor(inbox::admin& admin,
                                         const inbox::subscription& queue,
                                         const std::string& key);

/// A table of messages, with long values cut short.
std::string mail_text(const inbox::mail_page& page);
/// Has each value whole, as JSON text.
json mail_json(const inbox::mail_page& page);

} // namespace inboxctl
