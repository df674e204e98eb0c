#pragma once

// SOCI and Qt SQL behind one type, so that only clients.cpp compiles them.

#include <functional>

#include "inbox/statements/sql_statement.hpp"

namespace inbox::test {

struct client_login {
  std::string dialect;
  std::string database; ///< or the file
  std::string user{};
  std::string password{};
  std::string host{};
  std::string port{};
  std::string socket{};
};

/// An open connection. Its calls throw the database's errors.
struct other_client {
  std::string name;
  placeholder_style placeholders;
  std::function<void(const std::string&)> command;
  std::function<void(const sql_statement&)> run;
};

/// Empty if the build has not found the libraries.
std::vector<other_client> open_other_clients(const client_login& login);

} // namespace inbox::test
