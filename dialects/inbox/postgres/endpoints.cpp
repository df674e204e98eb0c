#include "inbox/postgres/endpoints.hpp"

#include <algorithm>
#include <cstdlib>
#include <memory>

#include <netdb.h>

#include "inbox/values/text/lists.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox::postgres {

namespace {

/// Returns one value of a list from libpq, and frees the list.
std::string take_option(PQconninfoOption* list, std::string_view name) {
  const std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)> owner{
    list, PQconninfoFree};
  for (const auto* entry = list; entry && entry->keyword; ++entry)
    if (entry->keyword == name && entry->val)
      return entry->val;
  return {};
}

std::string port_or_default(std::string port) {
  return port.empty() ? "5432" : std::move(port);
}

std::vector<std::string> addresses_of(const std::string& name) {
  if (name.empty() || name.front() == '/' || name.front() == '@')
    return {};
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* first = nullptr;
  if (::getaddrinfo(name.c_str(), nullptr, &hints, &first) != 0)
    return {};
  const std::unique_ptr<addrinfo, decltype(&freeaddrinfo)> owner{first,
                                                                 freeaddrinfo};
  std::vector<std::string> addresses;
  char text[NI_MAXHOST];
  for (const auto* entry = first; entry; entry = entry->ai_next)
    if (::getnameinfo(entry->ai_addr, entry->ai_addrlen, text, sizeof text,
                      nullptr, 0, NI_NUMERICHOST)
        == 0)
      addresses.emplace_back(text);
  return addresses;
}

} // namespace

std::string effective_option(PGconn* connection, std::string_view name) {
  return take_option(PQconninfo(connection), name);
}

int positive_option(PGconn* connection, std::string_view name, int fallback) {
  const auto text = effective_option(connection, name);
  const int number = leading_number<int>(text).value_or(0);
  return number > 0 ? number : fallback;
}

std::vector<endpoint> hosts_of(PGconn* connection) {
  const auto items_of = [connection](std::string_view name) {
    const auto text = effective_option(connection, name);
    const auto items = split_at(text, ',');
    return std::vector<std::string>(items.begin(), items.end());
  };
  auto names = items_of("host");
  auto addresses = items_of("hostaddr");
  auto ports = items_of("port");
  const auto count = std::max(names.size(), addresses.size());
  names.resize(count);
  addresses.resize(count);
  ports.resize(count, std::string{ports.front()}); // one port serves all hosts
  std::vector<endpoint> hosts;
  for (std::size_t i = 0; i < count; ++i)
    hosts.push_back({.host = names[i],
                     .address = addresses[i],
                     .port = port_or_default(ports[i])});
  return hosts;
}

std::vector<endpoint> resolve(const std::vector<endpoint>& hosts) {
  std::vector<endpoint> all;
  for (const auto& one : hosts) {
    const auto addresses = addresses_of(one.address.empty() ? one.host
                                                            : one.address);
    if (addresses.empty())
      all.push_back(one);
    for (const auto& address : addresses)
      all.push_back({.host = one.host, .address = address, .port = one.port});
  }
  return all;
}

endpoint current_endpoint(PGconn* connection) {
  const auto text = [](const char* value) { return value ? value : ""; };
  return {.host = text(PQhost(connection)),
          .address = text(PQhostaddr(connection)),
          .port = port_or_default(text(PQport(connection)))};
}

bool is_same_server(const endpoint& a, const endpoint& b) {
  return a.port == b.port && a.address == b.address
         && (!a.address.empty() || a.host == b.host);
}

/// Host names stay beside their addresses, for TLS and the password file.
parameter_list with_endpoints(parameter_list parameters,
                              const std::vector<endpoint>& endpoints) {
  const auto join = [&](std::string endpoint::*part) {
    std::string text;
    for (const auto& one : endpoints)
      text.append(&one == endpoints.data() ? "" : ",").append(one.*part);
    return text;
  };
  parameters.emplace_back("host", join(&endpoint::host));
  parameters.emplace_back("hostaddr", join(&endpoint::address));
  parameters.emplace_back("port", join(&endpoint::port));
  return parameters;
}

bool chooses_target(const parameter_list& parameters) {
  const auto url_chooses = [](const auto& parameter) {
    return parameter.first == "dbname"
           && !take_option(PQconninfoParse(parameter.second.c_str(), nullptr),
                           "target_session_attrs")
                 .empty();
  };
  return std::getenv("PGTARGETSESSIONATTRS")
         || std::ranges::any_of(parameters, url_chooses);
}

} // namespace inbox::postgres
