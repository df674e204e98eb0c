#include "inbox/http/endpoint.hpp"

#include <algorithm>
#include <sstream>

#include <curl/curl.h>

#include "inbox/http/request_headers.hpp"
#include "inbox/http/signature.hpp"
#include "inbox/values/text/url.hpp"

namespace inbox::http {

namespace {

std::string url_part(CURLU* url, CURLUPart part) {
  char* text = nullptr;
  if (curl_url_get(url, part, &text, CURLU_DEFAULT_PORT) != CURLUE_OK)
    return {};
  const std::unique_ptr<char, decltype(&curl_free)> owner{text, curl_free};
  return text;
}

expected<std::string> origin_of(const std::string& url) {
  const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parts{
    curl_url(), curl_url_cleanup};
  const auto code = curl_url_set(parts.get(), CURLUPART_URL, url.c_str(), 0);
  if (url.find("://") == std::string::npos)
    return refuse(errc::invalid_setting,
                  "the HTTP URL must begin with http:// or https://, as in "
                  "http://localhost:8080/jobs");
  if (code != CURLUE_OK)
    return refuse(
      errc::invalid_setting,
      std::string{"the HTTP URL is invalid: "} + curl_url_strerror(code));
  const auto scheme = url_part(parts.get(), CURLUPART_SCHEME);
  if ((scheme != "http" && scheme != "https")
      || url.find('\0') != std::string::npos)
    return refuse(errc::invalid_setting,
                  "the HTTP URL must begin with http:// or https://");
  return scheme + "://" + url_part(parts.get(), CURLUPART_HOST) + ":"
         + url_part(parts.get(), CURLUPART_PORT);
}

/// Our options are in the fragment, because the query belongs to the server.
expected<void> read_fragment(std::string_view fragment, endpoint& into) {
  const auto options = url_parts::parse("http:?" + std::string{fragment},
                                        "HTTP");
  if (!options)
    return std::unexpected{options.error()};
  into.token = options->option("token");
  into.ca_file = options->option("ca_file");
  into.cert_file = options->option("cert_file");
  into.key_file = options->option("key_file");
  std::istringstream secrets{options->option("secret")};
  for (std::string secret; std::getline(secrets, secret, ',');)
    into.settings.secrets.push_back(secret);
  return options->allow_only(
    {"secret", "token", "ca_file", "cert_file", "key_file"});
}

expected<void> check_options(const endpoint& target) {
  if (!is_header_value(target.token))
    return refuse(errc::invalid_setting,
                  "the HTTP URL's token is not a valid header value");
  if (!target.origin.starts_with("https:")
      && !(target.ca_file + target.cert_file + target.key_file).empty())
    return refuse(errc::invalid_setting,
                  "ca_file, cert_file and key_file need an https:// URL");
  if (target.settings.timeout <= 0s || target.settings.max_parallel == 0)
    return refuse(errc::invalid_setting,
                  "an HTTP client's timeout and max_parallel must be positive");
  return {};
}

expected<void> decode_secrets(endpoint& target) {
  for (const auto& secret : target.settings.secrets) {
    auto key = decode_secret(secret);
    if (!key)
      return std::unexpected{key.error()};
    target.signing_keys.push_back(std::move(*key));
  }
  return {};
}

} // namespace

expected<endpoint> endpoint::parse(std::string_view url,
                                   const client_settings& settings) {
  const auto end = std::min(url.find('#'), url.size());
  endpoint target;
  target.url = url.substr(0, end);
  target.settings = settings;
  return origin_of(target.url)
    .and_then([&](const std::string& origin) {
      target.origin = origin;
      return read_fragment(url.substr(std::min(end + 1, url.size())), target);
    })
    .and_then([&] { return check_options(target); })
    .and_then([&] { return decode_secrets(target); })
    .transform([&] { return std::move(target); });
}

} // namespace inbox::http
