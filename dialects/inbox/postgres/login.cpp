// How a link finds its server. libpq's polling interface never gives up on a
// silent host, and skips a host's other addresses after it has met a standby.
// In both cases the link starts again with a list of single addresses.
#include "inbox/postgres/link.hpp"

#include <poll.h>

#include "inbox/postgres/errors.hpp"

namespace inbox::postgres {

namespace {

PGconn* start_connecting(const parameter_list& parameters) {
  std::vector<const char*> names;
  std::vector<const char*> values;
  for (const auto& [name, value] : parameters) {
    names.push_back(name.c_str());
    values.push_back(value.c_str());
  }
  names.push_back(nullptr);
  values.push_back(nullptr);
  return PQconnectStartParams(names.data(), values.data(), 1);
}

bool takes_any_server(PGconn* connection) {
  return effective_option(connection, "target_session_attrs") == "any";
}

/// The endpoints that deserve another attempt after this error.
std::vector<endpoint> untried_endpoints(PGconn* failed, const failure& why) {
  const bool is_silent = why.code() == errc::timed_out;
  if (!is_silent && (why.code() != errc::connect || takes_any_server(failed)))
    return {};
  const auto hosts = hosts_of(failed);
  auto endpoints = resolve(hosts);
  const auto is_current = [current = current_endpoint(failed)](const auto& e) {
    return is_same_server(e, current);
  };
  const bool has_changed = is_silent ? std::erase_if(endpoints, is_current) > 0
                                     : endpoints.size() > hosts.size();
  return has_changed ? endpoints : std::vector<endpoint>{};
}

} // namespace

expected<void> link::open(const address& server, duration timeout,
                          parameter_list defaults) {
  for (const auto& secret : server.secrets)
    hide(secret);
  auto parameters = parameters_of(server);
  parameters.insert(parameters.begin(), defaults.begin(), defaults.end());
  return server.login.attempt({}, [&](const std::string& password) {
    parameters.emplace_back("password", password); // ignored if it is empty
    return open(parameters, timeout);
  });
}

expected<void> link::open(const parameter_list& parameters, duration timeout) {
  auto done = reach(parameters, timeout).and_then([&] {
    return prefer_primary(parameters, timeout);
  });
  if (!done)
    return std::unexpected(
      lose(done.error().code() == errc::timed_out
             ? failure{errc::connect, done.error().message()}
             : done.error()));
  PQsetErrorVerbosity(raw(), PQERRORS_DEFAULT);
  PQsetnonblocking(raw(), 1);
  publish_socket(PQsocket(raw()));
  return {};
}

expected<void> link::reach(const parameter_list& parameters, duration timeout) {
  auto done = log_in(parameters, timeout);
  while (!done && conn_) {
    const auto rest = untried_endpoints(raw(), done.error());
    if (rest.empty())
      break;
    done = log_in(with_endpoints(parameters, rest), timeout);
  }
  return done;
}

/// Keeps the standby if no other endpoint accepts writes, so that commands
/// which only read still work there.
expected<void> link::prefer_primary(parameter_list parameters,
                                    duration timeout) {
  if (!takes_any_server(raw()) || chooses_target(parameters)
      || !is_read_only(timeout))
    return usable();
  auto others = resolve(hosts_of(raw()));
  std::erase_if(others, [standby = current_endpoint(raw())](const auto& e) {
    return is_same_server(e, standby);
  });
  if (others.empty())
    return {};
  auto standby = std::move(conn_);
  parameters.emplace_back("target_session_attrs", "read-write");
  if (!reach(with_endpoints(std::move(parameters), others), timeout))
    conn_ = std::move(standby);
  return usable();
}

/// Servers from 14 on report this at login.
bool link::is_read_only(duration timeout) {
  using namespace std::string_view_literals;
  const auto* standby = PQparameterStatus(raw(), "in_hot_standby");
  const auto* read_only = PQparameterStatus(raw(),
                                            "default_transaction_read_only");
  if (standby && read_only)
    return standby == "on"sv || read_only == "on"sv;
  if (resolve(hosts_of(raw())).size() < 2)
    return false;
  const auto shown = ask("SHOW transaction_read_only", within(timeout));
  return shown && PQgetvalue(shown->get(), 0, 0) == "on"sv;
}

expected<void> link::log_in(const parameter_list& parameters,
                            duration timeout) {
  conn_.reset(start_connecting(parameters));
  if (!conn_ || wake_ < 0)
    return refuse(errc::connect, "out of memory or file descriptors");
  if (const char* password = PQpass(raw()))
    hide(password);
  const auto on_notice = [](void* self, const PGresult* notice) noexcept {
    auto& receiver = *static_cast<link*>(self);
    receiver.warnings_.add(notice, receiver.secrets_);
  };
  PQsetNoticeReceiver(raw(), on_notice, this);
  // Only the verbose text of a refused login holds its SQLSTATE.
  PQsetErrorVerbosity(raw(), PQERRORS_VERBOSE);
  const auto seconds = positive_option(raw(), "connect_timeout", 0);
  return await_login(seconds > 0 ? std::chrono::seconds{seconds} : timeout);
}

expected<void> link::await_login(duration timeout) {
  endpoint trying;
  auto until = within(timeout);
  for (auto next = PGRES_POLLING_WRITING; next != PGRES_POLLING_OK;
       next = PQconnectPoll(raw())) {
    if (PQstatus(raw()) == CONNECTION_BAD || next == PGRES_POLLING_FAILED)
      return std::unexpected(
        login_failure(PQerrorMessage(raw()),
                      PQconnectionNeedsPassword(raw()) != 0, secrets_));
    if (auto current = current_endpoint(raw()); current != trying) {
      trying = std::move(current);
      until = within(timeout);
    }
    // libpq tries the addresses of a host in turn, each with another socket.
    const auto how = wait(
      PQsocket(raw()), next == PGRES_POLLING_READING ? POLLIN : POLLOUT, until);
    if (how == woken::late)
      return refuse(errc::timed_out,
                    "the server did not respond in time; check host and port "
                    "in the URL and that the server runs");
    if (how == woken::interrupted)
      return stopped(how);
  }
  return {};
}

} // namespace inbox::postgres
