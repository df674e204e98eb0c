#pragma once

#include <cstddef>
#include <functional>
#include <string>

#include "inbox/transport/settings.hpp"
#include "inbox/transport/source.hpp"

namespace inbox::test {

/// How a transport and its test broker differ from the others.
struct transport_profile {
  /// The script is tests/support/brokers/NAME.sh.
  std::string name;
  /// The size of a payload that is too large.
  std::size_t oversized_bytes = std::size_t{2} << 20;
  /// URL options under which missing topics and oversized payloads fail.
  std::string strict_options{};
  /// The URL option that names the trusted certificate. It is empty if the
  /// test broker has no TLS.
  std::string ca_option = "ca_file";
  /// Whether the test broker can ask for a password and serve TLS.
  bool has_secure_mode = true;
  /// Whether a wrong password shows in `sink::check`, which sends no message.
  bool check_logs_in = true;
  /// Whether `sink::check` can report a missing topic.
  bool check_finds_topics = true;
  /// What each sink is made with.
  sink_settings settings{};
  /// For a transport without a source: reads what the broker in `directory`
  /// received for `topic`, in order. The tests of sources do not apply then.
  std::function<shared_source(const std::string& directory,
                              const std::string& topic)>
    read_back{};
};

/// The profile of the transport that INBOX_TEST_TRANSPORT names.
const transport_profile& profile();

} // namespace inbox::test
