#pragma once

#include <concepts>
#include <cstdlib>
#include <iostream>
#include <optional>
#include <stdexcept>
#include <string>

#include "inbox/test/cell.hpp"
#include "inbox/test/unit.hpp"

namespace inbox::test {

/// The URL in a variable. Without one the test says that it is skipped, and
/// fails where `CI` is set, so that nothing is left out unseen.
inline std::optional<std::string> server_url(const char* variable) {
  if (const auto* url = std::getenv(variable))
    return url;
  std::cout << "SKIPPED: " << variable << " names no server\n";
  if (std::getenv("CI"))
    CAF_FAIL(variable << " is not set");
  return std::nullopt;
}

inline std::optional<std::string> postgres_url() {
  return server_url("INBOX_TEST_POSTGRES_URL");
}

/// Of a MySQL or a MariaDB.
inline std::optional<std::string> mysql_url() {
  return server_url("INBOX_TEST_MYSQL_URL");
}

/// Of a cell whose database is a server.
inline std::optional<std::string> server_of(cell where) {
  return is_postgres(where) ? postgres_url() : mysql_url();
}

/// Whether the tests of a cell can run.
inline bool is_there(cell where) {
#ifndef INBOX_TEST_MARIADB
  if (is_mariadb(where)) {
    std::cout << "SKIPPED: built without the component mysql\n";
    if (std::getenv("CI"))
      CAF_FAIL("the component mysql is not built");
    return false;
  }
#endif
  return is_sqlite(where) || server_of(where);
}

/// Ends a test at the first server that is missing. `server_url` has printed
/// that, or has failed the test.
struct missing_server : std::runtime_error {
  missing_server() : std::runtime_error{"this test needs a database server"} {}
};

/// A fixture that says whether what its tests need is missing.
template <class T>
concept skippable = requires {
  { T::is_skipped() } -> std::same_as<bool>;
};

/// For tests that need the Postgres server and have no other fixture.
struct on_postgres {
  static bool is_skipped() { return !postgres_url(); }
};

} // namespace inbox::test

namespace caf::test {

/// CAF_TEST in the scope of such a fixture: passed over where that is missing.
/// An exception fails the test, and does not end the program with whatever the
/// test has started still running.
template <inbox::test::skippable T>
class test_impl<T> : public test {
public:
  using test::test;

  void run_test_impl() override {
    if (T::is_skipped())
      return;
    try {
      T impl;
      impl.run_test_impl();
    } catch (const std::exception& e) {
      CAF_ERROR(e.what());
    }
  }
};

/// Any other CAF_TEST may end at a missing server.
template <class T>
requires(!inbox::test::skippable<T>) class test_impl<T> : public test {
public:
  using test::test;

  void run_test_impl() override {
    try {
      T impl;
      impl.run_test_impl();
    } catch (const inbox::test::missing_server& missing) {
      CAF_MESSAGE(missing.what());
    }
  }
};

} // namespace caf::test
