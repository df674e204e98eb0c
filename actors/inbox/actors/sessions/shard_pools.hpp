#pragma once

#include <map>

#include "inbox/actors/sessions/connection_pool.hpp"

namespace inbox::actors {

/// The pools of a service: the main one, and one for each served schema that
/// can fail apart from the others. A node that hangs then holds only the
/// connections of its own schemas, wherever they have moved.
///
/// `of` and `all` are thread-safe; the rest belongs to one thread.
class shard_pools {
public:
  using shared_pool = std::shared_ptr<const connection_pool>;

  void open(caf::actor_system& system, session_pool_settings options);
  void close();

  /// Gives the distributed schemas of these queues their pools, unless all
  /// queues are in one schema, and checks which of them respond.
  /// @returns an error if none responds.
  expected<void> split(const database& source,
                       std::span<const subscription> queues);

  [[nodiscard]] shared_pool main() const { return main_; }
  [[nodiscard]] shared_pool of(const table_name& table) const;
  /// The main pool comes first.
  [[nodiscard]] std::vector<shared_pool> all() const;

  /// The schemas that did not respond to `split`, and why.
  [[nodiscard]] const std::map<std::string, failure>& unreachable() const {
    return unreachable_;
  }

private:
  using tables_by_schema = std::map<std::string, table_name>;

  void open_shards(const database& source, const tables_by_schema& tables);
  void find_unreachable(const dialect& sql, const tables_by_schema& tables);

  caf::actor_system* system_ = nullptr;
  session_pool_settings settings_;
  std::shared_ptr<connection_pool> main_ = std::make_shared<connection_pool>();
  /// By schema. It does not change once `is_split_` is set.
  std::map<std::string, std::shared_ptr<connection_pool>> shards_;
  std::atomic<bool> is_split_{false};
  std::map<std::string, failure> unreachable_;
};

} // namespace inbox::actors
