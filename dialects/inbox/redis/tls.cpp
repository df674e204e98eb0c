#include "inbox/redis/tls.hpp"

#ifdef INBOX_HIREDIS_HAS_TLS

#include <csignal>

#include <hiredis/hiredis_ssl.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <poll.h>

namespace inbox::redis {

namespace {

/// Surrounds calls of OpenSSL. It keeps errors in a queue for each thread, and
/// raises SIGPIPE if the server has closed the socket, even during a read.
class openssl_scope {
public:
  openssl_scope() {
    ERR_clear_error();
    sigemptyset(&sigpipe_);
    sigaddset(&sigpipe_, SIGPIPE);
    pthread_sigmask(SIG_BLOCK, &sigpipe_, &previous_);
  }
  ~openssl_scope() {
    ERR_clear_error();
    if (sigismember(&previous_, SIGPIPE) == 1)
      return;
    const timespec no_wait{};
    sigtimedwait(&sigpipe_, nullptr, &no_wait);
    pthread_sigmask(SIG_SETMASK, &previous_, nullptr);
  }
  openssl_scope(const openssl_scope&) = delete;
  openssl_scope& operator=(const openssl_scope&) = delete;

private:
  sigset_t sigpipe_{};
  sigset_t previous_{};
};

std::unexpected<failure> tls_failure(const SSL* ssl) {
  if (const auto result = SSL_get_verify_result(ssl); result != X509_V_OK)
    return refuse(errc::connect,
                  std::string{"its TLS certificate is not accepted: "}
                    + X509_verify_cert_error_string(result)
                    + "; check that it names the URL's host, and is signed by "
                      "ca_file or an authority of the system");
  const char* reason = ERR_reason_error_string(ERR_peek_error());
  return refuse(errc::connection_lost,
                std::string{"TLS: "}
                  + (reason ? reason : "the server closed the connection"));
}

expected<void> load_certificates(SSL_CTX* settings, const address& server) {
  const auto invalid = [](const std::string& option, const char* content) {
    return refuse(errc::connect, "cannot load " + option
                                   + "; name a readable PEM file with "
                                   + content);
  };
  if (server.ca_file.empty())
    SSL_CTX_set_default_verify_paths(settings);
  else if (SSL_CTX_load_verify_locations(settings, server.ca_file.c_str(),
                                         nullptr)
           != 1)
    return invalid("ca_file", "certificates");
  if (server.cert_file.empty())
    return {};
  // OpenSSL would ask on the terminal for the passphrase of an encrypted key.
  SSL_CTX_set_default_passwd_cb(settings,
                                [](char*, int, int, void*) { return 0; });
  if (SSL_CTX_use_certificate_chain_file(settings, server.cert_file.c_str())
      != 1)
    return invalid("cert_file", "a certificate");
  if (SSL_CTX_use_PrivateKey_file(settings, server.key_file.c_str(),
                                  SSL_FILETYPE_PEM)
        != 1
      || SSL_CTX_check_private_key(settings) != 1)
    return invalid("key_file", "the unencrypted key of cert_file");
  return {};
}

/// The contexts that hiredis creates accept a certificate for any name.
bool require_host(SSL* ssl, std::string host) {
  SSL_set_verify(ssl, SSL_VERIFY_PEER, nullptr);
  if (X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), host.c_str()) == 1)
    return true;
  SSL_set_hostflags(ssl, X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
  return SSL_set1_host(ssl, host.c_str()) == 1
         && SSL_ctrl(ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME,
                     TLSEXT_NAMETYPE_host_name, host.data())
              == 1;
}

class openssl_channel final : public tls_channel {
public:
  openssl_channel(redisContext& context, SSL* ssl)
    : context_{&context}, ssl_{ssl} {}

  /// Bypasses the buffer of hiredis, which would copy the whole batch.
  expected<short> write(std::string_view& rest) override {
    const openssl_scope scope;
    std::size_t sent = 0;
    while (!rest.empty()
           && SSL_write_ex(ssl_, rest.data(), rest.size(), &sent) == 1)
      rest.remove_prefix(sent);
    if (rest.empty())
      return short{0};
    switch (SSL_get_error(ssl_, 0)) {
      case SSL_ERROR_WANT_READ: return short{POLLIN};
      case SSL_ERROR_WANT_WRITE: return short{POLLOUT};
      default: return tls_failure(ssl_);
    }
  }

  expected<void> read() override {
    const openssl_scope scope;
    // poll() does not report the bytes that OpenSSL has buffered.
    while (redisBufferRead(context_) == REDIS_OK)
      if (SSL_pending(ssl_) == 0)
        return {};
    return tls_failure(ssl_);
  }

private:
  redisContext* context_;
  SSL* ssl_; ///< owned by the context
};

} // namespace

expected<void> tls_channel::check_support() {
  return {};
}

expected<std::unique_ptr<tls_channel>>
tls_channel::start(redisContext& context, const address& server) {
  const openssl_scope scope;
  const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> settings{
    SSL_CTX_new(TLS_client_method()), SSL_CTX_free};
  if (!settings)
    return refuse(errc::connect, "cannot set up TLS; check openssl.cnf");
  SSL_CTX_set_options(settings.get(), SSL_OP_NO_TLSv1 | SSL_OP_NO_TLSv1_1
                                        | SSL_OP_NO_RENEGOTIATION);
  if (auto loaded = load_certificates(settings.get(), server); !loaded)
    return std::unexpected(loaded.error());
  std::unique_ptr<SSL, decltype(&SSL_free)> ssl{SSL_new(settings.get()),
                                                SSL_free};
  if (!ssl || !require_host(ssl.get(), server.host))
    return refuse(errc::connect, "cannot set up TLS; check the URL's host");
  if (redisInitiateSSL(&context, ssl.get()) != REDIS_OK)
    return tls_failure(ssl.get());
  return std::make_unique<openssl_channel>(context, ssl.release());
}

} // namespace inbox::redis

#else

namespace inbox::redis {

expected<void> tls_channel::check_support() {
  return refuse(
    errc::unknown_database,
    "rediss:// needs TLS, but this build's hiredis has none; build libinbox "
    "with hiredis 1.0 or later and its library hiredis_ssl, as in Debian 13, "
    "or use redis:// through a local TLS proxy");
}

expected<std::unique_ptr<tls_channel>> tls_channel::start(redisContext&,
                                                          const address&) {
  return std::unexpected(check_support().error());
}

} // namespace inbox::redis

#endif
