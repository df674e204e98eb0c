#pragma once

#include <unordered_map>

#include "inbox/admin/job_result.hpp"
#include "inbox/statements/driver.hpp"

namespace inbox::detail {

/// What a job's row says about its end.
/// @param is_dead whether the row was found among the dead letters.
job_result result_in_row(const row& job, const table& jobs, bool is_dead);

/// The error for a job that is neither in the queue nor a dead letter.
std::unexpected<failure> missing_job(const subscription& queue,
                                     const value& id);

/// Returns what `admin::result` would, for many jobs of one queue in one
/// statement. Only a job that this statement cannot explain, such as one that
/// has left a custom table, is read alone. One thread at a time.
class result_lookup {
public:
  /// The results by the ids as they were given.
  using results = std::unordered_map<value, expected<job_result>, value_hash>;

  result_lookup(shared_database database,
                std::shared_ptr<const subscription> queue);

  /// @returns an entry for each id, or an error that applies to all of them.
  expected<results> read(connection& database, std::span<const value> ids);

private:
  expected<results> read_together(connection& database,
                                  std::span<const value> ids);
  expected<std::vector<value>> stored_ids(connection& database,
                                          std::span<const value> ids);
  bool is_standard_id(const value& id) const noexcept {
    return is_standard_ && id.kind() == value_kind::integer;
  }

  shared_database database_;
  std::shared_ptr<const subscription> queue_;
  bool is_standard_;
  bool is_valid_; ///< otherwise `admin::result` says what is wrong
  std::optional<expected<table_facts>> columns_; ///< read again after an error
};

} // namespace inbox::detail
