#pragma once

#include <optional>
#include <string>

#include "inbox/values/password.hpp"

namespace inbox {

/// Files in PEM form. Who joins has to show a certificate of the authority, and
/// so has the service.
struct tls_files {
  std::string certificate; ///< of this side
  std::string key;         ///< the certificate's private key
  std::string authority;   ///< whose certificates are trusted
};

/// What a service and its worker nodes know each other by. Without any of it
/// they meet on the host alone.
struct node_access {
  /// Proves who may join. It does not hide what is said: for a network that is
  /// not yours, use TLS. It should be random, and 16 characters or longer.
  /// `read_secret_file` reads it as `inboxctl` and `node_options` do.
  std::string secret{};
  /// Proves who joins, and hides what is said.
  std::optional<tls_files> tls{};

  /// Whether nobody has to prove anything.
  bool empty() const noexcept { return secret.empty() && !tls; }
};

} // namespace inbox
