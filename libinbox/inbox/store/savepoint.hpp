#pragma once

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Undoes the statements of `work` if the database refuses them, and leaves the
/// transaction usable. @returns the refusal, if there was one.
template <class Work>
expected<std::optional<failure>> try_in_savepoint(connection& database,
                                                  Work work) {
  return database.execute("SAVEPOINT inbox_optional", {})
    .and_then([&](const execution&) -> expected<std::optional<failure>> {
      const auto done = work();
      if (done)
        return std::optional<failure>{};
      if (database.is_lost() || done.error().is_retryable())
        return tl::make_unexpected(done.error());
      return database.execute("ROLLBACK TO SAVEPOINT inbox_optional", {})
        .map([&](const execution&) { return std::optional{done.error()}; });
    });
}

} // namespace inbox::store
