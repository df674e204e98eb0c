#include "inbox/actors/nodes/tls.hpp"

#include <memory>

#include <openssl/err.h>
#include <openssl/ssl.h>

namespace inbox::actors {

namespace {

std::unexpected<failure> refuse_file(const char* what,
                                     const std::string& file) {
  std::string why(256, '\0');
  ERR_error_string_n(ERR_get_error(), why.data(), why.size());
  ERR_clear_error();
  return refuse(errc::invalid_setting, "access.tls: \"" + file + "\" is not a "
                                         + what + ": " + why.c_str());
}

} // namespace

expected<void> check_files(const tls_files& files) {
  const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> in{
    SSL_CTX_new(TLS_method()), &SSL_CTX_free};
  if (SSL_CTX_use_certificate_chain_file(in.get(), files.certificate.c_str())
      != 1)
    return refuse_file("certificate in PEM form", files.certificate);
  if (SSL_CTX_use_PrivateKey_file(in.get(), files.key.c_str(), SSL_FILETYPE_PEM)
      != 1)
    return refuse_file("private key of the certificate in PEM form", files.key);
  if (SSL_CTX_load_verify_locations(in.get(), files.authority.c_str(), nullptr)
      != 1)
    return refuse_file("certificate of an authority in PEM form",
                       files.authority);
  return {};
}

} // namespace inbox::actors
