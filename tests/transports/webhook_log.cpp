#include "webhook_log.hpp"

#include <fstream>

#include <nlohmann/json.hpp>

namespace inbox::test {

namespace {

std::string percent_decoded(const std::string& text) {
  std::string bytes;
  for (std::size_t at = 0; at < text.size(); ++at)
    if (text[at] == '%') {
      bytes += static_cast<char>(
        std::stoi(text.substr(at + 1, 2), nullptr, 16));
      at += 2;
    } else {
      bytes += text[at];
    }
  return bytes;
}

outgoing to_message(const nlohmann::json& entry) {
  outgoing message;
  for (const auto& [name, value] : entry.at("headers").items())
    message.headers[name] = value.get<std::string>();
  message.headers[":port"] = entry.at("port").dump();
  message.headers[":path"] = entry.at("path").get<std::string>();
  message.name = message.headers["x-message-topic"];
  message.message_id = message.headers["x-message-id"];
  if (message.headers.contains("x-message-key"))
    message.partition_key = message.headers["x-message-key"];
  if (message.headers.erase("x-message-key-encoding") > 0)
    message.partition_key = percent_decoded(message.headers["x-message-key"]);
  const auto hex = entry.at("body_hex").get<std::string>();
  for (std::size_t at = 0; at < hex.size(); at += 2)
    message.payload += static_cast<char>(
      std::stoi(hex.substr(at, 2), nullptr, 16));
  return message;
}

class webhook_log final : public source {
public:
  webhook_log(const std::string& directory, std::string topic)
    : lines_(directory + "/requests.jsonl"), topic_(std::move(topic)) {}

  expected<std::vector<outgoing>> receive(std::size_t limit, duration,
                                          const std::stop_token&) override {
    std::vector<outgoing> batch;
    lines_.clear();
    for (std::string line; batch.size() < limit && std::getline(lines_, line);)
      if (line.find('"' + topic_ + '"') != std::string::npos)
        batch.push_back(to_message(nlohmann::json::parse(line)));
    return batch;
  }

  expected<void> acknowledge() override { return {}; }

  std::string description() const override { return "the webhook log"; }

private:
  std::ifstream lines_;
  std::string topic_;
};

} // namespace

shared_source read_webhook_log(const std::string& directory,
                               const std::string& topic) {
  return std::make_shared<webhook_log>(directory, topic);
}

} // namespace inbox::test
