#define CAF_SUITE transport_http

#include "fixture.hpp"
#include "inbox/http/client.hpp"
#include "shell.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct webhook_fixture : transport_fixture {
  /// Sends one message with these headers through a new sink.
  send_result send_with(header_map headers) const {
    auto batch = numbered(0, 1);
    batch[0].headers = std::move(headers);
    return sink_at(broker.url())->send(batch, {}).at(0);
  }

  outgoing_list logged() const {
    return unbox(new_source()->receive(1000, 0s, {}));
  }

  std::string bare_url = broker.url().substr(0, broker.url().find('#'));
  std::string secret = broker.url().substr(broker.url().find("whsec_"));
  std::string other_secret = "whsec_" + std::string(32, 'A');
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(webhook_tests, webhook_fixture)

CAF_TEST(a receiver accepts a request if it knows one of the secrets) {
  const auto status_with = [&](const text_list& secrets) {
    return unbox(http::client::make(bare_url, {.secrets = secrets}))
      .post({.id = "an id%ü", .body = "{}"})
      .status;
  };
  CAF_CHECK_EQUAL(status_with({other_secret, secret}), 200);
  CAF_CHECK_EQUAL(status_with({secret, other_secret}), 200);
  CAF_CHECK_EQUAL(status_with({other_secret}), 400);
  CAF_CHECK_EQUAL(status_with({}), 400);
}

CAF_TEST(invalid URLs and secrets are refused without being repeated) {
  for (const auto& url : text_list{
         "ftp://127.0.0.1/hidden", "127.0.0.1/hidden",
         "http://127.0.0.1:hidden/", bare_url + "#secret=whsec_hidden",
         bare_url + "#secret=" + other_secret + "!hidden", bare_url + "#hidden",
         bare_url + "#token=hidden%0Aa:b", bare_url + "#ca_file=hidden"}) {
    const auto why = refusal(http::client::make(url));
    CAF_CHECK(why.code() == errc::invalid_setting);
    CAF_CHECK(!mentions(why.message(), "hidden"));
  }
}

CAF_TEST(the status decides the result and a redirect is not followed) {
  using enum send_status;
  const std::map<int, send_status> cases{
    {204, confirmed},   {302, unavailable}, {307, unavailable},
    {400, retry_later}, {401, unavailable}, {410, unavailable},
    {422, rejected},    {429, unavailable}, {500, retry_later},
    {503, unavailable}};
  for (const auto& [code, status] : cases) {
    const auto result = send_with({{"x-test-status", std::to_string(code)}});
    CAF_CHECK(result.status == status);
    CAF_CHECK(code == 204 || mentions(result.reason, std::to_string(code)));
    CAF_CHECK(result.retry_after == (code == 410 ? 1h : 0h));
  }
}

CAF_TEST(a Retry After header is read as seconds or a date) {
  const auto wait_for = [&](const std::string& value) {
    return send_with({{"x-test-status", "500"}, {"x-test-retry-after", value}})
      .retry_after;
  };
  auto date = run_shell(
    "LC_ALL=C date -u -d '+2 hours' '+%a, %d %b %Y %T GMT'");
  date.pop_back();
  const auto until_date = wait_for(date);
  CAF_CHECK(until_date > 1h && until_date <= 2h + 1s);
  CAF_CHECK(wait_for("120") == 120s);
  const auto longest = wait_for("999999999");
  CAF_CHECK(longest == 24h || longest == 6h); // the limit of newer libcurl
  CAF_CHECK(wait_for("Sun, 06 Nov 1994 08:49:37 GMT") == 0s);
  CAF_CHECK(wait_for("soon") == 0s);
}

CAF_TEST(an overloaded endpoint gets no request until its time has passed) {
  auto batch = numbered(0, 3);
  batch[0].headers = {{"x-test-status", "429"}, {"x-test-retry-after", "7200"}};
  for (const auto& each : {batch, numbered(3, 1)})
    for (const auto& result : output->send(each, {}))
      CAF_CHECK(result.status == send_status::unavailable
                && result.retry_after > 1h);
  CAF_CHECK(logged().empty());
}

CAF_TEST(a message cannot set the headers of the connection or the signature) {
  const header_map forged{{"Host", "forged"},
                          {"AUTHORIZATION", "forged"},
                          {"Content-Length", "0"},
                          {"Transfer-Encoding", "forged"},
                          {"Webhook-Id", "forged"},
                          {"webhook_signature", "forged"},
                          {"X-Message-Topic", "forged"},
                          {"X-Forwarded-Host", "forged"}};
  CAF_REQUIRE(is_confirmed(send_with(forged)));
  const auto message = logged().at(0);
  CAF_CHECK_EQUAL(message.payload, "0");
  CAF_CHECK_EQUAL(message.headers.at("webhook-id"), topic + "-0");
  for (const auto& [name, value] : message.headers)
    CAF_CHECK(!mentions(value, "forged"));
}

CAF_TEST(requests run in parallel and connections are kept) {
  auto batch = numbered(0, 4);
  for (auto& message : batch) {
    message.partition_key.reset();
    message.headers = {{"x-test-wait-for", "4"}};
  }
  require_confirmed(*output, batch);
  require_confirmed(*output, batch);
  std::map<std::string, int> requests_by_port;
  for (const auto& message : logged())
    ++requests_by_port[message.headers.at(":port")];
  CAF_CHECK_EQUAL(requests_by_port.size(), 4u);
}

CAF_TEST(a long response is cut off and keeps its status) {
  const auto client = unbox(http::client::make(broker.url(), {.max_body = 10}));
  const auto cut = client.post({.headers = {{"x-test-body-bytes", "5000000"}}});
  CAF_CHECK(cut.status == 200 && cut.truncated && cut.body.size() == 10);
  const auto whole = client.post({.headers = {{"x-test-body-bytes", "10"}}});
  CAF_CHECK(!whole.truncated && whole.body == "xxxxxxxxxx");
}

CAF_TEST(a lost response differs from a request that was never sent) {
  const auto client = unbox(http::client::make(broker.url()));
  CAF_CHECK(client.post({.headers = {{"x-test-action", "drop"}}}).state
            == http::request_state::unknown);
  broker.kill();
  CAF_CHECK(client.post(http::request{}).state
            == http::request_state::not_sent);
  broker.start();
}

CAF_TEST(a bearer token logs in) {
  const auto url = test_broker::secure().url();
  const auto login = url.find("inbox:");
  const auto at = url.find('@');
  const auto anonymous = url.substr(0, login) + url.substr(at + 1);
  const auto token = url.substr(login + 6, at - login - 6);
  CAF_CHECK(is_outage(sink_at(anonymous)->send(numbered(0, 1), {}).at(0)));
  require_confirmed(*sink_at(anonymous + "&token=" + token), numbered(0, 1));
}

CAF_TEST_FIXTURE_SCOPE_END()
