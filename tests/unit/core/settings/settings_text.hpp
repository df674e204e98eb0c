#pragma once

// Configurations as text. Included after a test's CAF_SUITE.

#include "inbox/settings.hpp"
#include "inbox/test/unit.hpp"

namespace inbox::test {

/// Reads it where only the variable SECRET is set.
inline expected<configuration> parse(std::string_view text) {
  return parse_configuration(
    text, "jobs.toml",
    [](const std::string& name) -> std::optional<std::string> {
      return name == "SECRET" ? std::optional{"s3cret"} : std::nullopt;
    });
}

/// A queue with these lines, and these columns beside the id.
inline std::string queue(const std::string& lines,
                         const std::string& columns = "") {
  return "[queue.q]\ntable = \"jobs\"\n" + lines
         + "\n[queue.q.columns]\nid = \"id\"\n" + columns;
}

/// An outbox with these lines, and these columns beside the three required.
inline std::string outbox_text(const std::string& lines,
                               const std::string& columns = "") {
  return "[outbox.o]\ntable = \"box\"\n" + lines
         + "\n[outbox.o.columns]\nid = \"id\"\nname = \"called\"\npayload = "
           "\"body\"\n"
         + columns;
}

inline const std::string payload = "payload = \"body\"\n";

} // namespace inbox::test
