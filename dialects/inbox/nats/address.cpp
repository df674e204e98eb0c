#include "inbox/nats/address.hpp"

#include <algorithm>
#include <cctype>

#include "inbox/values/text/lists.hpp"
#include "inbox/values/text/url.hpp"

namespace inbox::nats {

namespace {

/// The server closes a connection whose protocol line exceeds 4096 bytes.
constexpr std::size_t longest_subject = 3000;

bool is_host(std::string_view host) {
  return !host.empty() && std::ranges::all_of(host, [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '.' || c == '-' || c == '_' || c == ':';
  });
}

expected<void> read_servers(const url_parts& url, address& into) {
  for (auto each : url.hosts) {
    if (!is_host(each.host))
      return url.invalid(
        "has an invalid host; write nats://user:password@host:4222");
    each.port = each.port.value_or(4222);
    const auto server = each.to_string();
    into.description += (into.servers.empty() ? "nats at " : ",") + server;
    into.servers.push_back("nats://" + server);
  }
  return {};
}

expected<address> address_of(const url_parts& url) {
  if (url.scheme != "nats" && url.scheme != "natss")
    return url.invalid("must begin with nats://, or natss:// for TLS");
  if (!url.path.empty())
    return url.invalid("has a path; a message's name is its subject");
  address result;
  result.user = url.user;
  result.password = url.password;
  result.requires_tls = url.scheme == "natss";
  result.ca_file = url.option("ca_file");
  result.cert_file = url.option("cert_file");
  result.key_file = url.option("key_file");
  result.credentials_file = url.option("credentials_file");
  if (result.cert_file.empty() != result.key_file.empty())
    return url.invalid("needs both cert_file and key_file, or neither");
  if (!result.requires_tls && !(result.ca_file + result.cert_file).empty())
    return url.invalid("has TLS options, so it must begin with natss://");
  return url
    .allow_only({"ca_file", "cert_file", "key_file", "credentials_file"})
    .and_then([&] { return read_servers(url, result); })
    .transform([&] { return result; });
}

} // namespace

expected<address> read_address(std::string_view url) {
  return url_parts::parse(url, "NATS").and_then(address_of);
}

expected<void> check_subject(std::string_view subject, bool allow_wildcards) {
  const auto invalid = [](const std::string& why) {
    return refuse(errc::invalid_setting, "a NATS subject " + why);
  };
  if (subject.size() > longest_subject)
    return invalid("has at most " + std::to_string(longest_subject) + " bytes");
  if (std::ranges::any_of(subject,
                          [](unsigned char c) { return c <= ' ' || c == 127; }))
    return invalid("has no spaces or control characters");
  if (subject.starts_with('$') || subject.starts_with("_INBOX."))
    return invalid("that begins with $ or _INBOX. is reserved");
  for (const auto token : split_at(subject, '.')) {
    if (token.empty())
      return invalid("consists of non-empty tokens between dots");
    if (!allow_wildcards && (token == "*" || token == ">"))
      return invalid("to publish to has no wildcards");
  }
  return {};
}

} // namespace inbox::nats
