#pragma once

#include "workspace.hpp"

namespace inboxctl {

struct signal_arguments {
  std::string queue;
  std::string id;
  bool is_by_key = false;
  inbox::job_signal signal;
  bool waits = false;
  std::optional<inbox::duration> timeout;
};

/// Sends a signal or a message to the job that it names, and prints the result,
/// or the reply if the arguments wait for one.
inbox::expected<exit_code> send_and_print(const workspace& work,
                                          inbox::admin& admin,
                                          signal_arguments given,
                                          const surroundings& with);

} // namespace inboxctl
