#define CAF_SUITE url
#include "inbox/values/text/url.hpp"

#include "inbox/test/unit.hpp"

using namespace std::string_literals;
using inbox::errc;
using inbox::host_port;
using inbox::test::refusal;
using inbox::test::unbox;

namespace {

inbox::expected<inbox::url_parts> parse_nats_url(std::string_view url) {
  return inbox::url_parts::parse(url, "NATS");
}

void check_url_error(const inbox::failure& why) {
  CAF_CHECK(why.code() == errc::invalid_setting);
  CAF_CHECK(why.message().starts_with("the NATS URL "));
  CAF_CHECK(!why.to_string().contains("hunter"));
}

} // namespace

CAF_TEST(a URL is split and its escapes are decoded) {
  const auto url = unbox(parse_nats_url(
    "NATS://m%40e:p%2f:w@a,[::1]:2/x%20y?one=1%262&flag&two=a=b"));
  CAF_CHECK_EQUAL(url.scheme, "nats");
  CAF_CHECK_EQUAL(url.user, "m@e");
  CAF_CHECK_EQUAL(url.password, "p/:w");
  CAF_REQUIRE_EQUAL(url.hosts.size(), 2U);
  CAF_CHECK(url.hosts[0].host == "a" && !url.hosts[0].port);
  CAF_CHECK(url.hosts[1].host == "::1" && url.hosts[1].port == 2);
  CAF_CHECK_EQUAL(url.path, "x y");
  CAF_CHECK_EQUAL(url.option("one"), "1&2");
  CAF_CHECK_EQUAL(url.option("two"), "a=b");
  CAF_CHECK_EQUAL(url.option("flag", "fallback"), "");
  CAF_CHECK_EQUAL(url.option("absent", "fallback"), "fallback");
}

CAF_TEST(a password and the value of an option may have an at sign) {
  const auto url = unbox(
    parse_nats_url("nats://me:p@ss@host?file=/run/credentials/shop@1.service"));
  CAF_CHECK_EQUAL(url.password, "p@ss");
  CAF_CHECK_EQUAL(url.hosts.front().host, "host");
  CAF_CHECK_EQUAL(url.option("file"), "/run/credentials/shop@1.service");
}

CAF_TEST(a URL of only options needs no slashes) {
  const auto url = unbox(parse_nats_url("nats:?socket=/a/b"));
  CAF_CHECK_EQUAL(url.hosts.front().host, "");
  CAF_CHECK_EQUAL(url.option("socket"), "/a/b");
}

CAF_TEST(an unknown option is refused with the list of known ones) {
  const auto url = unbox(parse_nats_url("nats://host?a=1&hunter2"));
  unbox(url.allow_only({"a", "hunter2"}));
  const auto why = refusal(url.allow_only({"a", "b"}));
  check_url_error(why);
  CAF_CHECK(why.message().ends_with("takes a, b"));
}

CAF_TEST(an invalid URL is refused without its password) {
  for (const auto& url :
       {""s, "hunter2"s, "://me:hunter2@host"s, "n ats://me:hunter2@host"s,
        "\xef\xbb\xbfnats://me:hunter2@host"s, "nats:me:hunter2@host"s})
    check_url_error(refusal(parse_nats_url(url)));
  for (const auto& rest :
       {"hunter/2@host"s, "hunter?2@host"s, "1?hunter@host"s,
        "hunter?a=2@host"s, "hunter2"s, "hunter:2"s, "hunter2%@host"s,
        "hunter2%4@host"s, "hunter2%zz@host"s, "hunter2%-1@host"s,
        "hunter2%00@host"s, "hunter2\0@host"s})
    check_url_error(refusal(parse_nats_url("nats://me:" + rest)));
  for (const auto& rest : {"host\0x"s, "host\n"s, "host?a=b\r\n"s, "ho st"s,
                           "host\x1b[2J"s, "host?a=1&a=2"s, "host:0"s})
    check_url_error(refusal(parse_nats_url("nats://me:hunter2@" + rest)));
}

CAF_TEST(a host and a port are printed as they were written) {
  for (const std::string text :
       {"", "db", "db:0", ":1", "[::1]", "[::1]:65535"})
    CAF_CHECK(host_port::parse(text).value().to_string() == text);
  for (const auto* text :
       {"db:", "db:x", "db:-1", "db:65536", "[::1", "[::1]7"})
    CAF_CHECK(!host_port::parse(text));
}

CAF_TEST(text that is no URL has no scheme) {
  CAF_CHECK_EQUAL(inbox::url_scheme("mysql+pymysql://db"), "mysql+pymysql");
  for (const auto* text : {"", "jobs.db", ":memory:", "password=hunter:2"})
    CAF_CHECK_EQUAL(inbox::url_scheme(text), "");
}
