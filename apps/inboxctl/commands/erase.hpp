#pragma once

#include "command.hpp"
#include "commands/actor_guard.hpp"

namespace inboxctl {

struct erase_arguments {
  std::string queue;
  std::string id;
  bool is_by_key = false;
  bool is_actor = false; ///< Refuses the key of an ordinary job.
  bool dry_run = false;
  actor_flags flags;
};

/// Declares --dry-run and --yes.
void add_erase_options(CLI::App& command, erase_arguments& given);

inbox::expected<exit_code> run_erase(const erase_arguments& given,
                                     const surroundings& with);

} // namespace inboxctl
