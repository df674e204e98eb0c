#pragma once

// What `inboxctl serve --nodes` and `inboxctl node` share.

#include <optional>
#include <string>

#include <CLI/App.hpp>

#include "inbox/actors/remote_workers.hpp"
#include "inbox/values/error.hpp"

#include "reporter.hpp"

#ifdef INBOXCTL_WITH_NODES
#include "inbox/actors/node_access.hpp"
#endif

namespace inboxctl {

/// How a service and its worker nodes authenticate each other.
struct node_access_options {
  std::optional<std::string> secret_file;
  std::optional<std::string> certificate;
  std::string key;
  std::string authority;
};

/// Declares the options. @param options outlives the parsing.
/// @param parent an option that they need; may be null.
void add_node_access(CLI::App& command, node_access_options& options,
                     CLI::Option* parent = nullptr);

/// Opens the port that worker nodes join, and reports its address.
/// @returns `errc::invalid_setting`, also in a build without worker nodes.
inbox::expected<inbox::remote_workers>
open_node_port(const std::string& address, const node_access_options& options,
               const reporter& tell);

/// Removes the secret from the environment, which programs inherit.
/// @returns the secret, if there was one.
std::optional<std::string> take_node_secret();

#ifdef INBOXCTL_WITH_NODES
/// Reads the secret from its file, or else from the environment.
/// @returns `errc::invalid_setting` if it is unreadable, empty or too long.
inbox::expected<inbox::node_access>
read_node_access(const node_access_options& options);
#endif

} // namespace inboxctl
