#define CAF_SUITE node_options
#include "inbox/test/unit.hpp"

#include <filesystem>
#include <fstream>
#include <sstream>

#include <unistd.h>

#include "inbox/actors/host_options.hpp"
#include "inbox/actors/node_options.hpp"

using namespace inbox;
using test::refusal;
using test::unbox;

namespace {

struct node_config : caf::actor_system_config {
  explicit node_config(const std::string& file,
                       std::vector<std::string> flags = {}) {
    std::istringstream text{file};
    CAF_REQUIRE_EQUAL(parse(std::move(flags), text), caf::none);
  }

  host_options host{*this, custom_options_};
  node_options nodes{*this, custom_options_};
};

void check_names(const failure& why, const std::string& option) {
  CAF_CHECK_NOT_EQUAL(why.message().find(option), std::string::npos);
}

} // namespace

CAF_TEST(one file configures a service and a front node) {
  const std::string secret = std::filesystem::temp_directory_path()
                             / ("inbox-secret-" + std::to_string(::getpid()));
  std::ofstream{secret} << "\ufeffsesame \r\n \r\n";
  const node_config config{
    R"(inbox {
      url = "sqlite:shop.db"
      nodes {
        services = "a.lan:4711, [::1]:4712"
        port = 4711
        lost_after = 3s
      }
    })",
    {"--inbox.nodes.timeout=2s", "--inbox.nodes.secret_file=" + secret}};
  const auto front = unbox(config.nodes.front());
  const auto port = unbox(config.nodes.port());
  std::filesystem::remove(secret);
  CAF_CHECK(
    (front.services == std::vector<std::string>{"a.lan:4711", "[::1]:4712"}));
  CAF_CHECK(front.timeout == 2s && front.lost_after == 3s);
  CAF_CHECK_EQUAL(front.access.secret, "sesame");
  CAF_CHECK(port.port == 4711 && port.address == "127.0.0.1");
  CAF_CHECK_EQUAL(port.access.secret, "sesame");
  CAF_CHECK_EQUAL(unbox(config.host.database()).url, "sqlite:shop.db");
}

CAF_TEST(the command line takes a list of addresses) {
  const node_config config{"",
                           {"--inbox.nodes.services=127.0.0.1:1,127.0.0.1:2"}};
  CAF_CHECK_EQUAL(unbox(config.nodes.front()).services.size(), 2U);
}

CAF_TEST(an error names its option) {
  check_names(refusal(node_config{""}.nodes.front()), "inbox.nodes.services");
  check_names(
    refusal(node_config{"", {"--inbox.nodes.port=70000"}}.nodes.port()),
    "port");
  check_names(
    refusal(node_config{
      "", {"--inbox.nodes.port=1", "--inbox.nodes.secret_file=/dev/null"}}
              .nodes.port()),
    "secret_file");
}
