#pragma once

#include <array>
#include <cstdio>
#include <string>

#include "inbox/test/unit.hpp"

namespace inbox::test {

/// Runs a shell command that must succeed, and returns its output.
inline std::string run_shell(const std::string& command) {
  // NOLINTNEXTLINE(bugprone-command-processor): tests write the command.
  auto* pipe = ::popen(command.c_str(), "r");
  if (pipe == nullptr)
    CAF_FAIL("cannot start: " << command);
  std::string output;
  for (std::array<char, 512> line{};
       std::fgets(line.data(), line.size(), pipe) != nullptr;)
    output += line.data();
  if (::pclose(pipe) != 0)
    CAF_FAIL("failed: " << command);
  return output;
}

} // namespace inbox::test
