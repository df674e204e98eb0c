#include "inbox/http/signature.hpp"

#include <array>

#include <openssl/evp.h>
#include <openssl/hmac.h>

namespace inbox::http {

namespace {

constexpr std::string_view secret_prefix = "whsec_";
constexpr std::string_view base64_digits
  = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
constexpr std::size_t shortest_key = 16;
constexpr std::size_t longest_secret = 1024;

const unsigned char* bytes_of(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

std::string hmac_in_base64(std::string_view key, std::string_view text) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned size = 0;
  HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), bytes_of(text),
       text.size(), digest.data(), &size);
  std::array<unsigned char, std::size_t{2} * EVP_MAX_MD_SIZE> encoded{};
  const auto length = EVP_EncodeBlock(encoded.data(), digest.data(),
                                      static_cast<int>(size));
  return {encoded.begin(), encoded.begin() + length};
}

} // namespace

expected<std::string> decode_secret(std::string_view secret) {
  if (secret.starts_with(secret_prefix))
    secret.remove_prefix(secret_prefix.size());
  std::string digits{secret.substr(0, secret.find_last_not_of('=') + 1)};
  const auto size = digits.size() * 3 / 4;
  if (size < shortest_key || digits.size() > longest_secret
      || digits.size() % 4 == 1
      || digits.find_first_not_of(base64_digits) != std::string::npos)
    return refuse(errc::invalid_setting,
                  "a webhook secret must be whsec_ and at least 16 bytes in "
                  "Base64; make the bytes with: openssl rand -base64 32");
  digits.append((4 - digits.size() % 4) % 4, '=');
  std::string key(digits.size(), '\0');
  EVP_DecodeBlock(reinterpret_cast<unsigned char*>(key.data()),
                  bytes_of(digits), static_cast<int>(digits.size()));
  key.resize(size);
  return key;
}

std::string sign(std::span<const std::string> keys, std::string_view id,
                 std::string_view timestamp, std::string_view body) {
  std::string content{id};
  content.append(".").append(timestamp).append(".").append(body);
  std::string signatures;
  for (const auto& key : keys)
    signatures.append(signatures.empty() ? "v1," : " v1,")
      .append(hmac_in_base64(key, content));
  return signatures;
}

} // namespace inbox::http
