// With --wait, a start outlives a connection that is lost while it reads the
// tables' columns.
#define CAF_SUITE inboxctl_startup
#include "inbox/test/unit.hpp"
#include "outbox_samples.hpp"

#include <csignal>

#include "inbox/test/proxy.hpp"

// This line has the suite compiled alone: findings.hpp also declares `fault`.
namespace inbox::test {

namespace {

const std::string yearly = "[schedule.news]\n"
                           "at = \"0 0 1 1 *\"\n"
                           "queue = \"emails\"\n"
                           "payload = \"x\"\n";

/// A proxy that cuts each connection that mentions the table of jobs.
struct failing_link {
  explicit failing_link(const place& at)
    : is_postgres{at.product() == "Postgres"}, between{server_port(at)} {
    between.arm(fault::cut_before, "jobs");
  }

  std::uint16_t server_port(const place& at) const {
    const auto port
      = is_postgres
          ? at.sql("SHOW port")->at(0, 0).to_display()
          : at.sql("SHOW VARIABLES LIKE 'port'")->at(0, 1).to_display();
    return static_cast<std::uint16_t>(std::stoi(port));
  }

  std::string url() const {
    const auto address = "://inbox@127.0.0.1:" + std::to_string(between.port())
                         + "/inbox";
    return is_postgres ? "postgres" + address + "?sslmode=disable"
                       : "mysql" + address;
  }

  bool is_postgres;
  proxy between;
};

void check_waits(const place& at, std::vector<std::string> words) {
  failing_link link{at};
  words.insert(words.begin() + 1, {"--until-empty", "--db", link.url()});
  CAF_CHECK_EQUAL(at.run(words).code, 1);

  words.insert(words.begin() + 1, "--wait");
  const auto stopped = at.start(words);
  const auto waiting = at.start(words);
  CAF_REQUIRE(stopped->says("waiting for the database"));
  stopped->send(SIGTERM);
  CAF_CHECK_EQUAL(stopped->wait().code, 0);

  CAF_REQUIRE(waiting->says("waiting for the database"));
  link.between.heal();
  const auto ended = waiting->wait();
  CAF_MESSAGE(at.product() << ": " << ended.err);
  CAF_CHECK_EQUAL(ended.code, 0);
  CAF_CHECK(!ended.says("SELECT"));
}

} // namespace

} // namespace inbox::test

using namespace inbox::test;

CAF_TEST(serve waits and then runs its jobs) {
  for_each_server(lease_queue() + yearly, [](const place& at) {
    at.run({"enqueue", "emails", "--payload", "x"});
    check_waits(at, {"serve", "--exec", at.script("work", "cat > got\n")});
    CAF_CHECK_EQUAL(contents(at.folder() / "got"), "x");
  });
}

CAF_TEST(relay waits and then sends its records) {
  for_each_server(routed(), [](const place& at) {
    leave(at, "emails", {"x"});
    check_waits(at, {"relay"});
    CAF_CHECK_EQUAL(at.sql("SELECT id FROM @jobs")->size(), 1U);
  });
}
