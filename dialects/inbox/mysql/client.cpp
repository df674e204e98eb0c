#include "inbox/mysql/client.hpp"

#include <algorithm>
#include <charconv>
#include <mutex>
#include <random>

#include <cppconn/driver.h>
#include <mysql_connection.h>
#include <mysql_driver.h>

namespace inbox::mysql {

namespace {

/// The connector makes its only driver at the first call. That call must not
/// come from two threads at once.
::sql::Driver& driver() {
  static std::once_flag once;
  static ::sql::Driver* made = nullptr;
  std::call_once(once,
                 [] { made = ::sql::mysql::get_mysql_driver_instance(); });
  return *made;
}

/// Registers a thread for as long as this lives.
struct thread_stay {
  thread_stay() { driver().threadInit(); }
  ~thread_stay() { driver().threadEnd(); }
};

std::string host_of(const address& where) {
  if (!where.socket.empty())
    return "unix://" + where.socket;
  const bool is_v6 = where.host.find(':') != std::string::npos;
  return "tcp://" + (is_v6 ? "[" + where.host + "]" : where.host) + ":"
         + std::to_string(where.port);
}

} // namespace

void enter_thread() {
  thread_local const thread_stay stay;
  (void)stay;
}

int whole_seconds(duration span) noexcept {
  const auto seconds = std::chrono::ceil<std::chrono::seconds>(span).count();
  return static_cast<int>(std::clamp<std::int64_t>(seconds, 1, 31'536'000));
}

duration read_timeout(const session_settings& bounds) noexcept {
  return std::chrono::seconds{whole_seconds(bounds.statement_timeout) + 1};
}

std::uint64_t changed_rows(::sql::Connection& on) {
  // "Rows matched: 2  Changed: 1  Warnings: 0", in the server's language.
  constexpr auto digits = "0123456789";
  const auto told
    = static_cast<::sql::mysql::MySQL_Connection&>(on).getLastStatementInfo();
  const std::string_view text{told.c_str(), told.length()};
  const auto behind_first = text.find_first_not_of(digits,
                                                   text.find_first_of(digits));
  const auto second = text.find_first_of(digits, behind_first);
  std::uint64_t rows = 0;
  if (second != text.npos)
    std::from_chars(text.data() + second, text.data() + text.size(), rows);
  return rows;
}

connection_ptr open_client(const address& where,
                           const session_settings& bounds) {
  enter_thread();
  const auto read = static_cast<int>(read_timeout(bounds) / 1s);
  const auto text = [](const std::string& s) { return ::sql::SQLString{s}; };
  ::sql::ConnectOptionsMap options;
  options["hostName"] = text(host_of(where));
  options["userName"] = text(where.user);
  options["password"] = text(where.password);
  options["schema"] = text(where.database);
  options["OPT_CHARSET_NAME"] = text("utf8mb4");
  options["OPT_CONNECT_TIMEOUT"] = whole_seconds(bounds.connect_timeout);
  options["OPT_READ_TIMEOUT"] = read;
  options["OPT_WRITE_TIMEOUT"] = read;
  // A second session without notice would lack the locks, the transaction and
  // the settings.
  options["OPT_RECONNECT"] = false;
  // Counts the rows that an UPDATE met, also when it gave them the values that
  // they had.
  options["CLIENT_FOUND_ROWS"] = true;
  if (where.tls)
    options["sslEnforce"] = true;
  if (where.verify)
    options["sslVerify"] = true;
  if (!where.ca.empty())
    options["sslCA"] = text(where.ca);
  if (!where.cert.empty()) {
    options["sslCert"] = text(where.cert);
    options["sslKey"] = text(where.key.empty() ? where.cert : where.key);
  }
  return connection_ptr{driver().connect(options)};
}

std::string make_identity_lock() {
  std::random_device random;
  std::string name = "inbox.connection";
  for (int part = 0; part < 4; ++part)
    name += "." + std::to_string(random());
  return name;
}

void kill_session(const address& where, session_settings bounds,
                  const std::string& identity_lock) noexcept {
  bounds.statement_timeout = bounds.connect_timeout;
  try {
    auto current = where;
    current.password = where.login.password_or(where.password);
    const auto other = open_client(current, bounds);
    const statement_ptr text{other->createStatement()};
    text->execute("KILL CONNECTION IS_USED_LOCK('" + identity_lock + "')");
  } catch (const std::exception&) {
    // The session has ended already, or the server cannot be reached. In that
    // case the call ends by its read time-out.
  }
}

} // namespace inbox::mysql
