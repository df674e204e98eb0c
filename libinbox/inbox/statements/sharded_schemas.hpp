#pragma once

#include <string>

#include "inbox/statements/driver.hpp"

namespace inbox {

/// Implemented by a `database` that can keep each schema on another node.
class sharded_schemas {
public:
  virtual ~sharded_schemas() = default;

  /// As the newest connection saw it; false before the first. Thread-safe.
  [[nodiscard]] virtual bool
  is_distributed(const std::string& schema) const = 0;
};

/// The table's schema if that can fail apart from the others, or else "".
inline std::string shard_of(const database& source, const table_name& table) {
  const auto* shards = dynamic_cast<const sharded_schemas*>(&source);
  return shards && shards->is_distributed(table.schema()) ? table.schema() : "";
}

} // namespace inbox
