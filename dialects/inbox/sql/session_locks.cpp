#include "inbox/sql/session_locks.hpp"

#include <algorithm>

namespace inbox::sql {

expected<void> session_locks::open() {
  return on_->open().and_then([this](const server_facts&) {
    return words_.set_up ? words_.set_up(*on_) : expected<void>{};
  });
}

/// The server parses every number of a statement, although one of the first is
/// usually free. So the statements start short, and grow.
expected<std::optional<std::int64_t>>
session_locks::lock_one(std::span<const std::int64_t> of) {
  for (std::size_t most = 16; !of.empty(); most *= 4) {
    const auto tried = of.first(std::min(most, of.size()));
    const auto found = on_->execute(words_.lock_one(tried), {});
    if (!found)
      return std::unexpected(found.error());
    if (found->rows->size() > 0)
      if (const auto taken = found->rows->at(0, 0).as_integer())
        return taken;
    of = of.subspan(tried.size());
  }
  return std::nullopt;
}

expected<void> session_locks::unlock(std::int64_t number) {
  return on_->execute(words_.unlock(number), {})
    .transform([](const execution&) {});
}

} // namespace inbox::sql
