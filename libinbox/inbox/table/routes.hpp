#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace inbox {

/// Where the names of messages lead. "reports.*" stands for all names that
/// begin so. An exact name comes before these, and of these the longest comes
/// first; a name that is told twice leads where the last one did.
template <class Target>
class routes {
public:
  void add(std::string name, Target to) {
    const bool is_prefix = name.ends_with('*');
    if (is_prefix)
      name.pop_back();
    (is_prefix ? prefixes_ : names_)
      .insert_or_assign(std::move(name), std::move(to));
  }

  /// Null when it leads nowhere.
  const Target* find(std::string_view name) const {
    if (const auto at = names_.find(name); at != names_.end())
      return &at->second;
    for (auto size = name.size() + 1; size-- > 0;)
      if (const auto at = prefixes_.find(name.substr(0, size));
          at != prefixes_.end())
        return &at->second;
    return nullptr;
  }

private:
  using targets = std::map<std::string, Target, std::less<>>;

  targets names_;
  targets prefixes_;
};

} // namespace inbox
