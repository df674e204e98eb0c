#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "inbox/test/cell.hpp"

namespace inbox::test {

/// What `tests/not_served.txt` lists: promises that a cell does not serve, and
/// why. The head of that file describes its format.
class not_served_list {
public:
  explicit not_served_list(const std::string& file);

  /// Without a `sentence`, only lines for all bodies of the number count.
  std::optional<std::string> reason(std::string_view number, cell where,
                                    std::string_view sentence = {}) const;

  struct line {
    std::string number;
    std::string where;
    std::string reason;
    std::string sentence; ///< Of one body; empty for all with the number.
  };
  const std::vector<line>& lines() const { return lines_; }

private:
  std::vector<line> lines_;
};

/// The list of the sources this program was built from.
const not_served_list& not_served();

} // namespace inbox::test
