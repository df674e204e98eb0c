#pragma once

#include <memory>

#include <cppconn/connection.h>
#include <cppconn/prepared_statement.h>
#include <cppconn/resultset.h>
#include <cppconn/resultset_metadata.h>
#include <cppconn/statement.h>

#include "inbox/mysql/address.hpp"
#include "inbox/mysql/client_options.hpp"
#include "inbox/statements/driver.hpp"

namespace inbox::mysql {

// The connector returns raw pointers that the caller has to delete, and each
// thread has to be registered with the client library. Only this file and
// `link` know of either.

using connection_ptr = std::unique_ptr<::sql::Connection>;
using statement_ptr = std::unique_ptr<::sql::Statement>;
using prepared_ptr = std::unique_ptr<::sql::PreparedStatement>;
using result_ptr = std::unique_ptr<::sql::ResultSet>;

/// The library that the connector uses in this process. Any thread.
const client_library& loaded_client_library();

/// Registers the calling thread with the client library until the thread ends.
/// Any thread; costs nothing the second time.
void enter_thread();

/// Connects and logs in, from the calling thread. A read ends a second after
/// the statement time-out, so that a server that ends the statement by itself
/// is heard first. Throws what the connector throws.
connection_ptr open_client(const address& where,
                           const session_settings& bounds);

/// A random name for a lock that identifies one connection.
std::string make_identity_lock();

/// Kills the connection that holds `identity_lock`, from a new connection. Does
/// nothing if the address now leads to another server, or to none. A connection
/// id would not do: every server counts from 1, also after a restart.
void kill_session(const address& where, session_settings bounds,
                  const std::string& identity_lock) noexcept;

/// The number of rows to which the last UPDATE gave other values; 0 after any
/// other statement. Throws what the connector throws.
std::uint64_t changed_rows(::sql::Connection& on);

/// How long a read may last.
duration read_timeout(const session_settings& bounds) noexcept;

/// The seconds of a time span, rounded up; one at least.
int whole_seconds(duration span) noexcept;

} // namespace inbox::mysql
