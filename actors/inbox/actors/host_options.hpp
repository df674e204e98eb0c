#pragma once

#include "inbox/actors/caf.hpp"
#include "inbox/settings.hpp"

namespace inbox {

/// The library's options in CAF's configuration file and command line:
/// `inbox.url` and `inbox.queue.NAME.workers`, for example. Make it a member of
/// the program's configuration:
///
///   struct config : caf::actor_system_config {
///     inbox::host_options options{*this, custom_options_, {"orders"}};
///   };
class host_options {
public:
  /// Declares the options, and calls `configure`.
  /// @param queues their names. In an option's name, `_` replaces each
  ///        character other than a letter, a digit or `-`.
  host_options(caf::actor_system_config& config,
               caf::config_option_set& options,
               std::vector<std::string> queues = {});

  /// The database, for `any::pool_for`.
  /// @returns an error that names the option, if the URL is missing, a value is
  ///          invalid, or a key or a queue is unknown.
  expected<database_settings> database() const;

  /// The settings of a queue: `defaults`, overridden by its options.
  expected<subscription_settings>
  queue(const std::string& name, subscription_settings defaults = {}) const;

private:
  const caf::actor_system_config* config_;
  std::vector<std::string> queue_keys_;
};

} // namespace inbox
