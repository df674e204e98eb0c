// Redis over TLS, beyond the conformance suite.
#define CAF_SUITE transport_rediss
#include "fixture.hpp"

#include <fstream>
#include <future>

#include "inbox/actors/service.hpp"
#include "inbox/redis/broker.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

std::string error_at(const std::string& url) {
  return refusal(unbox(make_sink(url, {.timeout = 1h}))->check({})).message();
}

std::string by_name(std::string url) {
  return url.replace(url.find("127.0.0.1"), 9, "localhost");
}

std::string trusting(const test_broker& server, const std::string& file) {
  return server.url().substr(0, server.url().find('?')) + "?ca_file=" + file;
}

} // namespace

CAF_TEST_FIXTURE_SCOPE(rediss_tests, transport_fixture)

CAF_TEST(a trusted certificate must name the host or its address) {
  CAF_CHECK(mentions(error_at(by_name(broker.url())), "ostname mismatch"));
  const test_broker server{"named"};
  const auto file = server.directory() + "/named.pem";
  run_shell("openssl req -x509 -subj /CN=test -addext "
            "subjectAltName=DNS:localhost -key "
            + server.directory() + "/key.pem -out " + file);
  server.run("cli", {"CONFIG", "SET", "tls-cert-file", file});
  unbox(sink_at(by_name(trusting(server, file)))->check({}));
  CAF_CHECK(mentions(error_at(trusting(server, file)), "IP address mismatch"));
}

CAF_TEST(a server may require a client certificate) {
  const test_broker server{"mutual"};
  server.run("cli", {"CONFIG", "SET", "tls-auth-clients", "yes"});
  CAF_CHECK(mentions(error_at(server.url()), "cert_file"));
  const auto url = server.url() + "&cert_file=" + server.directory()
                   + "/cert.pem&key_file=";
  unbox(sink_at(url + server.directory() + "/key.pem")->check({}));
  CAF_CHECK(mentions(error_at(url + broker.directory() + "/key.pem"),
                     "cannot load key_file"));
}

CAF_TEST(a mistake in the URL is named) {
  CAF_CHECK(mentions(error_at(trusting(broker, broker.directory() + "/none")),
                     "cannot load ca_file"));
  CAF_CHECK(
    mentions(error_at(trusting(broker, "").erase(5, 1)), "write rediss://"));
}

CAF_TEST(a server that disconnects during a write raises no signal) {
  test_broker server{"small"};
  server.run("cli", {"CONFIG", "SET", "proto-max-bulk-len", "1mb"});
  auto batch = numbered(0, 1);
  batch.front().payload.assign(std::size_t{16} << 20, 'x');
  CAF_CHECK(!is_confirmed(sink_at(server.url())->send(batch, {}).at(0)));
}

CAF_TEST(a subscriber receives a message larger than the socket buffers) {
  const redis::broker bus{broker.url(), {.timeout = 1h}};
  std::promise<std::string> received;
  service subscriber{bus};
  subscriber.serve(topic, [&received](std::string_view payload) {
    received.set_value(std::string{payload});
  });
  unbox(subscriber.start());
  const std::string payload(std::size_t{6} << 20, 'x');
  unbox(bus.as_publisher()({.name = topic, .payload = payload}));
  CAF_CHECK(payload.compare(received.get_future().get()) == 0);
}

CAF_TEST(inboxctl checks and relays and ingests) {
  const auto& server = test_broker::secure();
  const auto run = [&server](const std::string& command) {
    return run_shell("cd " + server.directory() + " && " + command);
  };
  run("\"$INBOXCTL\" init sqlite:shop.db");
  std::ofstream{server.directory() + "/inboxctl.toml", std::ios::app}
    << "[outbox.orders]\nurl = '" << server.url() << "'\n"
    << "[ingest.orders]\nfrom = '" << server.url()
    << "'\ntopic = 'orders'\nqueue = 'copies'\n";
  CAF_CHECK(mentions(run("\"$INBOXCTL\" doctor orders"), "is reachable"));
  run("sqlite3 shop.db \"INSERT INTO inbox_outbox (name, payload) VALUES "
      "('orders', 'first')\"");
  run("\"$INBOXCTL\" relay --until-empty");
  run("{ timeout 200 \"$INBOXCTL\" ingest & until \"$INBOXCTL\" list copies | "
      "grep -q first; do kill -0 $! || exit 1; done; kill $!; wait; }");
}

CAF_TEST_FIXTURE_SCOPE_END()
