#pragma once

#include "inbox/any/by_url.hpp"
#include "inbox/statements/driver.hpp"

namespace inbox::any {

/// The settings for a command that has only a URL. Connects to Postgres, and
/// turns prepared statements off if a transaction pooler is in between.
inline expected<pool_settings> detect_pooler(const std::string& url,
                                             password_source password = {}) {
  pool_settings settings{.password = std::move(password)};
  if (!url.starts_with("postgres"))
    return settings;
  const auto opened
    = pool(url, settings).to.and_then([](const shared_database& server) {
        return server->connect()->open();
      });
  if (opened)
    return settings;
  // The refusal has the same code as any other failure to connect.
  if (opened.error().message().find("transaction pooler") == std::string::npos)
    return std::unexpected(opened.error());
  settings.prepared_statements = false;
  return settings;
}

} // namespace inbox::any
