// Secrets and TLS decide who may use a node port.
#define CAF_SUITE node_access
#include "inbox/test/unit.hpp"

#include <cstdlib>
#include <filesystem>

#include <caf/scoped_actor.hpp>

#include "../transports/shell.hpp"
#include "inbox/actors/front_node.hpp"
#include "inbox/actors/nodes/network.hpp"
#include "inbox/job_queue.hpp"
#include "inbox/json.hpp"
#include "inbox/migrate.hpp"
#include "inbox/test/proxy.hpp"
#include "inbox/test/queue_host.hpp"
#include "node_yard.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Certificates of an authority of the test's own.
struct authority {
  authority() {
    run("req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=authority "
        "-keyout ca.key -out ca.pem");
    run("req -newkey rsa:2048 -nodes -subj /CN=inbox -keyout own.key -out "
        "own.csr");
    run("x509 -req -in own.csr -CA ca.pem -CAkey ca.key -CAcreateserial "
        "-days 2 -out own.pem");
  }
  ~authority() { std::filesystem::remove_all(folder); }

  void run(const std::string& words) const {
    run_shell("cd " + folder + " && openssl " + words + " 2>/dev/null");
  }
  tls_files files() const {
    return {.certificate = folder + "/own.pem",
            .key = folder + "/own.key",
            .authority = folder + "/ca.pem"};
  }

  std::string folder = [] {
    std::string made = std::filesystem::temp_directory_path()
                       / "inbox-tls.XXXXXX";
    return std::string{::mkdtemp(made.data())};
  }();
};

} // namespace

CAF_TEST(a secret keeps strangers out and strange services too) {
  yard y{{.access = {.secret = "one"}}};
  y.s.add();
  y.serve();
  y.join(y.s.seen.answering(ack()), {.access = {.secret = "another"}});
  INBOX_UNTIL(y.s, y.s.logged("does not know this node's secret") == 1);
  CAF_CHECK_EQUAL(y.s.seen.size(), 0u);
  y.join(y.s.seen.answering(ack()), {.access = {.secret = "one"}});
  INBOX_UNTIL(y.s, y.s.count() == 0);
}

CAF_TEST(with TLS only who has a certificate gets rows) {
  const authority own;
  const authority strange;
  yard y{{.access = {.tls = own.files()}}};
  y.s.add();
  y.serve();
  y.join(y.s.seen.answering(ack()), {.access = {.tls = strange.files()}});
  y.join(y.s.seen.answering(ack()));
  INBOX_UNTIL(y.s, y.s.logged("not connected to") >= 2);
  CAF_CHECK_EQUAL(y.s.seen.size(), 0u);
  y.join(y.s.seen.answering(ack()), {.access = {.tls = own.files()}});
  INBOX_UNTIL(y.s, y.s.count() == 0);
}

CAF_TEST(a node gives up a silent handshake and joins later) {
  yard y;
  proxy between{y.port->port()};
  between.stall_connections(true);
  y.s.add();
  y.serve();
  const authority own;
  worker_node_settings settings{.services = {at(between.port())},
                                .lost_after = 2s};
  y.join(y.s.seen.answering(ack()), settings);
  settings.access.tls = own.files();
  auto& with_tls = y.join(y.s.seen.answering(ack()), settings);
  INBOX_UNTIL(y.s, y.s.logged("the handshake did not finish") >= 2);
  with_tls.stop();
  between.stall_connections(false);
  INBOX_UNTIL(y.s, y.s.count() == 0);
}

CAF_TEST(with TLS only a front node with a certificate adds jobs) {
  const authority own;
  const authority strange;
  yard y{{.access = {.tls = own.files()}}};
  const job_queue<test::order> orders{"orders", y.s.name("inbox_jobs")};
  unbox(migrate(y.s.make_pool(), y.s.name("inbox_jobs")));
  unbox(y.port->offer(y.s.make_pool(), orders));
  queue_host<> host;
  const auto put = [&](const authority& signer, duration timeout) {
    const auto front = unbox(
      front_node::open(host.system, {.services = {at(y.port->port())},
                                     .access = {.tls = signer.files()},
                                     .timeout = timeout,
                                     .log = y.s.log()}));
    return host.put(front.handle(orders), test::order{});
  };
  CAF_CHECK_EQUAL(refusal(put(strange, 1s)).code(), errc::connect);
  CAF_CHECK_EQUAL(unbox(put(own, 2min)), 1);
}

CAF_TEST(files that TLS cannot use are refused by name) {
  const authority own;
  auto files = own.files();
  files.key = own.folder + "/ca.key";
  for (const auto& why :
       {node_port::open({.access = {.tls = files}}).error(),
        worker_node{{.services = {"127.0.0.1:1"}, .access = {.tls = files}}}
          .serve("emails", [](std::string_view) {})
          .start()
          .error()}) {
    CAF_CHECK_EQUAL(why.code(), errc::invalid_setting);
    CAF_CHECK(why.message().find(files.key) != std::string::npos);
  }
}

CAF_TEST(an address for everybody is refused without a secret) {
  const auto refused = node_port::open({.address = "0.0.0.0"});
  CAF_REQUIRE(!refused);
  CAF_CHECK(refused.error().message().find("access.secret")
            != std::string::npos);
  CAF_CHECK(node_port::open({.address = "0.0.0.0", .access = {.secret = "x"}})
              .has_value());
}

CAF_TEST(a port that other hosts reach without TLS is warned about) {
  const yard weak{{.address = "0.0.0.0", .access = {.secret = "short"}}};
  yard strong{
    {.address = "0.0.0.0", .access = {.secret = std::string(16, 's')}}};
  INBOX_UNTIL(strong.s, weak.s.logged("access.secret is shorter") == 1
                          && strong.s.logged("has no TLS") == 1);
  strong.port.reset();
  CAF_CHECK_EQUAL(strong.s.logged("access.secret is shorter"), 0u);
}

CAF_TEST(a peer without the secret cannot stop the port) {
  yard y{{.access = {.secret = "one"}}};
  actors::network peer{std::nullopt};
  const auto gate = unbox(peer.find("127.0.0.1", y.port->port()));
  const auto untyped = caf::actor_cast<caf::actor>(gate);
  const caf::scoped_actor self{peer.system()};
  for (const auto reason :
       {caf::exit_reason::user_shutdown, caf::exit_reason::kill})
    actors::tell(self.ptr(), untyped,
                 caf::exit_msg{.source = self->address(), .reason = reason});
  actors::tell(self.ptr(), untyped, caf::make_error(caf::sec::runtime_error));
  actors::tell(self.ptr(), untyped, std::string{"not of the protocol"});
  const auto is_answered = [&](std::size_t nonce_size, duration at_most) {
    bool answered = false;
    actors::ask(self.ptr(), gate, at_most,
                actors::greeting{std::string(nonce_size, 'n')})
      .receive([&](const actors::challenge&) { answered = true; },
               [](const caf::error&) {});
    return answered;
  };
  CAF_REQUIRE(is_answered(16, 30s));
  CAF_CHECK(!is_answered(65, 200ms));
  y.s.add();
  y.serve();
  y.join(y.s.seen.answering(ack()), {.access = {.secret = "one"}});
  INBOX_UNTIL(y.s, y.s.count() == 0);
}
