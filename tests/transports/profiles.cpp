#include <cstdlib>
#include <stdexcept>
#include <vector>

#include "profile.hpp"
#include "webhook_log.hpp"

namespace inbox::test {

namespace {

std::vector<transport_profile> all_profiles() {
  return {
    {.name = "redis",
     .strict_options = "create_streams=false&max_message_bytes=1048576",
     .ca_option = ""},
    {.name = "rediss",
     .strict_options = "create_streams=false&max_message_bytes=1048576"},
    {.name = "nats"},
    {.name = "rabbitmq"},
    {.name = "kafka", .has_secure_mode = false},
    {.name = "http",
     .check_logs_in = false,
     .check_finds_topics = false,
     .read_back = read_webhook_log},
  };
}

} // namespace

const transport_profile& profile() {
  static const auto profiles = all_profiles();
  const char* name = std::getenv("INBOX_TEST_TRANSPORT");
  for (const auto& each : profiles)
    if (name != nullptr && each.name == name)
      return each;
  throw std::invalid_argument{"INBOX_TEST_TRANSPORT names no known transport; "
                              "start this program with tests/transports/run"};
}

} // namespace inbox::test
