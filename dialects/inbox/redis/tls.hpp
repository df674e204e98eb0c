#pragma once

#include <memory>

#include <hiredis/hiredis.h>

#include "inbox/redis/address.hpp"

namespace inbox::redis {

/// TLS on a non-blocking connection of hiredis. The first write completes the
/// handshake. It sends no data unless the server's certificate is trusted and
/// names the URL's host.
class tls_channel {
public:
  /// @returns `errc::unknown_database` if this build's hiredis has no TLS.
  static expected<void> check_support();

  /// Reads the certificate files, and begins the handshake.
  /// @param context is connected, and outlives every call of the channel.
  static expected<std::unique_ptr<tls_channel>> start(redisContext& context,
                                                      const address& server);

  virtual ~tls_channel() = default;

  /// Sends as much as the socket takes, and removes that from `rest`.
  /// @returns the events of poll() to wait for; 0 if everything was sent.
  virtual expected<short> write(std::string_view& rest) = 0;

  /// Passes the bytes that have arrived to the context's reader.
  virtual expected<void> read() = 0;
};

} // namespace inbox::redis
