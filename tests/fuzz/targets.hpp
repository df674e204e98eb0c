#pragma once

#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace inbox::fuzz {

/// A parser and the properties that hold for any input.
struct target {
  std::string name;
  /// Throws if a property does not hold. @returns whether the input was valid.
  bool (*run)(std::string_view input);
  /// Valid inputs, from which mutation starts.
  std::vector<std::string> seeds;
};

using targets = std::vector<target>;

inline void require(bool holds, const char* property) {
  if (!holds)
    throw std::logic_error{property};
}

/// Splits the input at each "|". There is at least one field.
inline std::vector<std::string_view> split_fields(std::string_view input) {
  std::vector<std::string_view> fields;
  for (auto end = input.find('|'); end != input.npos; end = input.find('|')) {
    fields.push_back(input.substr(0, end));
    input.remove_prefix(end + 1);
  }
  fields.push_back(input);
  return fields;
}

targets broker_targets();
targets input_targets();
targets node_targets();
targets program_targets();
targets table_targets();
targets time_targets();
targets url_targets();

inline targets all_targets() {
  targets all;
  for (const auto& some :
       {broker_targets(), input_targets(), node_targets(), program_targets(),
        table_targets(), time_targets(), url_targets()})
    all.insert(all.end(), some.begin(), some.end());
  return all;
}

} // namespace inbox::fuzz
