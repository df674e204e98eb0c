#include "inbox/decisions/settlement_batch.hpp"

#include <iterator>
#include <utility>

namespace inbox {

namespace {

/// Takes up to `most` from the front of `from`.
std::vector<settlement> take_oldest(std::vector<settlement>& from,
                                    std::size_t most) {
  if (from.size() <= most)
    return std::exchange(from, {});
  const auto end = from.begin() + static_cast<std::ptrdiff_t>(most);
  std::vector<settlement> oldest(std::make_move_iterator(from.begin()),
                                 std::make_move_iterator(end));
  from.erase(from.begin(), end);
  return oldest;
}

} // namespace

trip settlement_batch::take(std::size_t most) {
  trip leaves;
  leaves.settlements = take_oldest(ends, most);
  leaves.read_backs = take_oldest(read_backs, most);
  if (!claims.empty()) {
    leaves.claim = claims.front();
    claims.pop_front();
  }
  return leaves;
}

} // namespace inbox
