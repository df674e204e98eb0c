#pragma once

#include <map>

#include "inbox/admin/actors.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

/// A job of the queue, in any state.
struct erased_job {
  value id{};
  std::string run_id{};
  std::string unique_key{}; ///< empty if it has none
  std::string parent{};     ///< its link, if it is a child
  bool is_dead_letter = false;
  bool is_actor = false; ///< Any other job has to end before it is erased.
};

/// The ids of the queue's jobs that have that unique key, in any state.
expected<std::vector<value>> read_ids_with_key(const executor& tables,
                                               const std::string& unique_key);

/// Deletes jobs, with everything that the library's tables have about them.
/// Replies and routed mail have no index by their actor, so it scans those.
class erasure {
public:
  /// @param unique_key whose replies and mail go too; they outlive its jobs.
  erasure(const executor& tables, std::optional<std::string> unique_key,
          bool dry_run)
    : tables_{tables}, unique_key_{std::move(unique_key)}, dry_run_{dry_run} {}

  /// @pre a transaction is open, unless this is a dry run.
  [[nodiscard]] expected<erase_result> run(std::span<const erased_job> jobs) &&;

private:
  expected<void> erase_row(const erased_job& job);
  expected<void> erase_dead_letter(const table_name& table,
                                   const erased_job& job) const;
  expected<void> erase_outcome(const erased_job& job) const;
  expected<void> erase_mail();
  expected<void> erase_set_aside();
  expected<void> erase_replies();
  expected<void> erase_routed();
  [[nodiscard]] sql::fragment may_be_routed() const;
  [[nodiscard]] bool is_routed(const row& request) const;

  executor tables_;
  std::optional<std::string> unique_key_;
  bool dry_run_;
  std::map<std::string, std::string> ids_; ///< with their unique keys
  std::vector<value> run_ids_;
  erase_result result_;
};

} // namespace inbox::store
