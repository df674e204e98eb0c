#pragma once

// What an existing table's indexes and other columns mean for its jobs.
// Adoption asks about these, and the doctor warns of them.

#include "inbox/admin/adopt/survey.hpp"
#include "inbox/admin/adopt/surveyor.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::adopt {

enum class index_risk : std::uint8_t {
  none,
  blocks_claims, ///< It involves a column that claims or settlements write.
  keeps_keys,    ///< Finished jobs stay in the table, and keep their keys.
};

expected<std::vector<unique_index>>
read_unique_indexes(connection& database, const catalog_queries& queries);

index_risk find_index_risk(const unique_index& index,
                           std::span<const table_column> described);

/// What follows the index's name in a message.
std::string_view describe_risk(index_risk risk);
std::string_view advice_for(index_risk risk);

/// False for the names of times that lie in the future for other reasons.
bool may_delay_jobs(std::string_view column);

/// How many of the newest rows have a later time than now in the column; zero
/// after an error. @param key orders the rows; may be empty.
std::uint64_t count_future_rows(const store::executor& tables,
                                const surveyor& catalog,
                                const std::string& column,
                                const std::string& key);

/// The doctor's check. It reports nothing about what it cannot read.
void find_table_risks(connection& link, const database& source,
                      const subscription& queue, findings& into);

} // namespace inbox::adopt
