#pragma once

#include <list>

#include "inbox/actors/outbox/records.hpp"
#include "inbox/actors/runtime/shared_slot.hpp"

namespace inbox::actors {

/// A message name that an outbox records.
struct tracked_name {
  explicit tracked_name(subscription described) : queue{std::move(described)} {}

  subscription queue; ///< the name and the table of its records
  /// Null until the outbox has a database.
  shared_slot<const records> table;
};

/// One thread adds the names before any thread uses them. Their database may
/// come later.
class tracked_names {
public:
  tracked_name& add(subscription described) {
    return names_.emplace_back(std::move(described));
  }

  /// Comparing names is all that an untracked message costs.
  const tracked_name* find(std::string_view name) const noexcept {
    for (const auto& tracked : names_)
      if (tracked.queue.name == name)
        return &tracked;
    return nullptr;
  }

  std::list<tracked_name>& all() noexcept { return names_; }
  const std::list<tracked_name>& all() const noexcept { return names_; }

  /// Of the names that have a database.
  std::vector<shared_records> tables() const {
    std::vector<shared_records> ready;
    for (const auto& tracked : names_)
      if (auto table = tracked.table.load())
        ready.push_back(std::move(table));
    return ready;
  }

private:
  std::list<tracked_name> names_;
};

} // namespace inbox::actors
