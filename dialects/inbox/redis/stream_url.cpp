#include "inbox/redis/stream_url.hpp"

#include "inbox/values/text/numbers.hpp"

namespace inbox::redis {

namespace {

std::unexpected<failure> invalid_option(const std::string& name,
                                        const std::string& allowed) {
  return refuse(errc::invalid_setting,
                "the option " + name + " of a Redis URL must be " + allowed);
}

expected<void> read_count(const url_parts& url, const std::string& name,
                          std::uint64_t& into) {
  if (!url.options.contains(name))
    return {};
  const auto text = url.option(name);
  const auto count = parse_number<std::int64_t>(text).value_or(0);
  if (count <= 0)
    return invalid_option(name, "a positive whole number");
  into = static_cast<std::uint64_t>(count);
  return {};
}

expected<void> read_options(const url_parts& url, stream_url& into) {
  const auto create = url.option("create_streams", "true");
  if (create != "true" && create != "false")
    return invalid_option("create_streams", "true or false");
  into.create_streams = create == "true";
  return url
    .allow_only({"socket", "create_streams", "max_length", "max_message_bytes",
                 "ca_file", "cert_file", "key_file"})
    .and_then([&] { return read_count(url, "max_length", into.max_length); })
    .and_then([&] {
      return read_count(url, "max_message_bytes", into.max_message_bytes);
    });
}

} // namespace

expected<stream_url> read_stream_url(std::string_view url) {
  const auto parts = url_parts::parse(url, "Redis");
  if (!parts)
    return std::unexpected(parts.error());
  auto server = address_of(*parts);
  if (!server)
    return refuse(errc::invalid_setting, server.error().message());
  stream_url result{.server = std::move(*server)};
  return read_options(*parts, result).transform([&] { return result; });
}

} // namespace inbox::redis
