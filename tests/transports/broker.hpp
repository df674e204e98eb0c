#pragma once

#include <cstdlib>
#include <initializer_list>
#include <string>

#include "inbox/test/unit.hpp"
#include "profile.hpp"
#include "shell.hpp"

namespace inbox::test {

/// A server that the transport's script runs. tests/transports/run stops it.
class test_broker {
public:
  explicit test_broker(std::string mode)
    : mode_{std::move(mode)}, directory_{root() + "/broker-" + mode_} {
    start();
  }

  /// The broker without a password, which the tests share.
  static test_broker& plain() {
    static test_broker broker{""};
    return broker;
  }

  /// The broker with a password and, where the client can use it, TLS.
  static test_broker& secure() {
    static test_broker broker{"secure"};
    return broker;
  }

  const std::string& url() const { return url_; }
  const std::string& directory() const { return directory_; }

  void start() { url_ = mode_.empty() ? run("start") : run("start", {mode_}); }
  void kill() const { run("kill"); }

  /// Creates a topic that no other test uses.
  std::string new_topic() {
    auto name = "topic-" + std::to_string(++topics_);
    run("topic", {name});
    return name;
  }

  /// Runs a verb of the script, and returns its output without the last line
  /// break. No argument may contain a single quote.
  std::string run(const std::string& verb,
                  std::initializer_list<std::string> arguments = {}) const {
    auto command = "'" INBOX_BROKER_SCRIPTS "/" + profile().name + ".sh' "
                   + verb + " '" + directory_ + "'";
    for (const auto& argument : arguments)
      command.append(" '").append(argument).append("'");
    const auto output = run_shell(command);
    return output.substr(0, output.find_last_not_of('\n') + 1);
  }

private:
  static std::string root() {
    const char* path = std::getenv("INBOX_TEST_BROKERS");
    if (path == nullptr)
      CAF_FAIL("start this program with tests/transports/run");
    return path;
  }

  std::string mode_;
  std::string directory_;
  std::string url_;
  int topics_ = 0;
};

} // namespace inbox::test
