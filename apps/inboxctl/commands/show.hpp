#pragma once

#include "command.hpp"

namespace inboxctl {

struct row_shown {
  std::string queue;
  std::string id;
  bool is_by_key = false;
  bool is_actor = false; ///< `id` is exactly a durable actor's key.
};

/// Prints a job, a workflow or a durable actor.
inbox::expected<exit_code> show_row(const row_shown& which,
                                    const surroundings& with);

} // namespace inboxctl
