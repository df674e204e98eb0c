#pragma once

// Statements by which an operator sees typed actors. None reads the idle ones
// that it does not return.

#include "inbox/admin/actors.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

struct viewed_actor : actor_summary {
  std::string run_id{};
};

/// Like `holds_actors`, but also true if no actor has run yet.
bool has_any_actor(const executor& tables);

/// Those jobs, in that order, as actors. None has the status `hanging`.
expected<std::vector<viewed_actor>> view_actors(const executor& tables,
                                                std::span<const value> ids);

/// The actors that are due or failing, without their states.
/// @param most of those that have run, and as many new ones.
expected<std::vector<viewed_actor>> view_active_actors(const executor& tables,
                                                       std::size_t most);

/// What an `actor_agenda` has saved; empty if there is none.
expected<std::string> read_agenda(const executor& tables,
                                  std::string_view run_id);

} // namespace inbox::store
