#include "inbox/postgres/address.hpp"

#include <memory>

#include <libpq-fe.h>

#include "inbox/postgres/errors.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/values/text/lists.hpp"

namespace inbox::postgres {

namespace {

struct free_options {
  void operator()(PQconninfoOption* o) const noexcept { PQconninfoFree(o); }
};
using options_ptr = std::unique_ptr<PQconninfoOption, free_options>;

options_ptr parse(const std::string& url, std::string& message) {
  char* text = nullptr;
  options_ptr options{PQconninfoParse(url.c_str(), &text)};
  if (text)
    message = text;
  PQfreemem(text);
  return options;
}

std::string option(const PQconninfoOption* options, std::string_view name) {
  for (const auto* o = options; o->keyword; ++o)
    if (o->keyword == name && o->val)
      return o->val;
  return {};
}

bool has_scheme(const std::string& url) {
  return url.starts_with("postgres://") || url.starts_with("postgresql://");
}

/// The URL without user, password and settings. libpq would quote them when it
/// complains.
std::string without_credentials(const std::string& url) {
  const auto begin = url.find("://") + 3;
  // A ? before an @ may belong to a password, so no part is safe to quote.
  if (url.find('@', url.find('?', begin)) != std::string::npos)
    return url.substr(0, begin);
  auto rest = url.substr(begin, url.find('?', begin) - begin);
  if (const auto at = rest.rfind('@'); at != std::string::npos)
    rest.erase(0, at + 1);
  return url.substr(0, begin) + rest;
}

/// Whether an @ stands behind the host. Most likely the password holds an @ or
/// a / that is not encoded, and libpq would repeat the rest of it in its
/// messages, as a host, a port or a database.
bool has_stray_at(std::string_view url) {
  auto rest = url.substr(url.find("://") + 3);
  const auto end = rest.find_first_of("@/");
  if (end != rest.npos && rest[end] == '@')
    rest.remove_prefix(end + 1);
  return rest.substr(0, rest.find('?')).find('@') != rest.npos;
}

bool is_port(std::string_view text) {
  return text.find_first_not_of("0123456789,") == text.npos;
}

std::unexpected<failure> unreadable(const std::string& url) {
  std::string complaint;
  parse(without_credentials(url), complaint);
  return refuse(
    errc::invalid_setting,
    "the Postgres URL cannot be read"
      + (complaint.empty() ? std::string{", its user, password or settings"}
                           : ": " + scrub(complaint, {}))
      + "; with %40 for an @ and %2F for a / in a password, write "
        "postgres://user:password@host:port/database?setting=value");
}

/// "db:5432", "a:5432,b:5433" or "a local socket".
std::string server_location(const PQconninfoOption* options) {
  const auto host = option(options, "host");
  const auto address = option(options, "hostaddr");
  const auto& name = host.empty() ? address : host;
  if (name.empty() || name.front() == '/' || name.front() == '@')
    return "a local socket";
  auto port = option(options, "port");
  if (port.empty())
    port = "5432";
  const auto names = split_at(name, ',');
  const auto ports = split_at(port, ',');
  std::string all;
  // There is one port for all hosts, or one for each.
  for (std::size_t nth = 0; nth < names.size(); ++nth)
    all.append(all.empty() ? "" : ",")
      .append(names[nth])
      .append(":")
      .append(ports[std::min(nth, ports.size() - 1)]);
  return all;
}

/// Removes the parameter `password_file`, which libpq does not know. An invalid
/// one stays, so that libpq refuses the URL.
password_source take_password_file(std::string& url) {
  constexpr std::string_view name = "password_file=";
  // Before the @, libpq reads a ? as a part of the password.
  const auto login_end = url.find_first_of("@/", url.find("://") + 3);
  const bool has_login = login_end != url.npos && url[login_end] == '@';
  auto at = url.find('?', has_login ? login_end : 0);
  while (at != url.npos && url.compare(at + 1, name.size(), name) != 0)
    at = url.find('&', at + 1);
  if (at == url.npos)
    return {};
  const auto begin = at + 1 + name.size();
  const auto end = std::min(url.find('&', begin), url.size());
  const auto path = decode_url_part(url.substr(begin, end - begin));
  if (!path)
    return {};
  url.erase(end == url.size() ? at : at + 1, end - at);
  return password_from_file(*path);
}

} // namespace

expected<address> read_address(std::string url) {
  if (!has_scheme(url))
    return refuse(
      errc::unknown_database,
      "not a Postgres URL; it must start with postgres:// or postgresql://");
  auto password_file = take_password_file(url);
  std::string complaint;
  const auto options = parse(url, complaint);
  if (!options)
    return unreadable(url);
  if (has_stray_at(url) || !is_port(option(options.get(), "port")))
    return refuse(
      errc::invalid_setting,
      "the Postgres URL has a port that is not a number, or an @ after its "
      "host; write %40 for an @ and %2F for a / in a password");
  const auto where = server_location(options.get());
  address a{
    url, "postgres at " + where, where.find(',') != std::string::npos, {}};
  if (const auto password = option(options.get(), "password");
      !password.empty())
    a.secrets.push_back(password);
  a.secrets.push_back(std::move(url));
  a.login.read_from(std::move(password_file));
  return a;
}

std::vector<std::pair<std::string, std::string>>
parameters_of(const address& where) {
  // The URL overrides the parameters before it, and not those after it.
  std::vector<std::pair<std::string, std::string>> all{
    {"fallback_application_name", "inbox"},
    {"keepalives_idle", "30"},
    {"keepalives_interval", "10"},
    {"keepalives_count", "3"},
  };
  if (where.has_several_hosts) // only one of them takes writes (B66)
    all.emplace_back("target_session_attrs", "read-write");
  all.emplace_back("dbname", where.url);
  all.emplace_back("client_encoding", "UTF8");
  return all;
}

} // namespace inbox::postgres
