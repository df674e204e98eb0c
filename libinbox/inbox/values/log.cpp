#include "inbox/values/log.hpp"

#include <iostream>

#include "inbox/values/escape.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

std::string to_line(const log_entry& e) {
  std::string line{to_string(e.level)};
  line += ": " + e.text;
  for (const auto& [name, what] : e.fields)
    line += " " + name + "=" + what;
  return escape_controls(line);
}

void log_to_stderr(const log_entry& e) {
  if (e.level >= log_level::warning)
    std::cerr << to_rfc3339(host_now()) + " " + to_line(e) + "\n";
}

} // namespace inbox
