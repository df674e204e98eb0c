#pragma once

#include "json_text.hpp"
#include "workspace.hpp"

namespace inboxctl {

/// Which job's result to print, and whether to wait for it.
struct result_request {
  bool waits = false;
  std::optional<inbox::duration> timeout{}; ///< none by default
  bool with_children = false;
};

/// A child's id as `id_json` writes ids: an integer is a JSON number.
json child_id_json(const inbox::child_status& child);

/// Declares --wait and --timeout.
void add_wait_options(CLI::App& to, result_request& request);

/// Prints a job's result to standard output, and why it has none to standard
/// error. @returns success only for a job that is done.
inbox::expected<exit_code>
print_result(const workspace& work, inbox::admin& admin,
             const inbox::subscription& queue, const inbox::value& id,
             const result_request& request, const surroundings& with);

} // namespace inboxctl
