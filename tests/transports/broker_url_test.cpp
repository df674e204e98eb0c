#define CAF_SUITE broker_url

#include "inbox/test/unit.hpp"
#include "inbox/transports/by_url.hpp"

using inbox::errc;
using inbox::test::refusal;

namespace {

void check_refused(const inbox::failure& why) {
  CAF_CHECK(why.code() == errc::invalid_setting);
  CAF_CHECK_EQUAL(why.to_string().find("hunter"), std::string::npos);
}

} // namespace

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
