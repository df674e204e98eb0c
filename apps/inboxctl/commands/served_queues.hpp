#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "program/find.hpp"
#include "program/spawner.hpp"
#include "workspace.hpp"

namespace inboxctl {

/// Each worker is a thread here and a process beside it, and no system has
/// them without end.
inline constexpr std::uint32_t most_workers = 10'000;

/// A queue and the program that handles its rows.
struct served_queue {
  inbox::subscription queue;
  program handles;
};

/// What the command line says instead of the configuration.
struct serve_overrides {
  std::optional<std::uint32_t> workers;
  std::optional<std::vector<std::string>> exec;
};

/// Finds each queue's program and checks what only `serve` refuses.
/// @returns `errc::invalid_setting` for a queue without a program or with more
///          than `most_workers`, and `errc::handler_failed` for a missing one.
inbox::expected<std::vector<served_queue>>
prepare_queues(const workspace& work, const serve_overrides& instead);

/// Reads the columns of the tables that are served whole, and the types of
/// those that schedules write to.
inbox::expected<void> read_tables(const workspace& work,
                                  std::vector<served_queue>& queues);

/// True when `read_tables` has to ask the database.
bool has_tables_to_read(const workspace& work);

/// Starts programs through `inboxctl-launch` and guards them by
/// `inboxctl-guard`, which lie beside this program.
/// @returns `errc::handler_failed` when they do not.
inbox::expected<std::shared_ptr<spawner>> make_spawner();

/// Refuses as `make_spawner` does, and starts nothing.
inbox::expected<void> check_helpers();

} // namespace inboxctl
