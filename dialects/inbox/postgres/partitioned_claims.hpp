#pragma once

#include <map>
#include <set>

#include "inbox/postgres/claim.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/statements/key_turn.hpp"
#include "inbox/statements/trip.hpp"

namespace inbox::postgres {

/// Chooses the lease claim that fits a table, for one connection.
///
/// The usual claim addresses rows by `ctid`, which is unique in one table only.
/// It fails, and writes nothing, when it meets a row of a partition or a child
/// table. The connection then switches to a claim that is correct for any table
/// and costs the server about a tenth more.
class partitioned_claims {
public:
  /// The statement to run for this claim of the queue.
  const statement& choose(const statement_set& queue, const sized_claim& sized,
                          sql::from begin) {
    const auto& usual = sized.beginning(begin == sql::from::mark);
    if (tables_.empty() || !tables_.contains(name_of(queue))
        || !is_single_table_claim(usual))
      return usual;
    const auto [found, is_new] = claims_.try_emplace(usual.text);
    if (is_new)
      found->second = partitioned_lease_claim(dialect{}, queue.description(),
                                              sized.limit, begin);
    return found->second;
  }

  /// A claim has failed. @returns whether to run the other claim instead.
  bool on_failure(const statement_set& queue, const failure& why) {
    return why.native() == invalid_text_representation
           && is_single_table_claim(queue.claims().front().text)
           && tables_.insert(name_of(queue)).second;
  }

private:
  static constexpr std::string_view invalid_text_representation = "22P02";

  static std::string name_of(const statement_set& queue) {
    return queue.description().name().qualified();
  }

  std::set<std::string> tables_;
  std::map<std::string, statement> claims_; ///< by the text that they replace
};

} // namespace inbox::postgres
