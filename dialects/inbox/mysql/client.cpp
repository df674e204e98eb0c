#include "inbox/mysql/client.hpp"

#include <algorithm>
#include <cstdlib>
#include <mutex>
#include <random>
#include <typeinfo>

#include <dlfcn.h>
#include <unistd.h>

#include <cppconn/driver.h>
#include <mysql_connection.h>
#include <mysql_driver.h>

#include "inbox/values/text/numbers.hpp"

namespace inbox::mysql {

namespace {

/// The connector makes its only driver at the first call. That call must not
/// come from two threads at once.
::sql::Driver& driver() {
  static auto* const made = ::sql::mysql::get_mysql_driver_instance();
  return *made;
}

/// Registers a thread for as long as this lives.
struct thread_stay {
  thread_stay() { driver().threadInit(); }
  ~thread_stay() { driver().threadEnd(); }
};

/// Searches only the connector's own dependencies, because a program may load
/// both client libraries. The name of the driver's type lies in the connector.
product find_client_vendor() {
  Dl_info place{};
  const auto& loaded = driver();
  void* connector = ::dladdr(typeid(loaded).name(), &place) != 0
                      ? ::dlopen(place.dli_fname, RTLD_LAZY | RTLD_NOLOAD)
                      : nullptr;
  const bool is_mariadb = ::dlsym(connector ? connector : RTLD_DEFAULT,
                                  "mariadb_get_infov")
                          != nullptr;
  if (connector)
    ::dlclose(connector);
  return is_mariadb ? product::mariadb : product::mysql;
}

/// The variable's value, or else the first of the paths that exists.
std::string configured_path(const char* variable,
                            std::initializer_list<const char*> usual) {
  if (const char* path = std::getenv(variable); path && *path != 0)
    return path;
  const auto* found = std::ranges::find_if(
    usual, [](const char* path) { return ::access(path, R_OK) == 0; });
  return found == usual.end() ? "" : *found;
}

} // namespace

const client_library& loaded_client_library() {
  static const client_library library{
    .vendor = find_client_vendor(),
    .ca_file = configured_path("SSL_CERT_FILE",
                               {"/etc/ssl/certs/ca-certificates.crt",
                                "/etc/pki/tls/certs/ca-bundle.crt",
                                "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem"}),
    .ca_folder = configured_path("SSL_CERT_DIR", {"/etc/ssl/certs"})};
  return library;
}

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
  if (second == text.npos)
    return 0;
  return leading_number<std::uint64_t>(text.substr(second)).value_or(0);
}

connection_ptr open_client(const address& where,
                           const session_settings& bounds) {
  enter_thread();
  const client_timeouts timeouts{
    .connect_seconds = whole_seconds(bounds.connect_timeout),
    .read_seconds = static_cast<int>(read_timeout(bounds) / 1s)};
  ::sql::ConnectOptionsMap options;
  for (const auto& [name, value] :
       choose_client_options(where, loaded_client_library(), timeouts)) {
    if (const auto* text = std::get_if<std::string>(&value))
      options[name] = ::sql::SQLString{*text};
    else if (const auto* number = std::get_if<int>(&value))
      options[name] = *number;
    else
      options[name] = std::get<bool>(value);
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
