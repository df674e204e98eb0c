#pragma once

#include "inbox/values/time.hpp"

#include "command.hpp"

namespace inboxctl {

struct actor_message_arguments {
  std::string queue;
  std::string key;
  std::string name;
  std::string fields = "{}"; ///< as JSON
  std::optional<std::string> request_key;
  bool waits = false; ///< for the reply
  inbox::duration timeout = std::chrono::seconds{30};
};

/// Sends the message that a C++ program would send, and prints the result.
inbox::expected<exit_code> send_to_actor(const actor_message_arguments& given,
                                         const surroundings& with);

} // namespace inboxctl
