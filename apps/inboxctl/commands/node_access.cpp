#include "commands/node_access.hpp"

#include <cstdlib>
#include <format>

#include "inbox/settings.hpp"

#ifdef INBOXCTL_WITH_NODES
#include "inbox/actors/node_port.hpp"
#include "inbox/values/password.hpp"
#include "inbox/values/text/plain_text.hpp"
#include "inbox/values/text/url.hpp"

#include "commands/listening.hpp"
#endif

namespace inboxctl {

namespace {

constexpr auto secret_variable = "INBOXCTL_NODE_SECRET";

} // namespace

void add_node_access(CLI::App& command, node_access_options& options,
                     CLI::Option* parent) {
  const auto add_file = [&](const char* name, auto& into, const char* help) {
    auto* option = command.add_option(name, into, help)->type_name("FILE");
    return parent ? option->needs(parent) : option;
  };
  add_file("--secret-file", options.secret_file,
           "Secret that a service and its nodes share (default: "
           "$INBOXCTL_NODE_SECRET)");
  auto* certificate = add_file("--tls-cert", options.certificate,
                               "Certificate of this process, in PEM format");
  auto* key = add_file("--tls-key", options.key, "Its private key");
  auto* authority = add_file("--tls-ca", options.authority,
                             "Authority that signs the peers' certificates");
  certificate->needs(key, authority);
  key->needs(certificate);
  authority->needs(certificate);
}

std::optional<std::string> take_node_secret() {
  auto secret = inbox::process_environment(secret_variable);
  unsetenv(secret_variable);
  return secret;
}

#ifdef INBOXCTL_WITH_NODES

namespace {

inbox::expected<std::string> read_secret(const node_access_options& options) {
  const auto inherited = take_node_secret();
  if (options.secret_file)
    return inbox::read_secret_file(*options.secret_file);
  if (!inherited)
    return std::string{};
  // Trimmed like a file, so that a file's contents give the same secret here.
  const auto secret = inbox::without_outer_space(
    inbox::without_bom(*inherited));
  if (secret.empty())
    return inbox::refuse(
      inbox::errc::invalid_setting,
      std::format("{} is empty; generate a secret with `openssl rand -hex 32`",
                  secret_variable));
  return std::string{secret};
}

/// The library's messages name its settings; users of inboxctl set options.
std::string with_option_names(std::string text) {
  const auto replace = [&text](std::string_view setting, const char* option) {
    if (const auto at = text.find(setting); at != std::string::npos)
      text.replace(at, setting.size(), option);
  };
  replace("access.secret is", "the secret is");
  replace("access.secret", "--secret-file");
  replace("access.tls", "--tls-cert");
  return text;
}

} // namespace

inbox::expected<inbox::node_access>
read_node_access(const node_access_options& options) {
  return read_secret(options).transform([&options](std::string secret) {
    inbox::node_access access{.secret = std::move(secret)};
    if (options.certificate)
      access.tls = inbox::tls_files{.certificate = *options.certificate,
                                    .key = options.key,
                                    .authority = options.authority};
    return access;
  });
}

inbox::expected<inbox::remote_workers>
open_node_port(const std::string& address, const node_access_options& options,
               const reporter& tell) {
  const auto here = read_address("--nodes", address);
  if (!here)
    return std::unexpected{here.error()};
  auto access = read_node_access(options);
  if (!access)
    return std::unexpected{std::move(access.error())};
  const auto port = inbox::node_port::open(
    {.port = here->port,
     .address = here->host,
     .access = std::move(*access),
     .log = [log = tell.sink()](inbox::log_entry entry) {
       entry.text = with_option_names(std::move(entry.text));
       log(entry);
     }});
  if (!port)
    return inbox::refuse(port.error().code(),
                         with_option_names(port.error().message()));
  const inbox::host_port opened{.host = here->host, .port = port->port()};
  tell.say("worker nodes can join at " + opened.to_string());
  return inbox::remote_workers(*port);
}

#else

inbox::expected<inbox::remote_workers>
open_node_port(const std::string&, const node_access_options&,
               const reporter&) {
  return inbox::refuse(
    inbox::errc::invalid_setting,
    "--nodes is not part of this build; rebuild with -DINBOX_NODES=ON");
}

#endif

} // namespace inboxctl
