#define CAF_SUITE mysql_client_options
#include "inbox/test/unit.hpp"

#include <sstream>

#include "inbox/mysql/client_options.hpp"
#include "inbox/mysql/tls.hpp"

using namespace inbox;
using namespace inbox::mysql;

namespace {

address server_with(const std::string& settings) {
  return read_address("mysql://app:secret@db/shop" + settings).value();
}

/// The options, except for those that every connection has.
std::string options_for(product vendor, const std::string& settings) {
  auto options = choose_client_options(
    server_with(settings),
    {.vendor = vendor, .ca_file = "all.pem", .ca_folder = "certs"}, {});
  for (const auto* name :
       {"hostName", "userName", "password", "schema", "OPT_CHARSET_NAME",
        "OPT_CONNECT_TIMEOUT", "OPT_READ_TIMEOUT", "OPT_WRITE_TIMEOUT",
        "CLIENT_FOUND_ROWS"})
    CAF_CHECK(options.erase(name) == 1);
  std::ostringstream text;
  for (const auto& [name, setting] : options) {
    text << ' ' << name << '=';
    std::visit([&text](const auto& held) { text << held; }, setting);
  }
  return text.str().substr(1);
}

} // namespace

CAF_TEST(the library of Oracle verifies the name against the given authority alone) {
  CAF_CHECK_EQUAL(options_for(product::mysql, "?ca=ca.pem"),
                  "OPT_ENABLE_CLEARTEXT_PLUGIN=1 OPT_SSL_MODE=5 sslCA=ca.pem "
                  "sslEnforce=1 sslVerify=1");
}

CAF_TEST(the library of Oracle is given the authorities of the system) {
  CAF_CHECK_EQUAL(options_for(product::mysql, "?tls=verify"),
                  "OPT_ENABLE_CLEARTEXT_PLUGIN=1 OPT_SSL_MODE=5 sslCA=all.pem "
                  "sslCAPath=certs sslEnforce=1 sslVerify=1");
}

CAF_TEST(the library of Oracle sends no token without verified TLS) {
  CAF_CHECK_EQUAL(options_for(product::mysql, ""),
                  "OPT_GET_SERVER_PUBLIC_KEY=1");
  CAF_CHECK_EQUAL(options_for(product::mysql, "?tls=false"),
                  "OPT_GET_SERVER_PUBLIC_KEY=1 OPT_SSL_MODE=1");
  CAF_CHECK_EQUAL(options_for(product::mysql, "?tls=true"),
                  "OPT_SSL_MODE=3 sslEnforce=1");
  CAF_CHECK_EQUAL(options_for(product::mysql, "?cert=c.pem"),
                  "OPT_SSL_MODE=3 sslCert=c.pem sslEnforce=1 sslKey=c.pem");
  CAF_CHECK(tls_advice(server_with("?tls=true"), 2059)
              .ends_with("add tls=verify or ca=FILE"));
}

CAF_TEST(the library of MariaDB gets none of those options) {
  CAF_CHECK_EQUAL(options_for(product::mariadb, ""), "OPT_RECONNECT=0");
  CAF_CHECK_EQUAL(options_for(product::mariadb, "?tls=verify"),
                  "OPT_RECONNECT=0 sslEnforce=1 sslVerify=1");
  CAF_CHECK_EQUAL(
    options_for(product::mariadb, "?ca=ca.pem&cert=c.pem&key=k.pem"),
    "OPT_RECONNECT=0 sslCA=ca.pem sslCert=c.pem sslEnforce=1 sslKey=k.pem "
    "sslVerify=1");
}

CAF_TEST(the warning for a URL without TLS says what the library does) {
  const auto warning = [](product vendor) {
    return tls_warning(server_with(""), true, vendor).value_or("");
  };
  CAF_CHECK(warning(product::mysql)
              .starts_with("the server's TLS certificate is not verified"));
  CAF_CHECK(
    warning(product::mariadb).starts_with("the connection is not encrypted"));
}
