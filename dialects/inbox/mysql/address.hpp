#pragma once

#include <string>
#include <string_view>

#include "inbox/mysql/product.hpp"
#include "inbox/sql/login.hpp"
#include "inbox/values/error.hpp"

namespace inbox::mysql {

/// Where a server is, and who logs in. No message shows the password.
struct address {
  product expected_product = product::mysql; ///< as the URL's scheme says
  std::string user;
  std::string password;
  std::string host; ///< empty with a socket
  std::uint16_t port = 3306;
  std::string socket; ///< a path; empty for TCP
  std::string database;
  bool tls = false;        ///< Refuse a session that is not encrypted.
  std::string ca;          ///< A PEM file by which the server is checked.
  std::string description; ///< "mysql at db:3306" (C-117)
  /// Check the server's certificate and host name, against `ca` or else the
  /// system's certificate authorities.
  bool verify = false;
  bool plain_text = false; ///< The URL says `tls=false`.
  std::string cert;        ///< The client certificate, a PEM file.
  std::string key;         ///< Its private key; empty if `cert` contains it.
  /// All processes connect to the same node of a cluster.
  bool single_writer = false;
  sql::login login{}; ///< May supply a password in place of `password`.
};

/// Reads `mysql://user:password@host:port/database?setting=value`; the scheme
/// may be mariadb, too. The settings are `socket` and `password_file`, paths;
/// `tls`, which is true, false or verify; `ca`, `cert` and `key`, PEM files;
/// and `single_writer`, true or false.
/// @returns `errc::unknown_database` for another scheme or without a database's
///          name, and `errc::invalid_setting` for what cannot be read. The
///          message shows nothing that may be a password.
expected<address> read_address(std::string_view url);

} // namespace inbox::mysql
