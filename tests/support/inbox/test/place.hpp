#pragma once

// Where a test's tables lie: a schema of Postgres, a database of MariaDB or
// MySQL, a file of SQLite. Used by one thread.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "inbox/statements/driver.hpp"
#include "inbox/test/cell.hpp"
#include "inbox/test/raw_database.hpp"

namespace inbox::test {

/// How the services over a place reach it.
struct reach {
  std::uint32_t sessions = 8;
  session_settings how_connected{};
  std::optional<bool> listen_notify{};
  bool prepared_statements = true; ///< (Postgres)
  /// Settings of their sessions, "name=value" (Postgres).
  std::vector<std::string> session_options{};
  /// Instead of the place's own URL (the servers).
  std::optional<std::string> other_url{};
};

/// How a database calls what tables of every test are made of.
struct type_names {
  std::string id; ///< a number that the database counts up, the primary key
  std::string octets;
  std::string instant;
};

class place {
public:
  virtual ~place() = default;

  /// Of the schema, the database or the directory.
  virtual const std::string& name() const = 0;
  /// As a process of its own takes it.
  virtual std::string url() const = 0;
  /// The schema of a described table; empty where there is none.
  virtual std::string schema() const { return name(); }
  /// A table's name as SQL takes it from any session.
  virtual std::string table(const std::string& of) const {
    return name() + "." + of;
  }

  /// @param busy how long a statement waits for another writer (SQLite).
  virtual std::unique_ptr<raw_database> client(duration busy) const = 0;
  virtual pool make_pool(const reach& with) const = 0;
  virtual type_names types() const = 0;

  /// The URL over TCP, at this port of this host (the servers).
  /// @param login "user:password"; one that is let in when it is empty.
  virtual std::string over_tcp(std::uint16_t port,
                               const std::string& login) const = 0;
  /// Where the server listens (the servers).
  virtual std::uint16_t port(raw_database& by) const = 0;

  /// Makes it, empty but for the table `settlements` of the audit.
  virtual void create(raw_database& by) = 0;
  /// Writes a line into `settlements` for each row of the table that ends.
  /// @param marks ended rows stay, and have `processed_at`.
  virtual void audit(raw_database& by, const std::string& table, bool leased,
                     bool marks)
    = 0;
  /// Until `let_end` that row of `jobs` is not deleted.
  virtual void keep_from_ending(raw_database& by, std::int64_t id) = 0;
  virtual void let_end(raw_database& by) = 0;
  /// No UPDATE changes that row of `jobs`.
  virtual void keep_from_changing(raw_database& by, std::int64_t id) = 0;
  /// Ends the services' sessions as an operator would (the servers).
  virtual void cut_sessions(raw_database& by) = 0;
  virtual void clear_away() = 0;
};

/// @param server instead of the tests' own (the servers).
std::unique_ptr<place> make_place(cell where, const std::string& unique,
                                  std::string server = {});

std::unique_ptr<place> postgres_place(const std::string& unique,
                                      std::string server);
std::unique_ptr<place> mariadb_place(const std::string& unique,
                                     std::string server);
std::unique_ptr<place> sqlite_place(const std::string& unique);

} // namespace inbox::test
