#include "inbox/mysql/client_options.hpp"

#include <cppconn/connection.h>

namespace inbox::mysql {

namespace {

std::string host_of(const address& server) {
  if (!server.socket.empty())
    return "unix://" + server.socket;
  const bool is_v6 = server.host.find(':') != std::string::npos;
  return "tcp://" + (is_v6 ? "[" + server.host + "]" : server.host) + ":"
         + std::to_string(server.port);
}

void add_tls(client_options& options, const address& server) {
  if (server.tls)
    options["sslEnforce"] = true;
  if (server.verify)
    options["sslVerify"] = true;
  if (!server.ca.empty())
    options["sslCA"] = server.ca;
  if (!server.cert.empty()) {
    options["sslCert"] = server.cert;
    options["sslKey"] = server.key.empty() ? server.cert : server.key;
  }
}

void add_for_oracle(client_options& options, const address& server,
                    const client_library& library) {
  // Without TLS, the first login after a server's restart needs its public key.
  if (!server.tls)
    options["OPT_GET_SERVER_PUBLIC_KEY"] = true;
  if (!server.tls && server.plain_text)
    options["OPT_SSL_MODE"] = static_cast<int>(::sql::SSL_MODE_DISABLED);
  // The connector applies this last. `sslVerify` alone ignores the host's name.
  if (server.tls)
    options["OPT_SSL_MODE"] = static_cast<int>(
      server.verify ? ::sql::SSL_MODE_VERIFY_IDENTITY
                    : ::sql::SSL_MODE_REQUIRED);
  if (!server.verify)
    return;
  // A server may now ask for the password itself, as it does for an IAM token.
  options["OPT_ENABLE_CLEARTEXT_PLUGIN"] = true;
  if (server.ca.empty() && !library.ca_file.empty())
    options["sslCA"] = library.ca_file;
  if (server.ca.empty() && !library.ca_folder.empty())
    options["sslCAPath"] = library.ca_folder;
}

} // namespace

client_options choose_client_options(const address& server,
                                     const client_library& library,
                                     client_timeouts timeouts) {
  client_options options{
    {"hostName", host_of(server)},
    {"userName", server.user},
    {"password", server.password},
    {"schema", server.database},
    {"OPT_CHARSET_NAME", std::string{"utf8mb4"}},
    {"OPT_CONNECT_TIMEOUT", timeouts.connect_seconds},
    {"OPT_READ_TIMEOUT", timeouts.read_seconds},
    {"OPT_WRITE_TIMEOUT", timeouts.read_seconds},
    // An UPDATE counts the rows that it matched, even if it changed nothing.
    {"CLIENT_FOUND_ROWS", true},
  };
  add_tls(options, server);
  // A silent reconnect would lose locks, the transaction and the settings. It
  // is off by default, and Oracle's library prints a warning if it is named.
  if (library.vendor == product::mariadb)
    options["OPT_RECONNECT"] = false;
  else
    add_for_oracle(options, server, library);
  return options;
}

} // namespace inbox::mysql
