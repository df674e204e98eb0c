#pragma once

#include <optional>
#include <string_view>

#include "inbox/mysql/server.hpp"

namespace inbox::mysql {

// Values of `server::cluster`.
inline constexpr std::string_view galera = "Galera cluster";
inline constexpr std::string_view group_replication
  = "multi-primary replication group";

/// Reports a queue that relies on row locks or named locks, if the server is a
/// node of a cluster in which they are local. A lease is safe there: it is a
/// write, and of two conflicting writes the cluster commits only one.
std::optional<finding> check_cluster(const server& node,
                                     const subscription& queue);

} // namespace inbox::mysql
