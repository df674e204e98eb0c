#pragma once

#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <variant>
#include <vector>

#include "inbox/actors/async_handler.hpp"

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
  bool long_running = false;
  inbox::http_endpoint endpoint{}; ///< in place of the program, if it has a URL
};

/// What the command line says instead of the configuration.
struct serve_overrides {
  std::optional<std::uint32_t> workers;
  std::optional<std::vector<std::string>> exec;
  bool long_running = false;
  std::uint64_t max_output_size = default_max_output_size;
  bool runs_on_nodes = false; ///< so that no program is needed here
};

/// Declares --exec, --long-running and --max-output-size.
/// @param overrides outlives the parsing.
void add_program_options(CLI::App& command, serve_overrides& overrides);

/// What the handlers of all queues share.
struct handler_environment {
  std::shared_ptr<spawner> spawns;
  inbox::log_sink log;
  std::stop_token stopping; ///< requested when this process is told to stop
};

using shared_async_handler = std::shared_ptr<inbox::async_handler>;
using queue_handler
  = std::variant<inbox::handler, inbox::batch_handler, shared_async_handler>;

/// Makes the handler that a queue's settings ask for, in `serve` and `node`.
inbox::expected<queue_handler>
make_handler(const served_queue& served,
             const handler_environment& environment);

/// Whether the configuration leaves the queue's jobs to another program.
bool has_no_handler(const inbox::queue_settings& queue);

/// Removes those queues, and reports each. If that would leave the process
/// without work, they stay, so that `prepare_queues` refuses them.
void skip_queues_without_handler(std::vector<inbox::queue_settings>& queues,
                                 bool has_schedules, const reporter& output);

/// Finds each queue's program and checks what only `serve` refuses.
/// @returns `errc::invalid_setting` for a queue without a program or with more
///          than `most_workers`, and `errc::handler_failed` for a missing one.
inbox::expected<std::vector<served_queue>>
prepare_queues(const workspace& work, const serve_overrides& instead);

/// Prepares queues without a database, for a worker node.
/// @param folder where relative programs start from.
inbox::expected<std::vector<served_queue>>
prepare_queues(const std::vector<inbox::queue_settings>& queues,
               const std::filesystem::path& folder,
               const serve_overrides& instead);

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
