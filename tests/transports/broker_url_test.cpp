#define CAF_SUITE broker_url

#include "inbox/transport/broker_url.hpp"

#include "inbox/test/unit.hpp"
#include "inbox/transports/by_url.hpp"

using namespace std::string_literals;
using inbox::errc;
using inbox::test::refusal;
using inbox::test::unbox;

namespace {

void check_refused(const inbox::failure& why) {
  CAF_CHECK(why.code() == errc::invalid_setting);
  CAF_CHECK_EQUAL(why.to_string().find("hunter"), std::string::npos);
}

} // namespace

CAF_TEST(a URL is split and its escapes are decoded) {
  const auto url = unbox(inbox::broker_url::parse(
    "NATS://m%40e:p%2f:w@a:1,[::1]:2/x%20y?one=1%262&flag&two=a=b"));
  CAF_CHECK_EQUAL(url.scheme, "nats");
  CAF_CHECK_EQUAL(url.user, "m@e");
  CAF_CHECK_EQUAL(url.password, "p/:w");
  CAF_CHECK_EQUAL(url.hosts, "a:1,[::1]:2");
  CAF_CHECK_EQUAL(url.path, "x y");
  CAF_CHECK_EQUAL(url.option("one"), "1&2");
  CAF_CHECK_EQUAL(url.option("two"), "a=b");
  CAF_CHECK_EQUAL(url.option("flag", "fallback"), "");
  CAF_CHECK_EQUAL(url.option("absent", "fallback"), "fallback");
}

CAF_TEST(an unknown option is refused with the list of known ones) {
  const auto url = unbox(inbox::broker_url::parse("nats://host?a=1&hunter2"));
  unbox(url.allow_only({"a", "hunter2"}));
  const auto why = refusal(url.allow_only({"a", "b"}));
  check_refused(why);
  CAF_CHECK(why.message().ends_with("takes a, b"));
}

CAF_TEST(an invalid URL is refused without its password) {
  for (const auto& url :
       {""s, "hunter2"s, "://me:hunter2@host"s, "n ats://me:hunter2@host"s,
        "\xef\xbb\xbfnats://me:hunter2@host"s, "nats://me:hunter/2@host"s,
        "nats://me:hunter?2@host"s, "nats://me:hunter2%@host"s,
        "nats://me:hunter2%4@host"s, "nats://me:hunter2%zz@host"s,
        "nats://me:hunter2%-1@host"s, "nats://me:hunter2%00@host"s,
        "nats://me:hunter2\0@host"s, "nats://me:hunter2@host\0x"s,
        "nats://me:hunter2@host\n"s, "nats://me:hunter2@host?a=b\r\n"s,
        "nats://me:hunter2@ho st"s, "nats://me:hunter2@host\x1b[2J"s,
        "nats://me:hunter2@host?a=1&a=2"s})
    check_refused(refusal(inbox::broker_url::parse(url)));
}

CAF_TEST(a transport refuses what it cannot use) {
  for (const std::string scheme : {"redis", "nats", "gopher"})
    for (const auto* rest :
         {"", "me:hunter2@", "me:hunter2", "me:hunter2@host:", "host:0",
          "host:65536", "host:-1", "[::1", "host/hunter2", "host?hunter2=1",
          "host?max_length=0", "host?max_length=1k", "host?create_streams=no",
          "host?max_length=99999999999999999999", "host?ca_file=without-tls"}) {
      const auto url = (scheme + "://").append(rest);
      CAF_MESSAGE(url);
      check_refused(refusal(inbox::make_sink(url)));
      check_refused(refusal(inbox::make_source(url, {.topic = "orders"})));
    }
}

CAF_TEST(no damaged URL shows its password) {
  for (const std::string whole : {"redis://me:hunter2@host:1/2?max_length=3",
                                  "natss://me:hunter2@a:1,b?ca_file=c"})
    for (std::size_t at = 0; at < whole.size(); ++at)
      for (const char byte : "@:/?&=%,[]# \n\xff") {
        const auto sink = inbox::make_sink(whole.substr(0, at) + byte
                                           + whole.substr(at));
        const auto text = sink ? (*sink)->description()
                               : sink.error().to_string();
        CAF_CHECK_EQUAL(text.find("hunter"), std::string::npos);
      }
}
