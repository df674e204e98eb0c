#pragma once

#include <string>

namespace inbox::actors {

/// Joins names for a log line: "mails, videos".
template <class Names>
std::string comma_list(const Names& names) {
  std::string text;
  for (const auto& name : names)
    text += (text.empty() ? "" : ", ") + name;
  return text;
}

} // namespace inbox::actors
