// A custom transport: a sink that appends payloads to a file, one on each line.
//
//   custom_sink FILE

#include <fstream>
#include <iostream>
#include <mutex>

#include "inbox/transport/sink.hpp"

namespace {

// [sink]
class file_sink final : public inbox::sink {
public:
  explicit file_sink(std::string path) : path_{std::move(path)} {}

  std::vector<inbox::send_result> send(std::span<const inbox::outgoing> batch,
                                       const std::stop_token&) override {
    const std::lock_guard lock{mutex_}; // Several threads send at once.
    std::ofstream file{path_, std::ios::app};
    std::vector<inbox::send_result> results;
    for (const auto& message : batch)
      results.push_back(append(file, message));
    return results;
  }

  std::string description() const override { return "the file " + path_; }

private:
  static inbox::send_result append(std::ofstream& file,
                                   const inbox::outgoing& message) {
    using enum inbox::send_status;
    if (message.payload.find('\n') != std::string::npos)
      return {.status = rejected, .reason = "the payload has a line break"};
    if (!(file << message.payload << '\n' << std::flush))
      return {.status = unavailable, .reason = "cannot write to the file"};
    return {.status = confirmed};
  }

  std::string path_;
  std::mutex mutex_;
};
// [sink]

} // namespace

int main(int argc, char** argv) {
  if (argc != 2) {
    std::cerr << "usage: custom_sink FILE\n";
    return 2;
  }
  file_sink sink{argv[1]};
  const std::vector<inbox::outgoing> batch{
    {.name = "orders", .payload = "a pen"},
    {.name = "orders", .payload = "two\nlines"}};
  for (const auto& result : sink.send(batch, {}))
    std::cout << (result.reason.empty() ? "confirmed" : result.reason) << '\n';
}
