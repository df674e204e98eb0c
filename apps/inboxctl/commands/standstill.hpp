#pragma once

#include "inbox/statements/finding.hpp"

#include "workspace.hpp"

namespace inboxctl {

/// Why a sound queue stands still: it is paused, nobody serves it, its workers
/// do not keep up, or its rows bear the name of a queue that there is not.
/// What may not be read here tells nothing.
inbox::findings find_standstill(const workspace& work,
                                const inbox::subscription& queue);

/// Whether somebody keeps the table locked, also against readers. It takes a
/// few seconds then; each other question would wait for its time-out.
std::optional<inbox::finding> find_table_lock(const workspace& work,
                                              const inbox::subscription& queue,
                                              const surroundings& with);

/// Warns where no queue of the configuration takes rows of a group: whoever
/// misspells one finds them nowhere.
void warn_of_stranger(const workspace& work, const inbox::table& in,
                      const std::string& group, const reporter& tell);

} // namespace inboxctl
