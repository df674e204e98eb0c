#define CAF_SUITE redis_address
#include "inbox/redis/address.hpp"

#include "inbox/test/unit.hpp"

using namespace inbox;
using redis::read_address;
using test::refusal;
using test::unbox;

CAF_TEST(a URL says where the server is and who logs in) {
  const struct {
    const char* url;
    const char* user;
    const char* password;
    const char* host;
    std::uint16_t port;
    const char* socket;
  } cases[] = {
    {"redis://db", "", "", "db", 6379, ""},
    {"redis://db:6380/0", "", "", "db", 6380, ""},
    {"redis://me:p%40%2fs%3A@db/", "me", "p@/s:", "db", 6379, ""},
    {"redis://:secret@db", "", "secret", "db", 6379, ""},
    {"redis://me:a:b@[::1]:7", "me", "a:b", "::1", 7, ""},
    {"redis://me:a@b@db", "me", "a@b", "db", 6379, ""},
    {"redis://[::1]", "", "", "::1", 6379, ""},
    {"redis:?socket=/run/a%20b", "", "", "", 6379, "/run/a b"},
    {"redis://me:x@db:1?socket=/s", "me", "x", "", 1, "/s"},
  };
  for (const auto& c : cases) {
    CAF_MESSAGE(c.url);
    const auto a = unbox(read_address(c.url));
    CAF_CHECK_EQUAL(a.user, c.user);
    CAF_CHECK_EQUAL(a.password, c.password);
    CAF_CHECK_EQUAL(a.host, c.host);
    CAF_CHECK_EQUAL(a.port, c.port);
    CAF_CHECK_EQUAL(a.socket, c.socket);
  }
}

CAF_TEST(TLS is refused with the reason unless hiredis has it) {
  const auto server = read_address("rediss://db");
#ifdef INBOX_HIREDIS_HAS_TLS
  CAF_CHECK(unbox(server).uses_tls);
#else
  CAF_CHECK(refusal(server).message().find("hiredis_ssl") != std::string::npos);
#endif
}

CAF_TEST(a description holds no credential and no path - C-117) {
  CAF_CHECK_EQUAL(unbox(read_address("redis://me:s3cret@db:1")).description,
                  "redis at db:1");
  CAF_CHECK_EQUAL(unbox(read_address("redis:?socket=/run/s")).description,
                  "redis at a local socket");
}

CAF_TEST(what is no URL of a server is refused without a password in the words) {
  const char* const cases[] = {
    "",
    "redis",
    "redis:",
    "redis://",
    "redis://me:s3cret@",
    "redis:me:s3cret@db",
    "rediss://me:s3cret@db?socket=/s",
    "rediss://me:s3cret@db?cert_file=c",
    "redis://me:s3cret@db?ca_file=c",
    "mysql://me:s3cret@db",
    "redis://me:s3cret@db:x",
    "redis://me:s3cret@db:",
    "redis://me:s3cret@db:0",
    "redis://me:s3cret@db:65536",
    "redis://me:s3cret@db/s3",
    "redis://me:s3/cret@db",
    "redis://me:s3cret@a,b",
    "redis://me:s3?cret@db",
    "redis://me:s3cret%@db",
    "redis://me:s3cret%4@db",
    "redis://me:s3cret%00@db",
    "redis://me:s3cret@[::1",
    "redis://me:s3cret@[::1]7",
    "redis://me:s3cret@db?socket=",
    "redis://me@db?password=s3cret",
  };
  for (const auto* url : cases) {
    CAF_MESSAGE(url);
    const auto why = refusal(read_address(url));
    CAF_CHECK_EQUAL(why.code(), errc::unknown_database);
    CAF_CHECK(why.to_string().find("s3") == std::string::npos);
    CAF_CHECK(why.to_string().find("cret") == std::string::npos);
  }
}
