#pragma once

#include "inbox/admin/actors.hpp"

#include "command.hpp"

namespace inboxctl {

struct actor_list_arguments {
  std::string queue;
  inbox::actor_filter filter;
};

/// Prints one page of a queue's durable actors.
inbox::expected<exit_code> list_actors(const actor_list_arguments& given,
                                       const surroundings& with);

} // namespace inboxctl
