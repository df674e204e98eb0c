#pragma once

#include "inbox/admin/admin.hpp"

#include "json_text.hpp"

namespace inboxctl {

/// The command that lists such messages: that of actors, or of workflows.
std::string mail_command(const inbox::mail_page& page);

/// A table of messages, with long values cut short.
std::string mail_text(const inbox::mail_page& page);
/// Has each value whole, as JSON text.
json mail_json(const inbox::mail_page& page);

} // namespace inboxctl
