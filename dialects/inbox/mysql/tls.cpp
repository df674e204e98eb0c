#include "inbox/mysql/tls.hpp"

namespace inbox::mysql {

namespace {

constexpr int access_denied = 1045;
constexpr int connection_closed = 2013;
constexpr int tls_error = 2026;
constexpr int plugin_unavailable = 2059;
constexpr int secure_transport_required = 3159;

bool is_loopback(std::string_view host) {
  return host == "localhost" || host == "::1" || host.starts_with("127.");
}

} // namespace

std::optional<std::string> tls_warning(const address& where,
                                       bool server_offers_tls, product client) {
  if (where.verify || !where.socket.empty())
    return std::nullopt;
  const bool is_undecided = server_offers_tls && !where.plain_text
                            && !is_loopback(where.host);
  // Oracle's library encrypts whenever the server offers it.
  if (where.tls || (is_undecided && client == product::mysql))
    return "the server's TLS certificate is not verified, so another host "
           "could pose as the server; put tls=verify or ca=FILE in the URL";
  if (is_undecided)
    return "the connection is not encrypted although the server offers TLS; "
           "put tls=verify or ca=FILE in the URL, or tls=false to keep it so";
  return std::nullopt;
}

std::string_view tls_advice(const address& where, int error_number) noexcept {
  if (error_number == tls_error)
    return "; check that the server has TLS enabled, that its certificate "
           "names the URL's host and is signed by ca=FILE or an authority of "
           "the system, and that the files in the URL are readable";
  if (error_number == plugin_unavailable && !where.verify)
    return "; if the server asks for a token or a cleartext password, add "
           "tls=verify or ca=FILE";
  if (error_number == connection_closed && !where.cert.empty())
    return "; check that the server runs, and that it trusts the authority "
           "that signed the client certificate";
  if (error_number != access_denied
      && error_number != secure_transport_required)
    return {};
  if (!where.socket.empty() || !where.cert.empty())
    return {};
  return where.tls ? "; if the account requires a client certificate, add "
                     "cert=FILE and key=FILE"
                   : "; if the server or the account requires TLS, add "
                     "tls=verify or ca=FILE";
}

} // namespace inbox::mysql
