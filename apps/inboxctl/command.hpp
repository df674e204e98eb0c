#pragma once

#include <functional>
#include <optional>
#include <string>

#include <CLI/App.hpp>

#include "inbox/values/error.hpp"

#include "exit_code.hpp"
#include "reporter.hpp"

namespace inboxctl {

/// The options every command takes.
struct common_options {
  std::string config = "inboxctl.toml";
  std::optional<std::string> url; ///< Instead of the configuration's.
  bool json = false;              ///< Results as one JSON document.
  /// The command is about existing queues, so an unknown name may be a typo.
  bool expects_known_queues = false;
};

/// What a command works with.
struct surroundings {
  const common_options& options;
  const reporter& tell;
};

/// Carries a parsed command out.
/// @returns how it ended, or the failure to complain about.
using action = std::function<inbox::expected<exit_code>(const surroundings&)>;

// Each declares one command with its options; when it is parsed, `chosen`
// becomes its action.

void add_actor(CLI::App& to, action& chosen);
void add_asyncapi(CLI::App& to, action& chosen);
void add_cancel(CLI::App& to, action& chosen);
void add_check(CLI::App& to, action& chosen);
void add_ddl(CLI::App& to, action& chosen);
void add_doctor(CLI::App& to, action& chosen);
void add_enqueue(CLI::App& to, action& chosen);
void add_ingest(CLI::App& to, action& chosen);
void add_init(CLI::App& to, action& chosen);
void add_list(CLI::App& to, action& chosen);
void add_erase(CLI::App& to, action& chosen);
void add_mail(CLI::App& to, action& chosen);
void add_metrics(CLI::App& to, action& chosen);
void add_migrate(CLI::App& to, action& chosen);
void add_move(CLI::App& to, action& chosen);
/// @param rest what follows --exec on the line; nothing without it.
void add_node(CLI::App& to, action& chosen,
              const std::optional<std::vector<std::string>>& rest);
void add_outbox(CLI::App& to, action& chosen);
void add_pause(CLI::App& to, action& chosen);
void add_prune(CLI::App& to, action& chosen);
void add_redrive(CLI::App& to, action& chosen);
void add_relay(CLI::App& to, action& chosen);
void add_release(CLI::App& to, action& chosen);
void add_result(CLI::App& to, action& chosen);
void add_resume(CLI::App& to, action& chosen);
void add_schedule(CLI::App& to, action& chosen);
/// @param rest what follows --exec on the line; nothing without it.
void add_serve(CLI::App& to, action& chosen,
               const std::optional<std::vector<std::string>>& rest);
void add_show(CLI::App& to, action& chosen);
void add_signal(CLI::App& to, action& chosen);
void add_statements(CLI::App& to, action& chosen);
void add_stats(CLI::App& to, action& chosen);
void add_top(CLI::App& to, action& chosen);
void add_ui(CLI::App& to, action& chosen); ///< where it is built
void add_wake(CLI::App& to, action& chosen);

} // namespace inboxctl
